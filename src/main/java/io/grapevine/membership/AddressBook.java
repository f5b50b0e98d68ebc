package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import java.util.List;

/**
 * What a node keeps on disk to find its cluster without a seed. It is only a hint, and may be lost or outdated.
 *
 * @param ownAddress the gossip address of the node that wrote it
 * @param ownOrigins the origins under which peers may remember that node, oldest first
 * @param seats the other seats, each as it was last seen alive
 */
public record AddressBook(Address ownAddress, List<Origin> ownOrigins, List<Seat> seats) {

    /** One run of a member with a seat. */
    public record Seat(String name, Origin origin, Address address) {}

    static AddressBook empty(Address ownAddress) {
        return new AddressBook(ownAddress, List.of(), List.of());
    }
}
