package io.grapevine.replication.send;

import io.grapevine.base.Origin;
import io.grapevine.base.Quorum;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Counts the members that hold a write, for a caller that waits for copies. {@link CopyQueries} asks them until the caller ends the query.
 *
 * <p>What counts is what a member's map says. An acknowledged delta would not do: an announcement is acknowledged before the entry is
 * fetched, and a full node drops entries that it has acknowledged.
 *
 * <p>Callers hold the node's lock.
 */
public final class CopyQuery {

    private final Dot dot;
    private final boolean ended;
    private final Quorum quorum;
    /** The other members, if all that live have to hold the write; null if the quorum decides. */
    private final @Nullable PeerTable living;
    /** The names of the only members that count; null if all do. */
    private @Nullable Set<String> among;
    /** As {@link Quorum#missing}. It stays 0 once the quorum was reached. */
    private int missing;
    private final Runnable onReached;
    /** How many living members there were when all of them held the write; 0 before that. */
    private int heldByLiving;
    /** A member that lacked the write when this query last looked, so that it need not look at all of them for each answer. */
    private @Nullable PeerSummary lacking;
    /** By name, because a member that restarts has another origin. */
    private final Set<String> holders = new TreeSet<>();
    private final Set<Origin> answered = new TreeSet<>();

    public CopyQuery(Dot dot, boolean ended, Quorum quorum, Runnable onReached) {
        this(dot, ended, quorum, null, onReached);
    }

    private CopyQuery(Dot dot, boolean ended, Quorum quorum, @Nullable PeerTable living, Runnable onReached) {
        this.dot = dot;
        this.ended = ended;
        this.quorum = quorum;
        this.living = living;
        this.among = quorum.among();
        this.missing = quorum.missing(holders);
        this.onReached = onReached;
    }

    /** A query for all members that are alive or suspect. Those that die meanwhile do not count, and those that join do. */
    public static CopyQuery ofLiving(Dot dot, boolean ended, PeerTable living, Runnable onReached) {
        return new CopyQuery(dot, ended, Quorum.of(1), living, onReached);
    }

    Dot dot() {
        return dot;
    }

    /** The names of the only members that count; null if all do. */
    @Nullable Set<String> among() {
        return among;
    }

    private boolean counts(String member) {
        return among == null || among.contains(member);
    }

    void onAnswer(PeerRecord member, OrMap.State state) {
        if (!counts(member.name())) {
            return;
        }
        answered.add(member.origin());
        if (holds(state)) {
            holders.add(member.name());
        } else {
            holders.remove(member.name());
        }
        checkLiving();
        checkQuorum();
    }

    /** Asks the quorum again, which may have changed with the roster. */
    void checkQuorum() {
        if (missing > 0) {
            missing = quorum.missing(holders);
            if (missing == 0) {
                onReached.run();
            } else {
                among = quorum.among();
            }
        }
    }

    /** Looks whether all living members hold the write now. To be called also when one is gone. */
    void checkLiving() {
        PeerSummary last = lacking;
        if (living == null || heldByLiving > 0 || last != null && living.contain(last.origin) && lacks(last.origin, last.name())) {
            return;
        }
        lacking = lackingPeers(living).findFirst().orElse(null);
        if (lacking == null) {
            heldByLiving = 1 + living.size();
            onReached.run();
        }
    }

    private Stream<PeerSummary> lackingPeers(PeerTable peers) {
        return peers.all().stream().filter(peer -> lacks(peer.origin, peer.name()));
    }

    /** Whether this run of a member counts, and is not known to hold the write. */
    boolean lacks(Origin run, String member) {
        return counts(member) && (!answered.contains(run) || !holders.contains(member));
    }

    private boolean holds(OrMap.State state) {
        return ended ? state == OrMap.State.DEAD : state != OrMap.State.UNKNOWN;
    }

    /** How many members have to hold the write, this node included. */
    public int needed() {
        return living == null ? count() + missing : heldByLiving > 0 ? heldByLiving : 1 + living.size();
    }

    /** How many members hold the write, this node included. */
    public int count() {
        return living != null
                ? needed() - (heldByLiving > 0 ? 0 : (int) lackingPeers(living).count())
                : 1 + holders.size();
    }

    public boolean hasAnswered(Origin member) {
        return answered.contains(member);
    }

    /** How many members are still needed, or could be; 0 or less if there are enough. */
    int missing() {
        return living == null ? missing : heldByLiving > 0 ? 0 : living.size();
    }

    public boolean isReached() {
        return missing() <= 0;
    }
}
