package io.grapevine.replication.receive;

import io.grapevine.base.Address;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.Edit;
import io.grapevine.protocol.ReplicationMessage.Pull;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.protocol.WireSizes;
import io.grapevine.replication.common.DotSet;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.send.PendingMoves;
import io.grapevine.replication.send.ReplacedEntries;
import io.grapevine.replication.send.ReplacedLargeEntries;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@link Pull} requests: says of each dot whether it is live, dead or unknown on this node, and sends the live entries.
 *
 * <p>"Unknown" never means dead. The size of an answer is bounded: dots for which there was no space get no answer, and the
 * client asks again. {@link PendingMoves} says how the source of a move is answered.
 */
public final class PullServer {

    /** The most datagrams that answer one request. */
    private static final int MAX_ANSWERS = 16;

    private static final int OVERHEAD_BYTES = 32;
    /**
     * An upper bound for the encoded size of a dot with an origin of its own. It keeps frames within the memory limit of their
     * reader.
     */
    private static final int DOT_BYTES = Origin.BYTES + 16;
    /** The bounds of {@link #maxMoveBytes}, which is an eighth of the cache. */
    private static final int LEAST_MOVE_BYTES = 4 << 20;

    private static final int MOST_MOVE_BYTES = 32 << 20;

    /** An entry as it is sent: as its edit if there is one, and otherwise whole. */
    private record Outgoing(
            Entry entry, VersionedEntry version, @Nullable Edit edit, int bytes) {}

    private final OrMap map;
    private final RecentDots recentDots;
    private final ReplacedEntries patchBases;
    private final ReplacedLargeEntries replaced;
    private final PendingMoves moves;
    private final ReplicationOutput wire;
    private final int payloadBytes;
    /** The source of a move shares a frame with its targets up to this size. Beyond it, they go in earlier frames. */
    private final long maxMoveBytes;

    public PullServer(
            OrMap map,
            RecentDots recentDots,
            ReplacedEntries patchBases,
            ReplacedLargeEntries replaced,
            PendingMoves moves,
            ReplicationOutput wire,
            int payloadBytes,
            long cacheBytes) {
        this.map = map;
        this.recentDots = recentDots;
        this.patchBases = patchBases;
        this.replaced = replaced;
        this.moves = moves;
        this.wire = wire;
        this.payloadBytes = payloadBytes;
        maxMoveBytes = Math.max(LEAST_MOVE_BYTES, Math.min(MOST_MOVE_BYTES, cacheBytes / 8));
    }

    /** Answers a request by datagrams. */
    public void onPull(Now now, Address from, Pull pull) {
        Walk walk = new Walk(pull);
        for (int answers = 0; answers < MAX_ANSWERS && !walk.isDone(); answers++) {
            wire.send(from, walk.next(now, payloadBytes, true));
        }
    }

    /** Starts an answer that is sent in several frames. The parameters are those of {@link #onPull}. */
    public Walk walk(Pull pull) {
        return new Walk(pull);
    }

    /**
     * Splits a slice of a full copy into frames, so that no source of a move arrives before its targets.
     *
     * @param sentTargets the targets that the stream has carried, to which this method adds
     */
    List<List<Entry>> framesOf(List<Entry> slice, Set<Dot> sentTargets) {
        List<List<Entry>> frames = new ArrayList<>();
        List<Entry> others = new ArrayList<>(slice.size());
        for (Entry entry : slice) {
            List<Entry> targets = moves.targetsOf(entry);
            if (targets.isEmpty()) {
                others.add(entry);
                continue;
            }
            List<Entry> group = new ArrayList<>(targets);
            group.removeIf(target -> !sentTargets.add(target.dot()));
            group.add(entry);
            if (group.stream().mapToLong(Entry::wholeBytes).sum() <= maxMoveBytes) {
                frames.add(group);
            } else {
                group.forEach(each -> frames.add(List.of(each)));
            }
        }
        frames.add(others);
        return frames;
    }

    /** The position in the dots of one request. */
    public final class Walk {
        private final int request;
        private final List<Dots> dots;
        private final List<Dot> have;
        /** The targets of moves that this stream has carried. */
        private final Set<Dot> sentTargets = new LinkedHashSet<>();
        /** The rest of a group that is too large for one frame. Its versions were all read at the same moment. */
        private final ArrayDeque<Entry> splitGroup = new ArrayDeque<>(0);

        private int at;
        private int run;
        private long number;

        private Walk(Pull pull) {
            request = pull.request();
            dots = pull.dots();
            have = pull.have();
            skipEmpty();
        }

        public boolean isDone() {
            return at == dots.size() && splitGroup.isEmpty();
        }

