package io.grapevine.blobs;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;

/**
 * A member that keeps columns.
 *
 * @param origin its current run
 * @param address its gossip port, which takes the connections of other nodes for blobs too
 * @param zone its label {@code zone=…}; empty if it has none
 * @param ready whether it takes new columns
 * @param self whether it is this node
 * @param isOnStandby whether it is out of service because it is slow
 */
record Keeper(String name, Origin origin, Address address, String zone, boolean ready, boolean self,
        boolean isOnStandby) {

    Keeper(String name, Origin origin, Address address, String zone, boolean ready, boolean self) {
        this(name, origin, address, zone, ready, self, false);
    }
}
