package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One simulated node, and the events that it reported. */
final class Host {

    /** An event and when it happened, in nanoseconds since the network's start. */
    record Seen(long atNanos, MembershipEvent event) {}

    final Network network;
    final Address address;
    final Membership membership;
    final Origin origin;
    final List<Seen> seen = new ArrayList<>();
    long wallOffsetMillis;
    boolean crashed;
    boolean paused;
    long pausedSinceNanos;
    long scheduledNanos = Long.MAX_VALUE;
    long sentBytes;

    Host(Network network, MemberRecord self, Membership membership, long wallOffsetMillis) {
        this.network = network;
        this.address = self.gossip();
        this.origin = self.origin();
        this.membership = membership;
        this.wallOffsetMillis = wallOffsetMillis;
    }

    /** The state that this host has for another one, or null. */
    @Nullable MemberState holds(Host other) {
        MemberRecord record = membership.member(other.membership.self().origin());
        return record == null ? null : record.state();
    }

    boolean holds(Host other, MemberState state) {
        return holds(other) == state;
    }

    /** When this host first reported an event of this kind about the other one, or -1. */
    long firstNanos(Class<? extends MembershipEvent> kind, Host other, long sinceNanos) {
        for (Seen each : seen) {
            if (each.atNanos() >= sinceNanos && kind.isInstance(each.event()) && isAbout(each.event(), other)) {
                return each.atNanos();
            }
        }
        return -1;
    }

    boolean reported(Class<? extends MembershipEvent> kind) {
        return seen.stream().anyMatch(each -> kind.isInstance(each.event()));
    }

    @Override
    public String toString() {
        return membership.self().name();
    }

    private static boolean isAbout(MembershipEvent event, Host other) {
        return member(event).equals(other.origin);
    }

    private static Origin member(MembershipEvent event) {
        return switch (event) {
            case MembershipEvent.Suspected suspected -> suspected.member().origin();
            case MembershipEvent.Died died -> died.member().origin();
            case MembershipEvent.Left left -> left.member().origin();
            case MembershipEvent.Recovered recovered -> recovered.member().origin();
            case MembershipEvent.Joined joined -> joined.member().origin();
            case MembershipEvent.Updated updated -> updated.member().origin();
            default -> new Origin(0, 0);
        };
    }
}
