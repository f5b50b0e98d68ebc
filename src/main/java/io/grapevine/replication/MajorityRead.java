package io.grapevine.replication;

import io.grapevine.base.Origin;
import io.grapevine.base.Quorum;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A read of one key that a majority has to confirm. {@link MajorityReads} asks the members until the caller ends the read.
 *
 * <p>Callers hold the node's lock.
 */
public final class MajorityRead {

    final long keyHash;
    final Quorum quorum;
    /** The names of the members that knew nothing newer than {@link #shown} in this round. */
    final Set<String> agreeing = new TreeSet<>();
    int round;
    /** What this node showed when the round began. */
    private @Nullable Entry shown;
    /** Whether a member knew more, so that another round is needed. */
    boolean isOutdated;
    /** When each member was last asked in this round. */
    final Map<Origin, Long> askedNanos = new TreeMap<>();
    long triedNanos;
    long pauseNanos;

    public MajorityRead(long keyHash, Quorum quorum) {
        this.keyHash = keyHash;
        this.quorum = quorum;
    }

    void beginRound(int number, @Nullable Entry entry) {
        round = number;
        shown = entry;
        isOutdated = false;
        agreeing.clear();
        askedNanos.clear();
    }

    @Nullable Dot dot() {
        return shown == null ? null : shown.dot();
    }

    /** What the majority agreed on; null if there is no entry. */
    public @Nullable Entry entry() {
        return shown;
    }

    public boolean isConfirmed() {
        return round > 0 && quorum.missing(agreeing) == 0;
    }
}
