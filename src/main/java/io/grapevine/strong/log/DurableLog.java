package io.grapevine.strong.log;

import io.grapevine.base.Now;
import io.grapevine.node.NodeEvent;
import io.grapevine.strong.raft.LogItem;
import io.grapevine.strong.raft.RaftStorage;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.EngineHost;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Position;
import io.grapevine.strong.wire.Voter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the Raft log and the state of this node on its disk, and says what is durable. Nothing here blocks: callers take a {@link #mark}, and hold back what
 * depends on their items until {@link #isDurable} says yes. Used under the node's lock.
 *
 * <p>One rule covers a start, a state that was replaced, and a write that has failed: the node begins a new segment with all that Raft has stored, and writes a
 * checkpoint for it. Nothing is durable until both are complete, and until then a restart finds the earlier files. So no file is ever repaired or continued,
 * and a sync that has failed is never repeated.
 */
final class DurableLog implements LogStore, Checkpointer.Listener {

    private static final long RETRY_NANOS = 1_000_000_000L;
    private static final long MAX_RETRY_NANOS = 16 * RETRY_NANOS;
    /** A disk that takes longer for one batch counts as failed until it answers. */
    private static final long HANGING_NANOS = 5_000_000_000L;
    private static final long MAX_WAITING_BYTES = 128 << 20;

    /** What the node has in memory. */
    interface Source {

        @Nullable Group group();

        /** The end of its log. */
        Position position();

        /** Writes the items that repeat all that Raft has stored. */
        void writeRaft();
    }

    private final EngineHost host;
    private final StrongState state;
    private final LogDisk disk;
    private final RaftLogSettings settings;
    private final Source source;
    private final SegmentWriter writer;
    private final Checkpointer checkpointer;

    private long nextNumber;
    /** The last segment that did not continue another one. Without a checkpoint, the next one may take its number. */
    private SegmentWriter.@Nullable Segment lastFresh;
    private long jumpCount;
    private long mark;
    /** The {@link #mark} that has to be durable before a restart can no longer restore an earlier identity of this node. */
    private long leftMark;
    private long committedIndex;
    private List<Voter> voters;
    private long checkpointBytes;
    private boolean needsCheckpoint;
    /** Damaged files stay in place until the node has the state of a group again, so that an operator can still repair them. */
    private boolean isDamaged;
    private String failure = "";
    private boolean isReported;
    private long retryNanos;
    private long backoffNanos = RETRY_NANOS;
    private @Nullable CompletableFuture<Void> closed;

    /** @param underLock runs a task under the node's lock, and makes the service run soon after */
    DurableLog(EngineHost host, StrongState state, LogDisk disk, RaftLogSettings settings, LogRecovery.Result recovered, Source source, Executor underLock) {
        Executor thenFlush = task -> underLock.execute(() -> {
            task.run();
            flush();
        });
        this.host = host;
        this.state = state;
        this.disk = disk;
        this.settings = settings;
        this.source = source;
        this.writer = new SegmentWriter(disk, thenFlush, this::finishBatch, this::onFailure);
        this.checkpointer = new Checkpointer(disk, settings.cluster(), state, thenFlush, recovered.isDamaged() ? recovered.nextNumber() : 0, this);
        this.nextNumber = recovered.nextNumber();
        this.voters = recovered.voters();
        this.mark = recovered.hasFiles() ? writer.openNumber() : 0;
        this.isDamaged = recovered.isDamaged();
        this.leftMark = !isDamaged && (recovered.raft() == null || recovered.group() == null) ? mark : 0;
    }

    @Override
    public RaftStorage newRaftStorage() {
        return new RaftStorage(this::write, this::mark, this::isDurable, state::index);
    }

    // ---- what is durable

    /** Stands for all items so far that must be durable before the node tells others of them. */
    long mark() {
        return mark;
    }

    boolean isDurable(long marked) {
        return marked <= writer.durableNumber() || settings.isRelaxed() && isInUse();
    }

    /** Whether the disk has a checkpoint and a segment that a restart would use, and takes further items. */
    @Override
    public boolean isInUse() {
        SegmentWriter.Segment segment = segment();
        return segment != null && segment.hasBase();
    }

    @Override
    public boolean isDamaged() {
        return isDamaged;
    }

    @Override
    public boolean isRelaxed() {
        return settings.isRelaxed();
    }

    @Override
    public Position durablePosition() {
        return writer.durablePosition();
    }

    @Override
    public boolean holdsFormerIdentity() {
        return !isDurable(leftMark);
    }

    @Override
    public String problem() {
        return !failure.isEmpty() ? failure : writer.busyNanos(nanos()) > HANGING_NANOS ? "the disk does not answer" : "";
    }

    // ---- items

    /** Adds an item that has to be durable before the node tells others of it. Without a segment, the next one repeats it. */
    void write(LogItem item, Consumer<Output> fields) {
        add(item, !settings.isRelaxed(), fields);
        mark = writer.openNumber();
    }

    @Override
    public void onLeft() {
        write(LogItem.LEFT, out -> {});
        leftMark = mark;
    }

    @Override
    public void onCommitted(long index) {
        if (segment() != null) {
            writer.openBatch(nanos(), false);
            committedIndex = index;
        }
    }

    @Override
    public void onFed(long index, @Nullable LogRecord record) {
        add(LogItem.FED, false, out -> {
            out.i64(index).flag(record != null);
            if (record != null) {
                record.write(out, 0);
            }
        });
    }

    @Override
    public void onVoters(List<Voter> known) {
        if (!known.equals(voters)) {
            voters = known;
            if (state.isOf(source.group())) {
                add(LogItem.VOTERS, true, out -> out.list(known, Voter::write));
            }
        }
    }

    private void add(LogItem item, boolean isUrgent, Consumer<Output> fields) {
        if (writer.waitingBytes() > MAX_WAITING_BYTES) {
            writer.abandon();
            onFailure("the disk is too slow: more than " + (MAX_WAITING_BYTES >> 20) + " MiB wait for it");
        }
        if (segment() != null) {
            Output out = writer.openBatch(nanos(), isUrgent);
            if (item != LogItem.ENTRY) {
                addCommitted(out);
            }
            try {
                fields.accept(out.u8(item.ordinal()));
            } catch (RuntimeException | Error e) {
                // Half an item must never reach the disk.
                writer.abandon();
                throw e;
            }
        }
    }

    private void addCommitted(Output out) {
        if (committedIndex > 0) {
            out.u8(LogItem.COMMITTED.ordinal()).i64(committedIndex);
            committedIndex = 0;
        }
    }

    private BatchStamp finishBatch(Output out) {
        addCommitted(out);
        Now now = host.now();
        return new BatchStamp(now.nanos(), now.wallMillis(), jumpCount == state.jumpCount() ? source.position() : writer.durablePosition());
    }

    // ---- segments

    /** The segment that takes items. One ends as soon as the state is another one than that from which it began. */
    private SegmentWriter.@Nullable Segment segment() {
        if (jumpCount != state.jumpCount()) {
            writer.end();
            checkpointer.cancel();
            jumpCount = state.jumpCount();
        }
        return writer.segment();
    }

    @Override
    public void run() {
        SegmentWriter.Segment segment = segment();
        if (closed == null && state.isWhole() && !checkpointer.isActive() && nanos() >= retryNanos) {
            if (segment == null) {
                boolean hasContent = isDamaged ? state.isOf(source.group()) : source.group() != null || mark > 0;
                if (hasContent && writer.isIdle() && !checkpointer.isWriting()) {
                    beginFresh();
                }
            } else if (needsCheckpoint) {
                checkpointer.start(segment);
            } else if (segment.bytes() > Math.max(settings.segmentBytes(), checkpointBytes) && state.isOf(source.group())) {
                begin(nextNumber++, true);
            }
        }
        flush();
    }

    private void beginFresh() {
        boolean isReplaceable = lastFresh != null && checkpointer.lastPublished() < lastFresh.number;
        lastFresh = begin(isReplaceable ? nextNumber - 1 : nextNumber++, false);
    }

    private SegmentWriter.Segment begin(long number, boolean continues) {
        Group group = source.group();
        writer.begin(number, continues);
        committedIndex = 0;
        add(LogItem.HEADER, true, out -> new SegmentHeader(continues, settings.isRelaxed(), group, state.isOf(group)).write(out, settings.cluster()));
        add(LogItem.VOTERS, true, out -> out.list(voters, Voter::write));
        try {
            source.writeRaft();
        } catch (RuntimeException | Error e) {
            // A segment that repeats only a part of the Raft log would replace the whole one.
            writer.abandon();
            throw e;
        }
        SegmentWriter.Segment segment = Objects.requireNonNull(writer.segment());
        needsCheckpoint = true;
        checkpointer.start(segment);
        return segment;
    }

    private void flush() {
        segment();
        writer.flush(nanos());
        checkpointer.run();
        if (closed != null && !closed.isDone() && writer.isIdle()) {
            writer.closeFile();
            closed.complete(null);
        }
    }

    @Override
    public void onCheckpoint(SegmentWriter.Segment segment, long bytes) {
        writer.onBase(segment);
        needsCheckpoint = false;
        isDamaged = false;
        checkpointBytes = bytes;
        backoffNanos = RETRY_NANOS;
        failure = "";
        if (isReported) {
            isReported = false;
            host.report(NodeEvent.Level.INFO, "strong-disk", "the log of strong keys is written to " + disk.location() + " again");
        }
    }

    @Override
    public void onCheckpointFailure(SegmentWriter.Segment segment, String reason) {
        if (!segment.hasBase()) {
            writer.abandon();
            onFailure(reason);
            return;
        }
        backOff();
        if (!isReported) {
            isReported = true;
            host.report(NodeEvent.Level.WARN, "strong-disk", "a checkpoint of the strong keys cannot be written to " + disk.location() + " (" + reason
                    + "). The log still works, but it grows until a checkpoint succeeds");
        }
    }

    private void onFailure(String reason) {
        checkpointer.cancel();
        backOff();
        if (failure.isEmpty()) {
            isReported = true;
            host.report(NodeEvent.Level.ALARM, "strong-disk", "the log of strong keys cannot be written to " + disk.location() + " (" + reason
                    + "). This node does not count towards a majority until the disk works again; it keeps trying");
        }
        failure = reason;
    }

    private void backOff() {
        retryNanos = nanos() + backoffNanos;
        // Each attempt may write the whole state.
        backoffNanos = checkpointBytes > settings.segmentBytes() ? Math.min(MAX_RETRY_NANOS, 2 * backoffNanos) : RETRY_NANOS;
    }

    @Override
    public CompletableFuture<Void> close() {
        if (closed == null) {
            closed = new CompletableFuture<>();
            checkpointer.cancel();
            add(LogItem.CLOSED, true, out -> {});
            writer.end();
        }
        CompletableFuture<Void> result = closed;
        flush();
        return result;
    }

    private long nanos() {
        return host.clock().nanos();
    }
}
