package io.grapevine.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.grapevine.strong.sim.StrongHitRates;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a full cache keeps, with keys that programs read in different ways: beside an exact LRU and Caffeine, at any speed, and at several nodes. */
@Slow
final class HitRatesLaws {

    private static final int READS = 60_000;
    private static final int ROOM = 500;
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

    private static int[] reads(int count, IntUnaryOperator key) {
        return IntStream.range(0, count).map(key).toArray();
    }

    /** Of 20,000 keys, the n-th one is read n times less than the first. */
    private static IntUnaryOperator popular(SplittableRandom random) {
        double[] sums = IntStream.rangeClosed(1, 20_000).mapToDouble(rank -> 1.0 / rank).toArray();
        Arrays.parallelPrefix(sums, Double::sum);
        return read -> {
            int found = Arrays.binarySearch(sums, random.nextDouble(sums[sums.length - 1]));
            return found < 0 ? -found - 1 : found;
        };
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestSize.of(1, 3));
    }

    /** Returns the hit rate. */
    private static double isAsGoodAsOthers(int[] reads, double margin) {
        double ours = HitRates.ofOneNode(reads, ROOM, MINUTE);
        assertThat(ours).isGreaterThan(Math.max(HitRates.ofLru(reads, ROOM), HitRates.ofCaffeine(reads, ROOM)) - margin);
        assertThat(HitRates.ofOneNode(reads, ROOM, 1_440 * MINUTE)).as("the same reads within a day").isEqualTo(ours);
        return ours;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keepsWhatIsPopular(long seed) {
        isAsGoodAsOthers(reads(READS, popular(new SplittableRandom(seed))), 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noticesThatOtherKeysBecomePopular(long seed) {
        IntUnaryOperator popular = popular(new SplittableRandom(seed));
        isAsGoodAsOthers(reads(READS, read -> popular.applyAsInt(read) + read / 20), 1);
        isAsGoodAsOthers(reads(READS, read -> popular.applyAsInt(read) + read / 20_000 * 7_000), 2);
    }

    /** Two thirds of the reads are served by followers, which the leader does not see. */
    @Test
    void strongKeysHaveTheHitRateOfMergedOnes() {
        int[] reads = reads(READS / 4, popular(new SplittableRandom(1)));
        assertThat(StrongHitRates.of(reads, ROOM / 2)).isCloseTo(HitRates.ofOneNode(reads, ROOM / 2, MINUTE), within(2.0));
    }

    /** Most reads are of keys that were read shortly before, and each key is forgotten after a while. */
    @ParameterizedTest
    @MethodSource("seeds")
    void keepsWhatWasReadLast(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int[] reads = new int[READS];
        for (int i = 0; i < READS; i++) {
            int back = (int) Math.min(i, Math.pow(1 - random.nextDouble(), -1.6));
            reads[i] = i == 0 || random.nextInt(4) == 0 ? i : reads[i - back];
        }
        isAsGoodAsOthers(reads, 1);
    }

    /** An LRU evicts each key of such a loop just before it is read again. */
    @ParameterizedTest
    @ValueSource(ints = {510, 550, 700})
    void keepsAPartOfALoopThatIsTooLong(int length) {
        assertThat(isAsGoodAsOthers(reads(READS, read -> read % length), 5)).isGreaterThan(50);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aScanOverAllKeysDoesNotEmptyTheCache(long seed) {
        IntUnaryOperator popular = popular(new SplittableRandom(seed));
        int[] before = reads(READS, popular);
        int[] scan = reads(10 * ROOM, read -> 1_000_000 + read);
        int[] after = reads(ROOM, popular);
        int[] upToScan = IntStream.concat(Arrays.stream(before), Arrays.stream(scan)).toArray();
        int[] all = IntStream.concat(Arrays.stream(upToScan), Arrays.stream(after)).toArray();
        double hitsBefore = HitRates.ofOneNode(upToScan, ROOM, MINUTE) * upToScan.length;
        double hitsAfter = HitRates.ofOneNode(all, ROOM, MINUTE) * all.length - hitsBefore;
        assertThat(hitsAfter / after.length).isGreaterThan(0.75 * hitsBefore / before.length);
    }

    /** Reads at one node count for what all keep. */
    @ParameterizedTest
    @ValueSource(ints = {1, 60})
    void threeNodesInTurnKeepAboutAsMuch(int seconds) {
        int[] reads = reads(READS / 3, popular(new SplittableRandom(seconds)));
        assertThat(HitRates.ofCluster(3, reads, ROOM, TimeUnit.SECONDS.toNanos(seconds))).isGreaterThan(HitRates.ofOneNode(reads, ROOM, MINUTE) - 3);
    }
}
