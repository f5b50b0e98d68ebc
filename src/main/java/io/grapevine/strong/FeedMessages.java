package io.grapevine.strong;

import java.util.SortedMap;
import java.util.TreeMap;

/** The messages between a {@link FeedClient} and a {@link FeedServer}. */
final class FeedMessages {

    /**
     * Asks for the committed records after an index, or for the next chunk of the state.
     *
     * @param id repeated in the response
     * @param index the applied index of the client, or {@link FeedServer#NO_STATE}
     * @param leastIndex a server whose state is older does not respond
     */
    record Fetch(long groupTag, long id, long index, long leastIndex, boolean continuesScan) {

        static Fetch read(Input in) {
            return new Fetch(in.i64(), in.i64(), in.i64(), in.i64(), in.flag());
        }

        void write(Output out) {
            out.i64(groupTag).i64(id).i64(index).i64(leastIndex).flag(continuesScan);
        }
    }

    /** All committed records up to {@code completeUpTo}. An index without a record changed only the voters. */
    record Records(long fetchId, SortedMap<Long, LogRecord> byIndex, long completeUpTo) {

        static Records read(Input in, long nowNanos) {
            long fetchId = in.i64();
            SortedMap<Long, LogRecord> byIndex = new TreeMap<>();
            while (in.flag()) {
                byIndex.put(in.i64(), LogRecord.read(in, nowNanos));
            }
            return new Records(fetchId, byIndex, in.i64());
        }

        void write(Output out, long nowNanos) {
            out.i64(fetchId);
            byIndex.forEach((index, record) -> record.write(out.flag(true).i64(index), nowNanos));
            out.flag(false).i64(completeUpTo);
        }
    }

    /** One chunk of a {@link StateScan}. */
    record Chunk(long fetchId, boolean isFirst, Payload content) {

        static Chunk read(Input in) {
            return new Chunk(in.i64(), in.flag(), Payload.read(in));
        }

        void write(Output out) {
            out.i64(fetchId).flag(isFirst).bytes(content.bytes());
        }
    }

    private FeedMessages() {}
}
