package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;

/** A row of the {@link MemberTable}: another member, and what this node knows of it. */
final class MemberRow {

    /**
     * A copy of the record's origin. Each lookup compares it, and reading it from the record would cost a cache miss.
     */
    private final Origin origin;
    private MemberRecord record;
    /** When the state last changed. For dead and left members: when their record was last replaced. */
    private long sinceNanos;
    /** When this node last received a message from the member itself. */
    private long heardNanos;
    private boolean wasHeard;
    private boolean isKnown;
    private int answeredProbes;
    /** As {@link #roundTripNanos()}. */
    private long roundTripNanos;
    /** The index in the table's list of live members. */
    int place;

    MemberRow(long nowNanos, MemberRecord record) {
        this.origin = record.origin();
        this.record = record;
        this.sinceNanos = nowNanos;
        this.heardNanos = nowNanos;
        onRecord(record);
    }

    private void onRecord(MemberRecord record) {
        if (record.traits() != null) {
            isKnown = true;
        }
    }

    void set(long nowNanos, MemberRecord record) {
        if (record.state() != this.record.state() || !record.state().isLiving()) {
            sinceNanos = nowNanos;
        }
        this.record = record;
        onRecord(record);
    }

    void onHeard(long nowNanos) {
        heardNanos = nowNanos;
        wasHeard = true;
    }

    /** False if this node knows the member only from gossip. */
    boolean wasHeard() {
        return wasHeard;
    }

    void onProbeAnswered() {
        answeredProbes++;
    }

    /** How many probes of this node it has answered. */
    int answeredProbes() {
        return answeredProbes;
    }

    /**
     * Takes the time from the first ping of a probe to its answer. It is never too short, but too long if a ping was lost or this node was busy. So a
     * shorter time counts at once, and a longer one by an eighth.
     */
    void onRoundTrip(long nanos) {
        long passed = Math.max(1, nanos);
        roundTripNanos = roundTripNanos == 0 || passed < roundTripNanos ? passed : roundTripNanos + (passed - roundTripNanos) / 8;
    }

    /** How long a ping to the member and its answer take; 0 as long as that is not known. */
    long roundTripNanos() {
        return roundTripNanos;
    }

    long heardNanos() {
        return heardNanos;
    }

    void setKnown() {
        isKnown = true;
    }

    /** Whether this node has heard the member itself, or has its traits. */
    boolean isKnown() {
        return isKnown;
    }

    MemberRecord record() {
        return record;
    }

    Origin origin() {
        return origin;
    }

    String name() {
        return record.name();
    }

    Address address() {
        return record.gossip();
    }

    MemberState state() {
        return record.state();
    }

    boolean isLive() {
        return record.state().isLiving();
    }

    long sinceNanos() {
        return sinceNanos;
    }
}
