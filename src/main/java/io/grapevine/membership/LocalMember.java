package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import java.util.Objects;

/** This node's own record. Each change raises the incarnation. */
final class LocalMember {

    private MemberRecord record;

    LocalMember(MemberRecord record) {
        this.record = record;
    }

    MemberRecord record() {
        return record;
    }

    Origin origin() {
        return record.origin();
    }

    void announce(MemberState state) {
        record = MemberRecords.with(record, state, record.incarnation() + 1, record.ready());
    }

    void announce(boolean ready) {
        record = MemberRecords.with(record, record.state(), record.incarnation() + 1, ready);
    }

    void addCapability(long bit) {
        MemberTraits traits = Objects.requireNonNull(record.traits());
        record = new MemberRecord(record.name(), record.origin(), record.startMillis(), record.gossip(), record.http(), record.incarnation() + 1,
                record.ready(), record.state(), null, new MemberTraits(traits.capabilities() | bit, traits.labels()));
    }

    void removeCapability(long bit) {
        MemberTraits traits = Objects.requireNonNull(record.traits());
        record = record.withTraits(new MemberTraits(traits.capabilities() & ~bit, traits.labels()));
        announce(record.ready());
    }

    /** To be called just before the new state is announced, which raises the incarnation. */
    void setDisconnected(boolean isDisconnected) {
        MemberTraits traits = record.traits();
        if (traits == null) {
            return;
        }
        long others = traits.capabilities() & ~MemberTraits.DISCONNECTED;
        long capabilities = isDisconnected ? others | MemberTraits.DISCONNECTED : others;
        record = record.withTraits(new MemberTraits(capabilities, traits.labels()));
    }

    void move(Address gossip, String http) {
        record = new MemberRecord(record.name(), record.origin(), record.startMillis(), gossip, http, record.incarnation() + 1, record.ready(),
                record.state(), null, record.traits());
    }

    void rename(String name) {
        record = new MemberRecord(name, record.origin(), record.startMillis(), record.gossip(), record.http(), record.incarnation() + 1, false,
                MemberState.ALIVE, null, record.traits());
    }

    /**
     * Refutes a record about this node with a higher incarnation.
     *
     * @return whether there was something to refute, and its incarnation was plausible
     */
    boolean refute(MemberRecord heard) {
        if (!Precedence.overrides(record, heard)
                || !Precedence.isBelievable(record.incarnation(), heard.incarnation())
                || heard.incarnation() == Precedence.MAX_INCARNATION) {
            return false;
        }
        record = MemberRecords.with(record, MemberState.ALIVE, heard.incarnation() + 1, record.ready());
        return true;
    }

    /** Takes a new origin. The new start time is later than the old one, whatever the clock says. */
    void renew(Origin fresh, long wallMillis) {
        record = new MemberRecord(
                record.name(),
                fresh,
                Math.max(record.startMillis() + 1, wallMillis),
                record.gossip(),
                record.http(),
                1,
                record.ready(),
                record.state(),
                null,
                record.traits());
    }
}
