package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.base.Quorum;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Write;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The values that this node has moved to another key, and that no peer has under the new key yet. Until one has, the
 * removal of the old key is withheld from all peers: if it arrived alone, a crash of this node would lose the value.
 *
 * <p>{@link DeltaQueue} withholds the deltas of the old key, and {@link PullServer} its tombstone. Dead dots need no
 * such rule, because an exchange applies them only after it has fetched all entries.
 *
 * <p>A new value of the old key ends the wait. So only removals are delayed, and two moves never wait for each other.
 */
final class PendingMoves {

    /** Beyond it, the oldest removal is sent. The other half of the queries is left to clients. */
    private static final int MAX_MOVES = CopyQueries.MAX_WAITING / 2;

    private static final class Move {
        final Dot target;
        /** Null while no peer is being asked. */
        @Nullable
        CopyQuery query;

        boolean isCopied;

        Move(Dot target) {
            this.target = target;
        }
    }

    private final OrMap map;
    private final PeerTable peerTable;
    private final CopyQueries queries;
    /** By the hash of the old key, which all its versions share. The oldest comes first. */
    private final Map<Long, Move> moves = new LinkedHashMap<>();

    private boolean hasReleased;

    PendingMoves(OrMap map, PeerTable peerTable, CopyQueries queries) {
        this.map = map;
        this.peerTable = peerTable;
        this.queries = queries;
    }

    /** @param target the write that holds the value now */
    void add(Now now, long oldKeyHash, Dot target) {
        if (moves.size() >= MAX_MOVES) {
            release(moves.remove(moves.keySet().iterator().next()));
        }
        Move move = new Move(target);
        release(moves.put(oldKeyHash, move));
        ask(now, move);
    }

    void onOwnWrite(Entry entry) {
        if (!moves.isEmpty() && !entry.isEmptied()) {
            release(moves.remove(entry.keyHash()));
        }
    }

    boolean withholds(long keyHash) {
        return !moves.isEmpty() && moves.containsKey(keyHash);
    }

    /**
     * Whether the removal has to stay out of a delta with these items. It may follow the whole value in one delta,
     * which arrives in one piece. That saves a round trip, and lets the peer's keyspace events report a rename.
     */
    boolean withholds(long keyHash, List<Item> delta) {
        Move move = moves.isEmpty() ? null : moves.get(keyHash);
        return move != null && delta.stream().noneMatch(item -> isWriteOf(move.target, item));
    }

    private static boolean isWriteOf(Dot dot, Item item) {
        return item instanceof Write write && write.version().dot().equals(dot);
    }

    /** Ends the moves that need not wait any longer. Returns whether any move has ended since the last call. */
    boolean advance(Now now) {
        if (!moves.isEmpty()) {
            for (Iterator<Move> all = moves.values().iterator(); all.hasNext(); ) {
                Move move = all.next();
                if (peerTable.size() == 0) {
                    stopAsking(move);
                } else if (move.isCopied || isGone(move.target)) {
                    all.remove();
                    release(move);
                } else if (move.query == null) {
                    ask(now, move);
                }
            }
        }
        boolean result = hasReleased;
        hasReleased = false;
        return result;
    }

    /** Whether the value has expired or was shed. A peer sees a dead dot when it gets the successor or the removal. */
    private boolean isGone(Dot target) {
        return switch (map.dots().state(target)) {
            case EXPIRED, UNKNOWN -> true;
            case LIVE, DEAD -> false;
        };
    }

    private void ask(Now now, Move move) {
        CopyQuery query = new CopyQuery(move.target, false, Quorum.of(2), () -> move.isCopied = true);
        if (peerTable.size() > 0 && queries.begin(now, query)) {
            move.query = query;
        }
    }

    private void stopAsking(Move move) {
        if (move.query != null) {
            queries.end(move.query);
            move.query = null;
        }
    }

    private void release(@Nullable Move move) {
        if (move != null) {
            stopAsking(move);
            hasReleased = true;
        }
    }
}
