package io.grapevine.strong.wire;

import java.util.SortedMap;
import java.util.TreeMap;

/** The messages between a {@code FeedClient} and a {@code FeedServer}. */
public final class FeedMessages {

    /**
     * Asks for the committed records after an index, or for the next chunk of the state.
     *
     * @param id repeated in the response
     * @param index the applied index of the client, or {@code FeedServer.NO_STATE}
     * @param leastIndex a server whose state is older does not respond
     */
    public record Fetch(long groupTag, long id, long index, long leastIndex, boolean continuesScan) {

        public static Fetch read(Input in) {
            return new Fetch(in.i64(), in.i64(), in.i64(), in.i64(), in.flag());
        }

        public void write(Output out) {
            out.i64(groupTag).i64(id).i64(index).i64(leastIndex).flag(continuesScan);
        }
    }

    /**
     * All committed records up to {@code completeUpTo}. An index without a record changed only the voters.
     *
     * @param hasMore whether the server has later records. Only framed messages carry it
     */
    public record Records(long fetchId, SortedMap<Long, LogRecord> byIndex, long completeUpTo, boolean hasMore) {

        public static Records read(Input in, long nowNanos) {
            long fetchId = in.i64();
            SortedMap<Long, LogRecord> byIndex = new TreeMap<>();
            while (in.flag()) {
                byIndex.put(in.i64(), LogRecord.read(in, nowNanos));
            }
            return new Records(fetchId, byIndex, in.i64(), in.optional(Input::flag, false));
        }

        public void write(Output out, long nowNanos) {
            out.i64(fetchId);
            byIndex.forEach((index, record) -> record.write(out.flag(true).i64(index), nowNanos));
            out.flag(false).i64(completeUpTo).optional(Output::flag, hasMore);
        }
    }

    /** One chunk of a {@code StateScan}. */
    public record Chunk(long fetchId, boolean isFirst, Payload content) {

        public static Chunk read(Input in) {
            return new Chunk(in.i64(), in.flag(), Payload.read(in));
        }

        public void write(Output out) {
            out.i64(fetchId).flag(isFirst).bytes(content.bytes());
        }
    }

    private FeedMessages() {}
}
