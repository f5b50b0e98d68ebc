package io.grapevine.tools.bench;

import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;
import org.apache.commons.rng.sampling.distribution.RejectionInversionZipfSampler;

/** Draws the key of each request: uniformly, or by Zipf's law, where key 0 is the most frequent. */
final class KeyDistribution {

    private KeyDistribution() {}

    static IntSupplier choose(Mix mix, RandomGenerator random) {
        if (mix.skew() == 0) {
            return () -> random.nextInt(mix.keys());
        }
        var ranks = RejectionInversionZipfSampler.of(random::nextLong, mix.keys(), mix.skew());
        return () -> ranks.sample() - 1;
    }
}
