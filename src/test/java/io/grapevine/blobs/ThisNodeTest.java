package io.grapevine.blobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.Patience;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the clean-up of blobs learns from a real node. */
final class ThisNodeTest {

    /** An absent member may hold the only manifest of an upload that looks unfinished here. */
    @Test
    void theClusterIsIncompleteWhileAMemberIsStoppedWithItsDiskOrDisconnected(@TempDir Path directory) {
        try (BlobNodes nodes = new BlobNodes(directory, 3, UnaryOperator.identity())) {
            Cluster cluster = nodes.cluster;
            ThisNode node = (ThisNode) cluster.node(0).blobs().service().node().reading();

            String stopped = cluster.node(2).name();
            Cluster.result(cluster.node(2).stop());
            await().atMost(Patience.TIME).until(() -> leftCount(cluster) == 1);
            assertThat(node.isComplete()).isFalse();
            cluster.node(0).driver().run((core, now) -> core.forgetMember(now, stopped));
            await().atMost(Patience.TIME).until(node::isComplete);

            cluster.client(1).must("POST", "/v1/cluster/disconnect", new byte[0]);
            await().atMost(Patience.TIME).until(() -> leftCount(cluster) == 1);
            assertThat(node.isComplete()).isFalse();
        }
    }

    private static long leftCount(Cluster cluster) {
        return cluster.client(0).cluster().path("members").findValuesAsText("state").stream()
                .filter("left"::equals)
                .count();
    }
}
