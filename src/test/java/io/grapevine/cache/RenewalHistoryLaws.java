package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.InMemoryCluster;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import io.grapevine.types.TypedValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Random nodes renew values of all types during a partition, while all nodes add and remove elements. Afterwards each renewed value has exactly the
 * elements that were added and not removed, and all other values have expired.
 *
 * <p>{@code -Dgrapevine.renewals.seeds=1000} runs more histories.
 */
@Slow
final class RenewalHistoryLaws {

    private static final int SEEDS = Integer.getInteger("grapevine.renewals.seeds", TestSize.of(4, 20, 100));
    private static final int NODES = 3;
    private static final Duration TTL = Duration.ofSeconds(20);
    private static final Duration DAY = Duration.ofDays(1);

    /** What clients know about one key. */
    private static final class Model {
        final byte[] key;
        final TypedValue.Type type;
        final BitSet elements = new BitSet();
        final boolean mayBeRenewed;
        boolean isRenewed;

        Model(String key, TypedValue.Type type, SplittableRandom random) {
            this.key = key.getBytes(UTF_8);
            this.type = type;
            mayBeRenewed = random.nextInt(4) > 0;
        }

        void add(ByteKeyCache cache, int count) {
            int next = elements.length();
            Elements.add(cache, key, type, next, next + count, 0);
            elements.set(next, next + count);
        }
    }

    private static final class History {
        final InMemoryCluster cluster;
        final SplittableRandom random;
        final List<Model> models = new ArrayList<>();

        History(long seed) {
            cluster = new InMemoryCluster(seed, NODES, 4 << 20, new CacheSettings(1 << 20, WriteOptions.FOREVER));
            random = new SplittableRandom(seed);
            for (int i = 0; i < 3; i++) {
                Elements.allTypes().forEach(this::create);
            }
            cluster.awaitEqual();
        }

        private void create(TypedValue.Type type) {
            Model model = new Model(type + " " + models.size(), type, random);
            ByteKeyCache cache = cluster.cache(random.nextInt(NODES));
            model.add(cache, Elements.isCollection(type) && random.nextInt(4) == 0 ? 130 : 3);
            cache.touch(model.key, TTL.toNanos(), Precondition.NONE);
            models.add(model);
        }

        void stepBeforeDeadline() {
            Model model = models.get(random.nextInt(models.size()));
            ByteKeyCache cache = cluster.cache(random.nextInt(NODES));
            int dice = random.nextInt(4);
            if (dice == 0 && model.mayBeRenewed) {
                cache.touch(model.key, DAY.toNanos(), Precondition.NONE);
                model.isRenewed = true;
            } else if (dice == 1 && Elements.isCollection(model.type) && model.elements.get(0)) {
                Elements.removeFirst(cache, model.key, model.type);
                model.elements.clear(0);
            } else {
                model.add(cache, 1);
            }
        }

        /** On a node that has missed the renewal, the write begins a new value without a TTL. */
        void stepAfterDeadline() {
            Model model = models.get(random.nextInt(models.size()));
            if (model.isRenewed) {
                model.add(cluster.cache(random.nextInt(NODES)), 1);
            }
        }

        void runUpTo(int millis) {
            cluster.run(Duration.ofMillis(random.nextInt(millis)));
        }
    }

    @Test
    void aRenewedValueKeepsTheChangesOfAllNodes() {
        for (int seed : TestSize.seeds(1, SEEDS)) {
            History history = new History(seed);
            InMemoryCluster cluster = history.cluster;
            cluster.isolate(history.random.nextInt(NODES));
            for (int i = 0; i < 150; i++) {
                history.stepBeforeDeadline();
                history.runUpTo(100);
            }
            if (history.random.nextInt(4) > 0) {
                cluster.run(TTL);
                for (int i = history.random.nextInt(10); i >= 0; i--) {
                    history.stepAfterDeadline();
                    history.runUpTo(15_000);
                }
            }
            cluster.heal();
            cluster.awaitEqual();
            cluster.run(TTL.multipliedBy(3));

            for (int node = 0; node < NODES; node++) {
                for (Model model : history.models) {
                    assertThat(Elements.shown(cluster.cache(node), model.key)).as("seed %d, node %d: %s", seed, node, new String(model.key, UTF_8))
                            .isEqualTo(model.isRenewed ? model.elements : new BitSet());
                }
            }
        }
    }
}
