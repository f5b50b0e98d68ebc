package io.grapevine.replication.send;

import io.grapevine.base.Now;
import io.grapevine.base.Quorum;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.store.block.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The values and elements that this node has moved from a source key to a target key, and that no peer has under the
 * target yet. Until one has, no peer gets the source without the target: a crash here would lose what was moved.
 *
 * <pre>
 * the source                                   its delta        a pull of it
 * was removed or emptied                       is withheld      finds the tombstone unknown
 * has a value                                  is withheld      brings the targets along
 * has a value, and is in a cycle or overdue    announces it     brings the targets along
 * </pre>
 *
 * <p>The last row keeps moves from waiting for each other, and a steady flow of moves from starving their source. Dead
 * dots need no rule, because an exchange applies them only after it has fetched all entries.
 */
public final class PendingMoves {

    /** Beyond it, the oldest source is sent. The other half of the queries is left to clients. */
    private static final int MAX_MOVES = CopyQueries.MAX_WAITING / 2;
    /** A source is overdue after this time. Fetching it with its targets costs far more than a delta. */
    private static final long OVERDUE_NANOS = 50_000_000;

    private static final class Source {
        final Key key;
        /** The latest move to each target, by the hash of its key. */
        final Map<Long, Move> moves = new LinkedHashMap<>(2);

        long sinceNanos;
        boolean isOverdue;

        Source(Key key, long sinceNanos) {
            this.key = key;
            this.sinceNanos = sinceNanos;
        }
    }

    private static final class Move {
        final Key target;
        final Dot write;
        /** Null while no peer is being asked. */
        @Nullable
        CopyQuery query;

        boolean isCopied;

        Move(Key target, Dot write) {
            this.target = target;
            this.write = write;
        }
    }

    /** The versions that hold what has left a source, also after further moves. The most distant come first. */
    private record Targets(List<Entry> versions, boolean isCycle) {}

    private final OrMap map;
    private final PeerTable peerTable;
    private final CopyQueries queries;
    /** By the hash of the key, which all its versions share. The oldest comes first. */
    private final Map<Long, Source> sources = new LinkedHashMap<>();

    private int moveCount;
    private long nowNanos;
    private boolean hasReleased;

    public PendingMoves(OrMap map, PeerTable peerTable, CopyQueries queries) {
        this.map = map;
        this.peerTable = peerTable;
        this.queries = queries;
    }

    /** To be called when both keys have been written. */
    public void add(Now now, Key from, Key to) {
        nowNanos = now.nanos();
        Entry written = ownVersion(to);
        if (written == null) {
            return;
        }
        if (moveCount >= MAX_MOVES) {
            Source oldest = sources.values().iterator().next();
            sources.remove(oldest.key.hash());
            oldest.moves.values().forEach(this::end);
        }
        Move move = new Move(to, written.dot());
        Move earlier = sources.computeIfAbsent(from.hash(), hash -> new Source(from, nowNanos))
                .moves
                .put(to.hash(), move);
        moveCount++;
        if (earlier != null) {
            end(earlier);
        }
        ask(now, move);
    }

    public boolean withholds(long keyHash) {
        return withholds(keyHash, List.of());
    }

    /**
     * Whether a key has to stay out of a delta with these items. It may follow its whole targets in one delta, which
     * arrives in one piece. That saves a round trip, and lets the peer's keyspace events report a rename.
     */
    public boolean withholds(long keyHash, List<Item> delta) {
        Source source = source(keyHash);
        if (source == null) {
            return false;
        }
        Targets targets = targets(source);
        return !isAnnounced(source, targets) && !targets.versions.stream().allMatch(target -> isIn(delta, target));
    }

    /** Whether a delta may only announce the key, so that the peer fetches it with its targets. */
    boolean announces(long keyHash) {
        Source source = source(keyHash);
        return source != null && isAnnounced(source, targets(source));
    }

    /** The versions that a peer has to get no later than this one. */
    public List<Entry> targetsOf(Entry version) {
        Source source = source(version.keyHash());
        return source == null || !version.origin().equals(map.self()) ? List.of() : targets(source).versions;
    }

    /** A peer has fetched a key with its targets, so its next changes can wait again. */
    public void onFetched(Now now, long keyHash) {
        Source source = source(keyHash);
        if (source != null) {
            source.sinceNanos = now.nanos();
            source.isOverdue = false;
        }
    }

    /** Ends the moves that need not wait any longer. Returns whether any withheld change may be free to leave. */
    public boolean advance(Now now) {
        nowNanos = now.nanos();
        if (!sources.isEmpty()) {
            sources.values().removeIf(source -> {
                source.moves.values().removeIf(move -> tryEnd(now, move));
                if (!source.isOverdue && nowNanos - source.sinceNanos >= OVERDUE_NANOS) {
                    source.isOverdue = true;
                    hasReleased = true;
                }
                return source.moves.isEmpty();
            });
        }
        boolean result = hasReleased;
        hasReleased = false;
        return result;
    }

    private @Nullable Source source(long keyHash) {
        return sources.isEmpty() ? null : sources.get(keyHash);
    }

    private boolean isAnnounced(Source source, Targets targets) {
        return (source.isOverdue || targets.isCycle) && !targets.versions.isEmpty() && ownVersion(source.key) != null;
    }

    private Targets targets(Source source) {
        List<Entry> versions = new ArrayList<>();
        Set<Long> visited = new LinkedHashSet<>();
        Deque<Move> open = new ArrayDeque<>(source.moves.values());
        while (!open.isEmpty()) {
            Key target = open.remove().target;
            if (visited.add(target.hash()) && target.hash() != source.key.hash()) {
                Entry version = ownVersion(target);
                if (version != null) {
                    versions.add(version);
                }
                Source next = source(target.hash());
                if (next != null) {
                    open.addAll(next.moves.values());
                }
            }
        }
        Collections.reverse(versions);
        return new Targets(versions, visited.contains(source.key.hash()));
    }

    /** The versions of other nodes outlive this one anyway. */
    private @Nullable Entry ownVersion(Key key) {
        for (Entry version : map.siblings(key, nowNanos)) {
            if (!version.isEmptied() && version.origin().equals(map.self())) {
                return version;
            }
        }
        return null;
    }

    private static boolean isIn(List<Item> delta, Entry version) {
        Dot dot = version.dot();
        return delta.stream()
                .anyMatch(item ->
                        item instanceof Write write && write.version().dot().equals(dot));
    }

    private boolean tryEnd(Now now, Move move) {
        if (peerTable.size() == 0) {
            stopAsking(move);
        } else if (move.isCopied || isGone(move.write)) {
            end(move);
            return true;
        } else if (move.query == null) {
            ask(now, move);
        }
        return false;
    }

    /** Whether the value has expired or was shed. A peer sees a dead dot when it gets the successor or the removal. */
    private boolean isGone(Dot write) {
        return switch (map.dots().state(write)) {
            case EXPIRED, UNKNOWN -> true;
            case LIVE, DEAD -> false;
        };
    }

    private void ask(Now now, Move move) {
        CopyQuery query = new CopyQuery(move.write, false, Quorum.of(2), () -> move.isCopied = true);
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

    private void end(Move move) {
        stopAsking(move);
        moveCount--;
        hasReleased = true;
    }
}
