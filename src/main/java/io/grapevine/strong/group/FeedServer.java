package io.grapevine.strong.group;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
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
 * Gives other nodes the committed state outside of Raft: the records behind their index, or all entries if those records are gone. Each node has one fetch
 * open, which is answered when there is something new. So a slow node gets larger answers, and nothing piles up for it.
 */
public final class FeedServer {

    /** The index of a node that has no state of the group. */
    static final long NO_STATE = -1;

    private static final int MAX_ANSWER_BYTES = 512 << 10;
    private static final long ABANDONED_NANOS = 10_000_000_000L;

    private static final class Follower {
        /** Names the open fetch. The answer repeats it. */
        long fetch;
        boolean isAnswered;
        long index;
        @Nullable StateScan scan;
        /** The last answer of the scan, in case it is lost. */
        byte @Nullable [] chunk;
        boolean isFirstChunk;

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

    public FeedServer(StrongState state, Mailbox mailbox) {
        this.state = state;
        this.mailbox = mailbox;
    }

    /** @param group the one whose whole state this node has; null if there is none */
    public void onFetch(Now now, Origin from, FeedMessages.Fetch fetch, @Nullable Group group) {
        if (group == null || group.tag() != fetch.groupTag() || state.index() < fetch.leastIndex()) {
            return;
        }
        Follower follower = followers.computeIfAbsent(from, absent -> new Follower());
        if (fetch.id() == follower.fetch && follower.chunk != null) {
            sendChunk(from, follower, follower.chunk);
            return;
        }
        if (!fetch.continuesScan()) {
            follower.endScan();
        }
        follower.fetch = fetch.id();
        follower.index = fetch.index();
        follower.isAnswered = false;
        answer(now, from, follower);
    }

    /** Answers the fetches that have waited for new records. */
    public void push(Now now) {
        followers.forEach((origin, follower) -> {
            if (!follower.isAnswered) {
                answer(now, origin, follower);
            }
        });
    }

    private void answer(Now now, Origin to, Follower follower) {
        SortedMap<Long, LogRecord> records = state.recent().after(follower.index);
        if (records == null) {
            StateScan scan = follower.scan;
            follower.isFirstChunk = scan == null || scan.isAborted() || scan.isDone();
            if (scan == null || follower.isFirstChunk) {
                scan = new StateScan(state, true);
                follower.scan = scan;
            }
            follower.chunk = scan.next(now.nanos());
            sendChunk(to, follower, follower.chunk);
        } else if (follower.index < state.index()) {
            sendRecords(now, to, follower, records);
        }
    }

    private void sendChunk(Origin to, Follower follower, byte[] chunk) {
        follower.isAnswered = true;
        new FeedMessages.Chunk(follower.fetch, follower.isFirstChunk, new Payload(chunk)).write(mailbox.begin(to, MessageKind.CHUNK));
    }

    private void sendRecords(Now now, Origin to, Follower follower, SortedMap<Long, LogRecord> records) {
        follower.isAnswered = true;
        SortedMap<Long, LogRecord> sent = records;
        long completeUpTo = state.index();
        long bytes = 0;
        for (Map.Entry<Long, LogRecord> next : records.entrySet()) {
            if (bytes > MAX_ANSWER_BYTES) {
                completeUpTo = next.getKey() - 1;
                sent = records.headMap(next.getKey());
                break;
            }
            bytes += next.getValue().size();
        }
        new FeedMessages.Records(follower.fetch, sent, completeUpTo).write(mailbox.begin(to, MessageKind.RECORDS), now.nanos());
    }

    /** Forgets the nodes that have gone silent. */
    public void forgetSilent() {
        followers.entrySet().removeIf(follower -> {
            boolean isGone = mailbox.silentNanos(follower.getKey()) > ABANDONED_NANOS;
            if (isGone) {
                follower.getValue().endScan();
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
