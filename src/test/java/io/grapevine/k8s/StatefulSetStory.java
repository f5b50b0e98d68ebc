package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.TestSize;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a StatefulSet without Kubernetes: the jar in networks of its own, with the environment, config, ports and probes of the manifests,
 * and a name server for the headless Service. Each subclass asks one cluster many questions, because pods take long to start.
 */
abstract class StatefulSetStory {

    static final Map<String, String> SECRET = Map.of("secret", "what nobody else knows");
    static final int ENTRIES = TestSize.of(40, 200);
    private static final int MOST_PODS = 8;

    @TempDir
    Path directory;

    PodNetwork network;
    PodSet shop;

    @BeforeEach
    void prepare() {
        Required.orSkip("pods as Kubernetes runs them", "grapevine.k8s.required", PodNetwork.missing());
        network = PodNetwork.make(directory, MOST_PODS, new Random(1));
        shop = new PodSet(directory, network, Manifests.of(Manifests.TOP), "shop", SECRET);
    }

    @AfterEach
    void clear() {
        if (network == null) {
            return;
        }
        try {
            assertThat(shop.pods()).allSatisfy(pod -> assertThat(pod.complaints()).isEmpty());
        } finally {
            shop.close();
            network.close();
        }
    }

    /** Waits until all pods are ready, know each other, and hold the same. */
    static void awaitSettled(PodSet set) {
        // A busy node may not answer in time.
        await().atMost(Patience.TIME).pollInterval(Duration.ofMillis(100)).ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> settled(set.pods()));
    }

    private static boolean settled(List<Pod> pods) {
        return pods.stream().allMatch(Pod::isReady)
                && pods.stream().allMatch(pod -> pod.client().aliveCount() == pods.size())
                && pods.stream().map(pod -> pod.client().digest()).distinct().count() == 1;
    }

    static void awaitReady(Pod pod) {
        await().atMost(Patience.TIME).until(pod::isReady);
    }

    static void put(NodeClient node, String prefix) {
        for (int i = 0; i < ENTRIES; i++) {
            assertThat(node.put(prefix + i, "value of " + i)).isIn(201, 204);
        }
    }

    static void assertHolds(NodeClient node, String prefix) {
        for (int i = 0; i < ENTRIES; i++) {
            assertThat(node.get(prefix + i)).isEqualTo("value of " + i);
        }
    }

    static void assertNoneWasStartedAgain(PodSet set) {
        assertThat(set.pods()).allSatisfy(pod -> assertThat(pod.exits()).as(pod.log()).isEmpty());
    }
}
