package io.grapevine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.ContentHash;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.Removals.Kind;
import io.grapevine.replication.RetainedRemovals.Cursor;
import io.grapevine.replication.RetainedRemovals.Slice;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The bound of the retained removals, and how one node follows those of another. */
final class RetainedRemovalsTest {

    private static final long DEFAULT_POD_BYTES = 422L << 20;

    /** A value with three writers takes five records. */
    @Test
    void aDefaultPodHoldsThreeQuartersOfAMillionRemovals() {
        RetainedRemovals retained = retaining(DEFAULT_POD_BYTES).retained();
        for (long i = 1; i <= 5 * 750_000; i++) {
            retained.put(id(i), 1, i);
        }
        assertThat(retained.droppedCount()).isZero();
        assertThat(retained.usage()).isBetween(0.9, 1.0);
    }

    @Test
    void valuesThatComeAndGoDisplaceOnlyTheOldestOfTheirKind() {
        Removals removals = retaining(1 << 20);
        for (long i = 1; i <= 200_000; i++) {
            removals.putValue(Kind.VALUE, id(i), i, i <= 10_000);
        }
        RetainedRemovals retained = removals.retained();
        assertThat(retained.usage()).isBetween(0.9, 1.0);
        assertThat(retained.size() + retained.droppedCount()).isEqualTo(200_000);
        assertThat(LongStream.concat(LongStream.rangeClosed(1, 10_000), LongStream.rangeClosed(170_000, 200_000)))
                .allMatch(i -> retained.timestampOf(id(i)) == i);
    }

    @Test
    void aReaderMissesNoChangeHoweverFarItFallsBehind() {
        SplittableRandom random = new SplittableRandom(1);
        RetainedRemovals source = retaining(1 << 20).retained();
        RetainedRemovals copy = retaining(16 << 20).retained();
        Cursor cursor = source.start();
        long timestamp = 0;
        for (int step = 0; step < 100 || !source.hasRead(cursor, source.version()); step++) {
            for (int left = step < 100 ? 1 << random.nextInt(13) : 0; left > 0; left--) {
                source.put(id(random.nextInt(30_000)), random.nextInt(4), ++timestamp);
            }
            cursor = copy(source, cursor, copy);
        }
        assertThat(LongStream.range(0, 30_000)).allMatch(i -> copy.timestampOf(id(i)) == source.timestampOf(id(i)));
    }

    @Test
    void fullNodesOfDifferentSizesStopSendingToEachOther() {
        RetainedRemovals one = retaining(1 << 20).retained();
        RetainedRemovals other = retaining(7 << 20).retained();
        Cursor ofOne = one.start();
        Cursor ofOther = other.start();
        for (long i = 1; i <= 200_000; i++) {
            (i % 2 == 0 ? one : other).put(id(i), 1, i);
        }
        for (int step = 0; !one.hasRead(ofOne, one.version()) || !other.hasRead(ofOther, other.version()); step++) {
            assertThat(step).isLessThan(100);
            ofOne = copy(one, ofOne, other);
            ofOther = copy(other, ofOther, one);
        }
    }

    private static Cursor copy(RetainedRemovals from, Cursor cursor, RetainedRemovals to) {
        Slice slice = from.read(cursor);
        while (slice.records().hasRemaining()) {
            to.merge(slice.records().get(), slice.records().get());
        }
        return slice.next();
    }

    private static Removals retaining(long maxBytes) {
        OrMap map = new OrMap(
                new Origin(1, 1), KeyedHash.derive(new ClusterKey("secret"), "digest"), new SplittableRandom(1));
        Removals removals = new Removals(map.hlc(), maxBytes);
        removals.retain();
        return removals;
    }

    private static long id(long number) {
        return ContentHash.of(number, 0, 0);
    }
}
