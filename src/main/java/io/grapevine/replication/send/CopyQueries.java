package io.grapevine.replication.send;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.RangeQuery;
import io.grapevine.protocol.ReplicationMessage.RangeState;
import io.grapevine.replication.common.DigestServer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Asks members which writes they hold, for all {@link CopyQuery}s together. It sends the question with which an exchange compares 1,024
 * numbers of one origin, so one answer serves all writes that a node has made lately, and nodes of older versions answer as well.
 *
 * <p>Questions leave after the deltas, so that in most cases the first answer is the one that counts. While writes are missing, all are
 * asked for again after a pause, which grows.
 */
public final class CopyQueries {

    /** The exchange number in these questions; no exchange uses it. */
    public static final int EXCHANGE = 0;
    /** The most writes that are waited for at a time. */
    static final int MAX_WAITING = 4_096;

    /** The most questions in one round. The next round begins with the writes that had no turn. */
    private static final int MAX_QUESTIONS = 256;
    /** In large clusters, this many members are asked in a round, and two for each copy that is missing. */
    private static final int LEAST_ASKED = 16;
    private static final long SHORTEST_PAUSE_NANOS = 1_000_000L;
    private static final long LONGEST_PAUSE_NANOS = 100_000_000L;

    private final PeerTable peerTable;
    private final List<CopyQuery> waiting = new ArrayList<>();
    private final ArrayDeque<AddressedMessage<ReplicationMessage>> questions = new ArrayDeque<>();
    /** Where the next round begins. */
    private int turn;
    private long askedNanos;
    private long recheckedNanos;
    private long pauseNanos = SHORTEST_PAUSE_NANOS;
    private long nextNanos = Deadlines.NEVER;

    public CopyQueries(PeerTable peerTable) {
        this.peerTable = peerTable;
    }

    /** Returns false if too many queries are running. */
    public boolean begin(Now now, CopyQuery query) {
        if (waiting.size() >= MAX_WAITING) {
            return false;
        }
        boolean first = waiting.isEmpty();
        waiting.add(query);
        pauseNanos = SHORTEST_PAUSE_NANOS;
        long earliest = askedNanos + SHORTEST_PAUSE_NANOS;
        nextNanos = first || Deadlines.isDue(now.nanos(), earliest) ? now.nanos() : Deadlines.earlier(nextNanos, earliest);
        return true;
    }

    public void end(CopyQuery query) {
        waiting.remove(query);
        if (waiting.isEmpty()) {
            nextNanos = Deadlines.NEVER;
            questions.clear();
        }
    }

    /** A member is gone. Nobody waits for it any more who waits for the living. */
    public void onPeerGone() {
        waiting.forEach(CopyQuery::checkLiving);
    }

    public void onState(PeerState from, RangeState state) {
        PeerRecord member = from.peer();
        for (CopyQuery query : waiting) {
            Dot dot = query.dot();
            if (state.level() == 0 && first(dot) == state.first() && dot.origin().equals(state.origin())) {
                query.onAnswer(member, state.live().contains(dot.number()) ? OrMap.State.LIVE
                        : state.seen().contains(dot.number()) ? OrMap.State.DEAD
                        : OrMap.State.UNKNOWN);
            }
        }
    }

    /** The next question, or null. To be called when there is nothing else to send. */
    public @Nullable AddressedMessage<ReplicationMessage> poll(Now now) {
        if (questions.isEmpty() && Deadlines.isDue(now.nanos(), nextNanos)) {
            ask(now);
            askedNanos = now.nanos();
            nextNanos = now.nanos() + pauseNanos;
            pauseNanos = Math.min(LONGEST_PAUSE_NANOS, 2 * pauseNanos);
        }
        return questions.poll();
    }

    /** When {@link #poll} has questions again. */
    public long nextWakeupNanos() {
        return nextNanos;
    }

    private void ask(Now now) {
        boolean isRecheckDue = Math.abs(now.nanos() - recheckedNanos) >= LONGEST_PAUSE_NANOS;
        recheckedNanos = isRecheckDue ? now.nanos() : recheckedNanos;
        int most = 0;
        for (CopyQuery query : waiting) {
            if (isRecheckDue) {
                query.checkQuorum();
            }
            most = Math.max(most, query.missing());
        }
        Collection<PeerState> members = asked(LEAST_ASKED + 2 * most);
        Set<AddressedMessage<ReplicationMessage>> round = new LinkedHashSet<>();
        Origin lastOrigin = null;
        long lastFirst = 0;
        for (int i = 0; i < waiting.size() && round.size() < MAX_QUESTIONS; i++) {
            turn = (turn + 1) % waiting.size();
            CopyQuery query = waiting.get(turn);
            Dot dot = query.dot();
            if (dot.origin().equals(lastOrigin) && first(dot) == lastFirst) {
                // All members were asked for this range just now.
                continue;
            }
            boolean all = true;
            for (PeerState member : members) {
                if (query.lacks(member.peer().origin(), member.peer().name())) {
                    round.add(new AddressedMessage<>(member.address(), new RangeQuery(EXCHANGE, dot.origin(), 0, first(dot))));
                } else {
                    all = false;
                }
            }
            lastOrigin = all ? dot.origin() : null;
            lastFirst = first(dot);
        }
        questions.addAll(round);
    }

    /** Some members, and all those that a query names. */
    private Collection<PeerState> asked(int count) {
        Set<PeerState> members = new LinkedHashSet<>(peerTable.chooseRandom(count));
        if (members.size() == peerTable.size()) {
            return members;
        }
        Set<String> named = new TreeSet<>();
        for (CopyQuery query : waiting) {
            Set<String> among = query.among();
            if (among != null) {
                named.addAll(among);
            }
        }
        if (!named.isEmpty()) {
            members.addAll(peerTable.named(named));
        }
        return members;
    }

    private static long first(Dot dot) {
        return dot.number() / DigestServer.LEAF_NUMBERS * DigestServer.LEAF_NUMBERS;
    }
}
