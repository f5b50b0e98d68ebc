package io.grapevine.strong.group;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.strong.log.LogStore;
import io.grapevine.strong.state.RecentRecords;
import io.grapevine.strong.state.RecordRange;
import io.grapevine.strong.state.StateScan;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.FeedMessages;
import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Mailbox;
import io.grapevine.strong.wire.MessageKind;
import io.grapevine.strong.wire.Payload;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives other nodes the committed state outside of Raft: the records behind their index, from memory or from the log on disk, or all entries if those records
 * are gone. Each node has one fetch open, which is answered when there is something new. So a slow node gets larger answers, and nothing piles up for it.
 */
public final class FeedServer implements RecentRecords.Observer {

    /** The index of a node that has no state of the group. */
    static final long NO_STATE = -1;

    private static final int MAX_ANSWER_BYTES = 512 << 10;
    private static final long ABANDONED_NANOS = 10_000_000_000L;

    /** How far the search on the disk has got for one fetch. */
    private enum DiskRead { NOT_BEGUN, RUNNING, ENDED }

    private static final class Follower {
        /** Names the open fetch. The answer repeats it. */
        long fetch;
        long fetchedNanos;
        boolean isAnswered;
        long index;
        DiskRead diskRead = DiskRead.NOT_BEGUN;
        /** What was last read from the disk for it. */
        @Nullable RecordRange stored;
        @Nullable StateScan scan;
        /** The last answer of the scan, in case it is lost. */
        byte @Nullable [] chunk;
        boolean isFirstChunk;
        /** Null unless it has yet to catch up after a scan. */
        @Nullable TransferBacklog backlog;

        void endScan() {
            if (scan != null) {
                scan.abort();
            }
            scan = null;
            chunk = null;
        }
    }

    private final StrongState state;
    private final Mailbox mailbox;
    private final Map<Origin, Follower> followers = new LinkedHashMap<>();
    private LogStore log = LogStore.NONE;

    public FeedServer(StrongState state, Mailbox mailbox) {
        this.state = state;
        this.mailbox = mailbox;
        state.recent().setObserver(this);
    }

    public void setLog(LogStore onDisk) {
        log = onDisk;
    }

    /** @param group the one whose whole state this node has; null if there is none */
    public void onFetch(Now now, Origin from, FeedMessages.Fetch fetch, @Nullable Group group) {
        if (group == null || group.tag() != fetch.groupTag() || state.index() < fetch.leastIndex()) {
            return;
        }
        Follower follower = followers.computeIfAbsent(from, absent -> new Follower());
        follower.fetchedNanos = now.nanos();
        if (fetch.id() == follower.fetch && follower.isAnswered && mailbox.isLongInTransit(from)) {
            // The answer is still on its way. If it is lost, the fetch is repeated once more.
            return;
        }
        if (fetch.id() == follower.fetch && follower.chunk != null) {
            sendChunk(from, follower, follower.chunk);
            return;
        }
        if (!fetch.continuesScan()) {
            follower.endScan();
        }
        if (follower.diskRead == DiskRead.ENDED && fetch.index() != follower.index) {
            follower.diskRead = DiskRead.NOT_BEGUN;
        }
        follower.fetch = fetch.id();
        follower.index = fetch.index();
        follower.isAnswered = false;
        answer(now, from, follower);
    }

    /** Answers the fetches that have waited for new records, or for the disk. */
    public void push(Now now) {
        followers.forEach((origin, follower) -> {
            if (!follower.isAnswered) {
                answer(now, origin, follower);
            }
        });
    }

    private void answer(Now now, Origin to, Follower follower) {
        SortedMap<Long, LogRecord> recent = state.recent().after(follower.index);
        RecordRange kept = follower.backlog == null ? null : follower.backlog.records();
        if (kept != null) {
            kept.dropUpTo(follower.index);
        }
        RecordRange older = kept != null && kept.continues(follower.index) ? kept : follower.stored;
        if (recent != null) {
            follower.stored = null;
            sendRecords(now, to, follower, recent, state.index());
        } else if (older != null && older.continues(follower.index)) {
            sendRecords(now, to, follower, older.after(follower.index), older.endIndex());
        } else if (!awaitsDisk(follower)) {
            sendNextChunk(now, to, follower);
        }
    }

