package io.grapevine.replication.common;

import io.grapevine.base.ContentHash;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.DotView;
import io.grapevine.protocol.ReplicationMessage.TouchAnswer;
import io.grapevine.protocol.ReplicationMessage.TouchQuery;
import io.grapevine.protocol.WireSizes;
import java.nio.ByteBuffer;

/**
 * One question to a peer: does it store these entries exactly as this node does? A {@link TouchServer} answers.
 *
 * <p>The query has a tag of one byte for the {@linkplain DotView#fingerprints fingerprint} of each entry, and the answer
 * describes only the entries with other tags. Two fingerprints may share a tag, so the answer also has the sum of the
 * remaining fingerprints. If that sum differs, the caller asks again, and the new request number gives new tags.
 */
public final class TouchRequest {

    /** An upper bound for the bytes of a query or an answer without its numbers. */
    static final int OVERHEAD_BYTES = 96;

    private final TouchQuery query;
    private final long[] fingerprints;

    /** @param numbers at most a {@link #head} */
    public TouchRequest(Now now, DotView dots, int exchange, int request, Origin origin, LongRangeSet numbers) {
        fingerprints = dots.fingerprints(now, origin, numbers);
        byte[] tags = new byte[fingerprints.length];
        for (int i = 0; i < tags.length; i++) {
            tags[i] = tag(fingerprints[i], request);
        }
        query = new TouchQuery(exchange, request, origin, numbers, ByteBuffer.wrap(tags));
    }

    /** The lowest numbers that fit into one datagram, with a tag for each. */
    public static LongRangeSet head(LongRangeSet numbers, int payloadBytes) {
        int room = payloadBytes - OVERHEAD_BYTES;
        long count = 0;
        long runBytes = 0;
        for (int run = 0; run < numbers.rangeCount(); run++) {
            long first = numbers.first(run);
            runBytes += run == 0 ? 2 : WireSizes.ofVarint(first - numbers.last(run - 1)) + 2;
            long bitmapBytes = (numbers.last(run) - numbers.first(0)) / Byte.SIZE + 1;
            long left = Math.min(TouchQuery.MAX_NUMBERS, room - Math.min(runBytes, bitmapBytes)) - count;
            long length = numbers.last(run) - first + 1;
            if (length > left) {
                return numbers.head(count + Math.max(0, left));
            }
            count += length;
        }
        return numbers.copy();
    }

    /** The tag of a fingerprint in a request. It is 0 only for a dot without an entry. */
    static byte tag(long fingerprint, int request) {
        return fingerprint == 0 ? 0 : (byte) (1 + (ContentHash.of(fingerprint, request, 0) >>> 1) % 255);
    }

    public TouchQuery query() {
        return query;
    }

    public boolean isAnsweredBy(TouchAnswer answer) {
        return answer.exchange() == query.exchange()
                && answer.request() == query.request()
                && answer.origin().equals(query.origin())
                && query.numbers().contains(answer.last());
    }

    /** The numbers that the answer does not describe: those with equal tags, and those for which it had no room. */
    public LongRangeSet undescribed(TouchAnswer answer) {
        LongRangeSet differing = new LongRangeSet();
        answer.differing().forEach(state -> differing.add(state.number()));
        LongRangeSet rest = query.numbers().minus(differing);
        rest.removeAll(answer.dead());
        rest.removeAll(answer.freed());
        rest.removeAll(answer.unknown());
        return rest;
    }

    /** The numbers whose entries the peer stores as this node did when it asked. */
    public LongRangeSet equal(TouchAnswer answer) {
        LongRangeSet equal = undescribed(answer).within(1, answer.last());
        long[] sum = {0};
        int[] index = {0};
        query.numbers().forEach(number -> {
            long fingerprint = fingerprints[index[0]++];
            sum[0] += equal.contains(number) ? fingerprint : 0;
        });
        return sum[0] == answer.sum() ? equal : new LongRangeSet();
    }

    /** The numbers whose entries have changed on this node since it asked. */
    public LongRangeSet changed(Now now, DotView dots) {
        long[] current = dots.fingerprints(now, query.origin(), query.numbers());
        LongRangeSet changed = new LongRangeSet();
        int[] index = {0};
        query.numbers().forEach(number -> {
            int at = index[0]++;
            if (current[at] != fingerprints[at]) {
                changed.add(number);
            }
        });
        return changed;
    }
}
