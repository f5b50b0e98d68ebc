package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Required;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a node without members looks up its seeds again in each round. By default a JVM caches addresses for 30 s, and failed lookups
 * for 10 s.
 */
class NameLookUpsIT {

    private static final int ROUNDS = 3;

    @TempDir
    private Path directory;

    @Test
    void addressesAndFailedLookupsAreNotCachedForLong() {
        Required.orSkip("look-ups of names", "grapevine.k8s.required", PodNetwork.missing());
        try (PodNetwork network = PodNetwork.make(directory, 1, new Random(1));
                PodSet shop = new PodSet(directory, network, Manifests.of(Manifests.TOP).withShortJoinTimeout(),
                        "shop", Map.of())) {
            Pod pod = shop.create(0);
            network.names().publish(shop.serviceName(), List.of());
            await().atMost(Patience.TIME).until(() -> pod.client().ready() != 0);
            awaitLookUps(network, shop.serviceName());
            assertThat(pod.log()).contains("is not found");
            network.names().publish(shop.serviceName(), List.of(pod.address()));
            awaitLookUps(network, shop.serviceName());
            assertThat(pod.log()).contains("is found now");
            await().atMost(Patience.TIME).until(pod::isReady);
        }
    }

    private static void awaitLookUps(PodNetwork network, String name) {
        long before = network.names().lookUpCount(name);
        await().atMost(Patience.TIME).until(() -> network.names().lookUpCount(name) >= before + ROUNDS);
    }
}