    /** Begins to read from the disk, once for each index. Returns false if the disk does not have the records. */
    private boolean awaitsDisk(Follower follower) {
        long index = follower.index;
        if (follower.diskRead == DiskRead.NOT_BEGUN && index != NO_STATE) {
            follower.diskRead = DiskRead.RUNNING;
            boolean isReading = log.read(index, records -> {
                follower.stored = records;
                follower.diskRead = follower.index == index ? DiskRead.ENDED : DiskRead.NOT_BEGUN;
            });
            follower.diskRead = isReading ? follower.diskRead : DiskRead.ENDED;
        }
        return follower.diskRead == DiskRead.RUNNING;
    }

    private void sendNextChunk(Now now, Origin to, Follower follower) {
        StateScan scan = follower.scan;
        follower.isFirstChunk = scan == null || scan.isAborted() || scan.isDone();
        if (scan == null || follower.isFirstChunk) {
            scan = new StateScan(state, true);
            follower.scan = scan;
            follower.stored = null;
            follower.backlog = null;
        }
        boolean hadSummary = scan.hasSummary();
        byte[] chunk = scan.next(now.nanos());
        if (scan.hasSummary() && !hadSummary) {
            follower.backlog = new TransferBacklog(state.index(), now.nanos());
        } else if (follower.backlog != null) {
            follower.backlog.onSent(chunk.length, now.nanos());
        }
        follower.chunk = chunk;
        sendChunk(to, follower, chunk);
    }

    private void sendChunk(Origin to, Follower follower, byte[] chunk) {
        follower.isAnswered = true;
        new FeedMessages.Chunk(follower.fetch, follower.isFirstChunk, new Payload(chunk)).write(mailbox.begin(to, MessageKind.CHUNK));
    }

    /** @param records all that lie between the follower's index and the last index */
    private void sendRecords(Now now, Origin to, Follower follower, SortedMap<Long, LogRecord> records, long lastIndex) {
        SortedMap<Long, LogRecord> sent = records;
        long completeUpTo = lastIndex;
        long bytes = 0;
        for (Map.Entry<Long, LogRecord> next : records.entrySet()) {
            if (bytes > MAX_ANSWER_BYTES) {
                completeUpTo = next.getKey() - 1;
                sent = records.headMap(next.getKey());
                break;
            }
            bytes += next.getValue().size();
        }
        boolean hasMore = completeUpTo < state.index();
        if (!hasMore) {
            follower.backlog = null;
        } else if (follower.backlog != null) {
            follower.backlog.onSent(bytes, now.nanos());
        }
        if (follower.index < completeUpTo) {
            follower.isAnswered = true;
            new FeedMessages.Records(follower.fetch, sent, completeUpTo, hasMore).write(mailbox.begin(to, MessageKind.RECORDS), now.nanos());
        }
    }

    // ---- the backlogs of state transfers

    /** Whether the leader should run no requests now, because a state transfer could otherwise never end. */
    public boolean holdsWriters(Now now) {
        for (Follower follower : followers.values()) {
            if (follower.backlog != null && follower.backlog.holdsWriters(now.nanos())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void onAdded(LogRecord record) {
        for (Follower follower : followers.values()) {
            if (follower.backlog != null) {
                follower.backlog.onCommitted(record);
            }
        }
    }

    @Override
    public void onEvicted(long index, LogRecord record) {
        for (Follower follower : followers.values()) {
            if (follower.backlog != null) {
                follower.backlog.onEvicted(index, record);
            }
        }
    }

    @Override
    public void onCleared() {
        followers.values().forEach(follower -> follower.backlog = null);
    }

    // ---- forgetting

    /** Forgets the nodes that have gone silent or fetch no more, and a backlog that has grown too large while its receiver has stalled. */
    public void forgetSilent(Now now) {
        followers.entrySet().removeIf(named -> {
            Follower follower = named.getValue();
            TransferBacklog backlog = follower.backlog;
            if (backlog != null && backlog.isStalled(now.nanos()) && backlog.records().bytes() > state.entries().maxBytes() / 4) {
                follower.backlog = null;
            }
            boolean isGone = mailbox.silentNanos(named.getKey()) > ABANDONED_NANOS
                    || follower.isAnswered && now.nanos() - follower.fetchedNanos > ABANDONED_NANOS;
            if (isGone) {
                follower.endScan();
            }
            return isGone;
        });
    }

    /** Called when this node has no whole state of the group any more. */
    public void clear() {
        followers.values().forEach(Follower::endScan);
        followers.clear();
    }
}
