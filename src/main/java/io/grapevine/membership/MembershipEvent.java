package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MembershipMessage.Refusal;
import java.util.List;

/** A change of the membership, for logs, counters and replication. */
public sealed interface MembershipEvent {

    /** A change of one member's record. */
    sealed interface OfMember extends MembershipEvent {
        MemberRecord member();
    }

    /** A member that was not known before. A restarted node counts, as it has a new origin. */
    record Joined(MemberRecord member) implements OfMember {}

    /** A member that does not answer. It can still refute the suspicion. */
    record Suspected(MemberRecord member) implements OfMember {}

    /** A member was marked dead. This node still contacts it now and then. */
    record Died(MemberRecord member) implements OfMember {}

    /** A member that announced that it leaves. */
    record Left(MemberRecord member) implements OfMember {}

    /** A member that was suspect, dead or left is alive. */
    record Recovered(MemberRecord member) implements OfMember {}

    /** A member changed its own record, for instance because it is ready. */
    record Updated(MemberRecord member) implements OfMember {}

    /** A dead or left member was removed from the table. */
    record Forgotten(MemberRecord member) implements OfMember {}

    /**
     * Others took this node for suspect, dead or left, and it refuted that.
     *
     * @param self this node's new record
     * @param heard the record that it refuted
     */
    record SelfRefuted(MemberRecord self, MemberRecord heard) implements MembershipEvent {}

    /** The cluster refuses this node. It has stopped sending and should exit. */
    record Refused(Refusal.Reason reason, String detail) implements MembershipEvent {}

    /**
     * A member's wall clock is off by more than {@code maxClockDrift}. It is reported only: members are never cut off
     * for it.
     *
     * @param millis the member's clock minus this node's
     */
    record ClockDrift(MemberRecord member, long millis) implements MembershipEvent {}

    /**
     * Seeds that have not answered for {@code joinTimeout}. This node goes on contacting them.
     *
     * @param alone whether this node knows no other live member
     */
    record SeedsSilent(List<Address> seeds, boolean alone) implements MembershipEvent {}

    /**
     * Nodes that answer this one cannot reach it at its advertised address, and no other node has.
     *
     * @param probers the nodes that were asked to try
     */
    record AddressUnreachable(Address advertised, List<Address> probers) implements MembershipEvent {}

    /** Another node has reached the address that was reported as {@linkplain AddressUnreachable unreachable}. */
    record AddressReached(Address advertised) implements MembershipEvent {}

    /** At these seeds are nodes that this node cannot talk to. */
    record SeedsDiffer(Separation separation) implements MembershipEvent {}
}
