package io.grapevine.cache.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that sampled requests in a sketch of a fixed size give the right hot keys, and the right sums for prefixes. */
final class KeyTrafficLaws {

    private static final long SECOND = 1_000_000_000L;

    private final KeyTraffic traffic = new KeyTraffic(0);

    static KeyName key(String text) {
        return new KeyName(0, text.getBytes(StandardCharsets.UTF_8));
    }

    private static double sum(List<KeyRate> rates, String prefix, ToDoubleFunction<KeyRate> figure) {
        return rates.stream().filter(rate -> rate.key().startsWith(key(prefix))).mapToDouble(figure).sum();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void findsHotKeysAmongMillionsAndAddsUpPrefixes(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int second = 0; second < 12; second++) {
            for (int i = 0; i < 100_000; i++) {
                int weight = traffic.sample();
                int percent = random.nextInt(100);
                if (weight > 0 && percent < 10) {
                    traffic.add(second * SECOND, key("hot"), KeyAccess.HIT, weight, percent < 9 ? "flooder" : "other");
                } else if (weight > 0 && percent < 13) {
                    traffic.add(second * SECOND, key("counter"), KeyAccess.WRITE, weight, "client-" + percent);
                } else if (weight > 0) {
                    traffic.add(second * SECOND, key((percent < 43 ? "missing:" : "found:") + random.nextInt(5_000_000)), percent < 43 ? KeyAccess.MISS : KeyAccess.HIT,
                            weight, "other");
                }
            }
            traffic.tick((second + 1) * SECOND);
        }
        List<KeyRate> hot = traffic.hotKeys(12 * SECOND, KeyName.EVERYTHING);
        List<KeyRate> read = KeyTraffic.top(hot, KeyRate::reads, 2);
        assertThat(read.get(0).key()).isEqualTo(key("hot"));
        assertThat(read.get(0).reads()).isCloseTo(10_000, withinPercentage(10));
        assertThat(read.get(0).client()).isEqualTo("flooder");
        assertThat(read.stream().skip(1)).as("keys that were sampled by chance").allMatch(rate -> rate.reads() < 1);
        KeyRate written = KeyTraffic.top(hot, KeyRate::writes, 1).get(0);
        assertThat(written.writes()).isCloseTo(3_000, withinPercentage(20));
        assertThat(written.client()).as("none of three has a majority").isNull();

        List<KeyRate> sample = traffic.keySample(12 * SECOND, KeyName.EVERYTHING);
        assertThat(sample).hasSizeLessThan(1_200);
        assertThat(sum(sample, "missing:", KeyRate::misses)).isCloseTo(30_000, withinPercentage(30));
        assertThat(sum(sample, "found:", KeyRate::reads)).isCloseTo(57_000, withinPercentage(30));
    }

    @Test
    void countsExactlyOnAQuietNodeAndForgetsAfterAMinute() {
        for (int second = 0; second < 40; second++) {
            for (int i = 0; i < 250; i++) {
                traffic.add(second * SECOND, key("a"), KeyAccess.HIT, traffic.sample(), null);
            }
            traffic.tick(second * SECOND);
        }
        assertThat(traffic.requestCount(40 * SECOND, key("a"))).isEqualTo(10_000);
        assertThat(traffic.hotKeys(40 * SECOND, key("a"))).singleElement().extracting(KeyRate::reads).isEqualTo(250.0);
        assertThat(traffic.hotKeys(40 * SECOND, key("b"))).isEmpty();
        assertThat(traffic.hotKeys(40 * SECOND, new KeyName(1, new byte[0]))).isEmpty();
        assertThat(traffic.requestCount(75 * SECOND, key("a"))).isEqualTo(5_000);
        assertThat(traffic.hotKeys(100 * SECOND, KeyName.EVERYTHING)).isEmpty();
    }

    /** A sampler that took every n-th request would see only one of these positions. */
    @ParameterizedTest
    @ValueSource(ints = {2, 5, 8, 16})
    void samplesEachPositionOfARepeatedSequenceEquallyOften(int period) {
        Sampler sampler = new Sampler();
        long[] estimates = new long[period];
        int sampleCount = 0;
        int seconds = 4;
        for (int second = 0; second < seconds; second++) {
            sampler.restart();
            for (int i = 0; i < 1_000_000; i++) {
                int weight = sampler.next();
                estimates[i % period] += weight;
                sampleCount += Integer.signum(weight);
            }
        }
        assertThat(sampleCount).isLessThan(seconds * 2_000);
        for (long estimate : estimates) {
            assertThat(estimate).isCloseTo(seconds * 1_000_000 / period, withinPercentage(10));
        }
        sampler.restart();
        assertThat(sampler.next()).isOne();
    }
}