        /** The next answer. It has at most {@code limitBytes}, except that a single larger entry is sent whole over a stream. */
        public PullAnswer next(Now now, int limitBytes, boolean byDatagram) {
            List<VersionedEntry> live = new ArrayList<>();
            DotSet dead = new DotSet();
            DotSet unknown = new DotSet();
            DotSet large = new DotSet();
            List<Edit> edits = new ArrayList<>();
            int bytes = OVERHEAD_BYTES;
            while (!isDone()) {
                if (!splitGroup.isEmpty()) {
                    add(now, outgoing(now, splitGroup.remove(), false), live, edits);
                    break;
                }
                Dot dot = new Dot(dots.get(at).origin(), number);
                Entry entry = entry(now, dot, byDatagram);
                int size = DOT_BYTES;
                if (entry != null && !(entry.isEmptied() && moves.withholds(entry.keyHash()))) {
                    List<Outgoing> group = withTargets(now, entry, byDatagram);
                    boolean fits = !byDatagram
                            || OVERHEAD_BYTES + bytesOf(group) <= limitBytes
                                    && group.stream().allMatch(each -> each.entry.largeValue() == null);
                    size = fits ? (int) Math.min(bytesOf(group), maxMoveBytes) : size;
                    if (bytes + size > limitBytes && bytes > OVERHEAD_BYTES) {
                        break;
                    }
                    if (!fits) {
                        large.add(dot);
                    } else {
                        addGroup(now, group, byDatagram, live, edits);
                        moves.onFetched(now, entry.keyHash());
                    }
                } else {
                    if (bytes + size > limitBytes) {
                        break;
                    }
                    (map.dots().state(dot) == OrMap.State.DEAD ? dead : unknown).add(dot);
                }
                bytes += size;
                advance();
            }
            return new PullAnswer(request, live, dead.list(), unknown.list(), large.list(), isDone(), edits);
        }

        /** The entry, after the targets of its moves. */
        private List<Outgoing> withTargets(Now now, Entry entry, boolean byDatagram) {
            List<Outgoing> group = new ArrayList<>(1);
            for (Entry target : moves.targetsOf(entry)) {
                if (!sentTargets.contains(target.dot()) && !have.contains(target.dot())) {
                    group.add(outgoing(now, target, byDatagram));
                }
            }
            group.add(outgoing(now, entry, byDatagram));
            return group;
        }

        private void addGroup(
                Now now, List<Outgoing> group, boolean byDatagram, List<VersionedEntry> live, List<Edit> edits) {
            if (!byDatagram) {
                group.subList(0, group.size() - 1).forEach(target -> sentTargets.add(target.entry.dot()));
            }
            if (group.size() > 1 && bytesOf(group) > maxMoveBytes) {
                group.forEach(each -> splitGroup.add(each.entry));
            } else {
                group.forEach(each -> add(now, each, live, edits));
            }
        }

        private void add(Now now, Outgoing outgoing, List<VersionedEntry> live, List<Edit> edits) {
            if (outgoing.edit != null) {
                edits.add(outgoing.edit);
            } else {
                live.add(outgoing.version);
            }
            replaced.addFetched(now, outgoing.entry);
        }

        private Outgoing outgoing(Now now, Entry entry, boolean byDatagram) {
            VersionedEntry version = entry.version(now);
            Edit edit = byDatagram ? null : replaced.edits().edit(map, entry, version, have);
            // To know the exact size of a large value, it would have to be written out.
            int bytes = edit != null
                    ? WireSizes.of(edit)
                    : entry.largeValue() != null ? version.wholeBytes() : WireSizes.of(version);
            return new Outgoing(entry, version, edit, bytes);
        }

        private static long bytesOf(List<Outgoing> group) {
            long bytes = 0;
            for (Outgoing each : group) {
                bytes += each.bytes;
            }
            return bytes;
        }

        /**
         * The entry, or one that was replaced since the peer was told of it: one that {@link RecentDots} still keeps
         * or, over a stream, the base of later differences. A value that changes all the time would else never arrive.
         */
        private @Nullable Entry entry(Now now, Dot dot, boolean byDatagram) {
            Entry entry = map.dots().entry(dot);
            if (entry != null || map.dots().state(dot) != OrMap.State.DEAD) {
                return entry;
            }
            Entry kept = recentDots.kept(dot);
            if (kept != null || byDatagram) {
                return kept;
            }
            Entry large = replaced.get(dot);
            Entry base = large == null ? patchBases.recent(map, dot) : large;
            return base == null || map.live(base.keyHash(), now.nanos()) == null || hasLater(base) ? null : base;
        }

        /**
         * Whether the peer has a later version of the same writer already. It asked because it had waited for a change that was lost, and got that one meanwhile.
         * What the values contain does not tell: one from which elements were removed has no writes that the one before has not.
         */
        private boolean hasLater(Entry old) {
            for (Dot dot : have) {
                Entry known = replaced.recent(map, dot);
                if (known != null
                        && known.keyHash() == old.keyHash()
                        && dot.origin().equals(old.origin())
                        && dot.number() > old.number()) {
                    return true;
                }
            }
            return false;
        }

        private void advance() {
            LongRangeSet numbers = dots.get(at).numbers();
            if (number < numbers.last(run)) {
                number++;
            } else if (run + 1 < numbers.rangeCount()) {
                run++;
                number = numbers.first(run);
            } else {
                at++;
                skipEmpty();
            }
        }

        private void skipEmpty() {
            while (at < dots.size() && dots.get(at).numbers().isEmpty()) {
                at++;
            }
            if (at < dots.size()) {
                run = 0;
                number = dots.get(at).numbers().first(0);
            }
        }
    }
}
