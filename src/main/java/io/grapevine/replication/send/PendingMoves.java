package io.grapevine.replication.send;

import io.grapevine.base.Now;
import io.grapevine.base.Quorum;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.store.block.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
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
 * has got back all that it gave away           carries it       brings its current version along
 * </pre>
 *
 * <p>The third row keeps moves from waiting for each other, and a steady flow of moves from starving their source. A
 * source in a cycle is one of its own targets, so none of its earlier removals or versions may arrive alone. Dead dots
 * need no rule, because an exchange applies them only after it has fetched all entries.
 *
 * <p>Records of removals would make a peer cancel the versions that are on their way. They do not name their keys, so
 * they wait for all earlier moves: {@link #mark}.
 *
 * <p>Nothing here depends on the order in which deltas arrive.
 */
public final class PendingMoves {

    /** Beyond it, the oldest source is sent. The other half of the queries is left to clients. */
    private static final int MAX_MOVES = CopyQueries.MAX_WAITING / 2;
    /** Beyond it, {@link StepWrites} are not tracked, so that they leave room for explicit moves. */
    private static final int MAX_MOVES_FOR_STEPS = MAX_MOVES / 2;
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
        final long serial;
        /** Null while no peer is being asked. */
        @Nullable
        CopyQuery query;

        boolean isCopied;

        Move(Key target, Dot write, long serial) {
            this.target = target;
            this.write = write;
            this.serial = serial;
        }
    }

    /** The versions of other keys that hold what has left a source. Each follows its own targets, except in a cycle. */
    private record Targets(List<Entry> versions, boolean isCycle) {}

    /** A key on the path of a depth-first search, with the moves that are left to follow. */
    private record Visit(Key key, Iterator<Move> moves) {}

    private final OrMap map;
    private final PeerTable peerTable;
    private final CopyQueries queries;
    /** By the hash of the key, which all its versions share. The oldest comes first. */
    private final Map<Long, Source> sources = new LinkedHashMap<>();

    /** All moves, the oldest first. */
    private final Set<Move> unsettled = new LinkedHashSet<>();
    /** Moves that a mark waits for, although later ones have replaced them. A steady flow would starve it otherwise. */
    private final List<Move> replaced = new ArrayList<>();

    private final StepWrites step;
    private int stepDepth;
    private long lastSerial;
    private long lastMark;
    private long nowNanos;
    private boolean hasReleased;

    public PendingMoves(OrMap map, PeerTable peerTable, CopyQueries queries) {
        this.map = map;
        this.peerTable = peerTable;
        this.queries = queries;
        step = new StepWrites(map);
    }

    /** Begins an atomic step, or a nested part of one. */
    public void beginStep() {
        stepDepth++;
    }

    public void onOwnWrite(MapChange change) {
        if (stepDepth > 0) {
            step.add(change);
        }
    }

    /** Adds the moves that the {@link StepWrites} may amount to. */
    public void endStep(Now now) {
        if (--stepDepth > 0) {
            return;
        }
        if (step.pairCount() > 0 && unsettled.size() + step.pairCount() <= MAX_MOVES_FOR_STEPS) {
            nowNanos = now.nanos();
            List<Key> removed = step.removedKeys().stream()
                    .filter(key -> ownVersion(key) == null)
                    .toList();
            for (long hash : step.storedHashes()) {
                Entry stored = map.live(hash, nowNanos);
                if (stored != null) {
                    removed.forEach(key -> add(now, key, map.keyAt(stored.address())));
                }
            }
        }
        step.clear();
    }

    /** To be called when both keys have been written. */
    public void add(Now now, Key from, Key to) {
        nowNanos = now.nanos();
        step.onMoved(from);
        Entry written = ownVersion(to);
        if (written == null) {
            return;
        }
        if (unsettled.size() >= MAX_MOVES && !replaced.isEmpty()) {
            end(replaced.remove(0));
        } else if (unsettled.size() >= MAX_MOVES) {
            Source oldest = sources.values().iterator().next();
            sources.remove(oldest.key.hash());
            oldest.moves.values().forEach(this::end);
        }
        Move move = new Move(to, written.dot(), ++lastSerial);
        Move earlier = sources.computeIfAbsent(from.hash(), hash -> new Source(from, nowNanos))
                .moves
                .put(to.hash(), move);
        unsettled.add(move);
        if (earlier != null && earlier.serial <= lastMark) {
            replaced.add(earlier);
        } else if (earlier != null) {
            end(earlier);
        }
        ask(now, move);
    }

    /** Returns a mark for the moves so far, for {@link #areSettled}. */
    public long mark() {
        lastMark = lastSerial;
        return lastMark;
    }

    /** Whether all moves before a mark have reached a peer. */
    public boolean areSettled(long mark) {
        return unsettled.isEmpty() || unsettled.iterator().next().serial > mark;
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

    /** Whether the key has no value here, and peers must not learn that yet. */
    public boolean withholdsRemoval(long keyHash) {
        Source source = source(keyHash);
        return source != null && ownVersion(source.key) == null && withholds(keyHash);
    }

    /** The current version of a source, if its earlier ones may end at a peer only when that arrives. */
    @Nullable
    Entry requiredVersion(long keyHash) {
        Source source = source(keyHash);
        if (source == null) {
            return null;
        }
        Targets targets = targets(source);
        return targets.isCycle || isAnnounced(source, targets) ? ownVersion(source.key) : null;
    }

    /** The versions that a peer has to get no later than this one, which may have been replaced. */
    public List<Entry> targetsOf(Entry version) {
        Source source = source(version.keyHash());
        if (source == null || !version.origin().equals(map.self())) {
            return List.of();
        }
        Targets targets = targets(source);
        Entry current = targets.isCycle ? ownVersion(source.key) : null;
        if (current != null && current.number() != version.number()) {
            targets.versions.add(current);
        }
        return targets.versions;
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
        if (!unsettled.isEmpty()) {
            replaced.removeIf(move -> tryEnd(now, move));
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
        Deque<Visit> path = new ArrayDeque<>();
        path.push(visit(source.key));
        while (!path.isEmpty()) {
            Visit last = path.element();
            if (last.moves.hasNext()) {
                Key target = last.moves.next().target;
                if (visited.add(target.hash()) && target.hash() != source.key.hash()) {
                    path.push(visit(target));
                }
            } else {
                path.pop();
                Entry version = path.isEmpty() ? null : ownVersion(last.key);
                if (version != null) {
                    versions.add(version);
                }
            }
        }
        return new Targets(versions, visited.contains(source.key.hash()));
    }

    private Visit visit(Key key) {
        Source source = source(key.hash());
        return new Visit(
                key,
                source == null
                        ? Collections.emptyIterator()
                        : source.moves.values().iterator());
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
        unsettled.remove(move);
        hasReleased = true;
    }
}
