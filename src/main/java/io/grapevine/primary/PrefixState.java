package io.grapevine.primary;

import io.grapevine.node.BeforeImages;
import io.grapevine.protocol.MemberRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a node knows of the primary of one prefix. Used on the control thread of {@link Primaries}, but for the volatile fields. */
final class PrefixState {

    /** Where commands can run. All are null if this node is the primary. */
    record CommandTarget(@Nullable MemberRecord member, @Nullable String refusal) {}

    private static final long NEVER = Long.MIN_VALUE;

    final int prefix;
    final PrimaryRole role;
    /** Commands of other nodes that are running here. */
    final AtomicInteger running = new AtomicInteger();
    final List<Consumer<CommandTarget>> waiting = new ArrayList<>();
    /** What keys had when the lease lapsed, if other nodes have changed them since. Used under the node's lock. */
    final BeforeImages beforeLapse = new BeforeImages();
    boolean isSearching;
    long searchUntilNanos;
    private boolean wasHere;
    /** Until when this node is the primary; {@link #NEVER} if it is not. */
    private volatile long untilNanos = NEVER;
    /** The same for commands that have begun, while the node gives its role back. */
    private volatile long endingUntilNanos = NEVER;
    /** The lease until which that holds; 0 if there is none. */
    private volatile long token;
    private volatile boolean isCompared;
    /** The number of the last write that a command on such keys has made here. */
    volatile long written;
    /** The last lease that was given back in time, so that the next primary knows all that was done under it. */
    private volatile long returned;
    /** Who seems to be the primary. */
    volatile @Nullable MemberRecord holder;

    PrefixState(int prefix, long ttlNanos) {
        this.prefix = prefix;
        this.role = new PrimaryRole(ttlNanos);
    }

    /** A member has not answered, or is not the primary any more. */
    void forget(MemberRecord member) {
        MemberRecord known = holder;
        if (known != null && known.origin().equals(member.origin())) {
            holder = null;
        }
    }

    /** Whether commands can begin here. Any thread may ask. */
    boolean isHere(long nanos) {
        long until = untilNanos;
        return until != NEVER && until - nanos > 0;
    }

    /** Whether commands that have begun here can go on. Any thread may ask. */
    boolean mayFinish(long nanos) {
        long until = endingUntilNanos;
        return until != NEVER && until - nanos > 0;
    }

    /** Whether what was done under a lease counts. Any thread may ask. */
    boolean holds(long lease, long nanos) {
        return lease != 0 && (returned == lease || mayFinish(nanos) && token == lease);
    }

    /** The last command has ended, and the node is about to give its lease back. */
    void onReturn(long nanos) {
        if (mayFinish(nanos)) {
            returned = token;
        }
    }

    /** The lease that the node has; 0 if there is none. Any thread may ask. */
    long token() {
        return token;
    }

    /** As {@link PrimaryRole#isCompared}. Any thread may ask. */
    boolean isCompared() {
        return isCompared;
    }

    /** Publishes the role's lease to other threads, and so to the {@link Fence}. */
    void publishLease() {
        token = role.token();
        endingUntilNanos = role.token() == 0 ? NEVER : role.untilNanos();
        isCompared = role.isCompared();
    }

    /** Publishes the role's whole state to other threads. Returns whether the node was the primary until now. */
    boolean publish(long nanos) {
        long until = role.serves(nanos) ? role.untilNanos() : NEVER;
        publishLease();
        untilNanos = until;
        boolean hasLeft = wasHere && until == NEVER;
        wasHere = until != NEVER;
        return hasLeft;
    }
}
