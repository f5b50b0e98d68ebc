package io.grapevine.replication.receive;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.DeadDotScan;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.FullStateScan;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ByteBudget;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.Pull;
import io.grapevine.protocol.ReplicationMessage.StreamEnd;
import io.grapevine.protocol.ReplicationMessage.StreamEntries;
import io.grapevine.protocol.ReplicationMessage.StreamRefused;
import io.grapevine.protocol.ReplicationMessage.StreamRequest;
import io.grapevine.protocol.ReplicationMessage.StreamSeen;
import io.grapevine.replication.common.ReplicationOutput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serves the streams that peers have opened to this node. Each gets its next frame when it can take one, so a slow reader delays
 * nobody else.
 */
public final class StreamServer {

    /** Past it, a node that asks is refused, with the reason. */
    public static final int MAX_STREAMS = 64;
    /** About a quarter of a millisecond's work. */
    public static final int FRAME_BYTES = 64 << 10;
    /** The most ranges of seen numbers in one set. An origin with more gets several sets, so that each fits into a frame. */
    private static final int RUNS_PER_SET = 2_048;
    /** The most ranges that are checked for one frame of dead dots. */
    private static final int RUNS_PER_SCAN = 3 * RUNS_PER_SET;
    private static final int MAX_ASKED = 16;
    /** How many ended streams are remembered. Messages that still arrive on them come soon after the end. */
    private static final int MAX_ENDED = 1_024;

    private final OrMap map;
    private final ReplicationOutput wire;
    private final PullServer donor;
    private final Map<Long, Stream> streams = new LinkedHashMap<>();
    /** The streams that ended last. Their late messages are ignored: they would open a new stream whose end nobody reports. */
    private final Set<Long> ended = new LinkedHashSet<>();

    private static final class Stream {
        final ArrayDeque<PullServer.Walk> walks = new ArrayDeque<>();
        @Nullable Frames frames;
        boolean writable = true;
    }

    public StreamServer(OrMap map, ReplicationOutput wire, PullServer donor) {
        this.map = map;
        this.wire = wire;
        this.donor = donor;
    }

    /** @param unwilling why this node cannot be a source node now; null if it can */
    public void onMessage(Now now, long id, ReplicationMessage message, @Nullable String unwilling) {
        if (!isAccepted(id) || ended.contains(id)) {
            return;
        }
        Stream stream = streams.get(id);
        if (stream == null) {
            if (streams.size() >= MAX_STREAMS) {
                wire.send(id, new StreamRefused("too many streams"));
                drop(id);
                return;
            }
            stream = new Stream();
            streams.put(id, stream);
        }
        if (message instanceof Pull pull) {
            if (stream.walks.size() >= MAX_ASKED || isTooMuch(pull)) {
                drop(id);
                return;
            }
            stream.walks.add(donor.walk(pull));
        } else if (message instanceof StreamRequest) {
            if (unwilling != null) {
                wire.send(id, new StreamRefused(unwilling));
                return;
            }
            stream.frames = new Frames();
        } else {
            drop(id);
            return;
        }
        feed(now, id, stream);
    }

    boolean owns(long id) {
        return streams.containsKey(id);
    }

    public void onWritable(Now now, long id) {
        Stream stream = streams.get(id);
        if (stream != null) {
            stream.writable = true;
            feed(now, id, stream);
        }
    }

    public void onClosed(long id) {
        if (isAccepted(id)) {
            end(id);
        }
    }

    public int count() {
        return streams.size();
    }

    /** Closes all streams. */
    public void stop() {
        List.copyOf(streams.keySet()).forEach(this::drop);
    }

    /** Rejects oversized pulls; correct peers never send them ({@link PullClient}). To answer 2^60 dots would take years. */
    private static boolean isTooMuch(Pull pull) {
        long room = PullClient.DOTS_PER_FRAME;
        for (Dots dots : pull.dots()) {
            if (dots.numbers().size() > room) {
                return true;
            }
            room -= dots.numbers().size();
        }
        return false;
    }

    private void drop(long id) {
        end(id);
        wire.close(id);
    }

    private void end(long id) {
        streams.remove(id);
        ended.add(id);
        if (ended.size() > MAX_ENDED) {
            ended.remove(ended.iterator().next());
        }
    }

    /** Whether a peer opened the stream: streams that this node opens have odd numbers. */
    private static boolean isAccepted(long id) {
        return id % 2 == 0;
    }

    private void feed(Now now, long id, Stream stream) {
        if (!stream.writable) {
            return;
        }
        PullServer.Walk walk = stream.walks.peek();
        if (walk != null) {
            wire.send(id, walk.next(now, FRAME_BYTES, false));
            if (walk.isDone()) {
                stream.walks.remove();
            }
            stream.writable = false;
        } else if (stream.frames != null) {
            ReplicationMessage next = stream.frames.next(now);
            wire.send(id, next);
            if (next instanceof StreamEnd || next instanceof StreamRefused) {
                stream.frames = null;
            }
            stream.writable = false;
        }
    }

    /**
     * All entries of this node in frames, and then its dead dots. If an entry is shed meanwhile, the stream is aborted: the receiver
     * would remove what that entry has replaced.
     */
    private final class Frames {
        private final FullStateScan everything = map.scans().everything();
        private final ArrayDeque<Dots> dead = new ArrayDeque<>();
        private final ArrayDeque<List<Entry>> nextFrames = new ArrayDeque<>();
        private final Set<Dot> sentTargets = new LinkedHashSet<>();
        private @Nullable DeadDotScan deadScan;
        private boolean hasBegun;
        private long entries;

        ReplicationMessage next(Now now) {
            if (everything.hasShed()) {
                return new StreamRefused("broken off: entries were shed meanwhile");
            }
            if (!hasBegun) {
                hasBegun = true;
                return new StreamSeen(List.of(), map.counts().entries(), map.counts().liveBytes());
            }
            if (nextFrames.isEmpty()) {
                nextFrames.addAll(donor.framesOf(everything.next(FRAME_BYTES), sentTargets));
            }
            List<VersionedEntry> versions = new ArrayList<>();
            for (Entry entry : nextFrames.remove()) {
                versions.add(entry.version(now));
            }
            entries += versions.size();
            return versions.isEmpty() && everything.isDone() ? nextDead() : new StreamEntries(versions);
        }

        /** The receiver takes seen dots without an entry for dead. They are sent last, because a dot may lapse during the stream. */
        private ReplicationMessage nextDead() {
            DeadDotScan scan = deadScan == null ? everything.deadDots() : deadScan;
            deadScan = scan;
            if (dead.isEmpty() && !scan.next(RUNS_PER_SCAN, this::addDead) && dead.isEmpty()) {
                return new StreamEnd(entries);
            }
            List<Dots> part = new ArrayList<>();
            ByteBudget budget = new ByteBudget(map.self(), new StreamSeen(List.of(), map.counts().entries(), map.counts().liveBytes()), FRAME_BYTES);
            while (!dead.isEmpty() && (budget.tryTake(dead.element()) || part.isEmpty())) {
                part.add(dead.remove());
            }
            return new StreamSeen(part, map.counts().entries(), map.counts().liveBytes());
        }

        private void addDead(Origin origin, LongRangeSet numbers) {
            for (int from = 0; from < numbers.rangeCount(); from += RUNS_PER_SET) {
                int last = Math.min(numbers.rangeCount(), from + RUNS_PER_SET) - 1;
                dead.add(new Dots(origin, numbers.touching(numbers.first(from), numbers.last(last))));
            }
        }
    }
}
