package io.grapevine.redis;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.app.GrapevineNode;
import io.grapevine.redis.failover.RedisNode;
import io.grapevine.redis.failover.Topology;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.DistantNodes;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Slow;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a sentinel answers between the loss of its leader and the end of the election. */
@Slow
@ExtendWith(VertxExtension.class)
final class SentinelElectionTest {

    private static final String ASK_FOR = "SENTINEL GET-MASTER-ADDR-BY-NAME ";

    /** The majority may have elected another leader, so a client that returned would be on the wrong side. */
    @Test
    void aLeaderThatIsCutOffStopsNamingItself() throws IOException {
        List<Integer> ports = Ports.free(6);
        List<Integer> advertised = ports.subList(3, 6);
        try (DistantNodes network = new DistantNodes(ports.subList(0, 3), advertised, 0);
                Cluster cluster = Cluster.empty(3)) {
            for (int index : List.of(0, 1, 2)) {
                cluster.start(config -> {
                    config.gossip().put("advertise", "127.0.0.1:" + advertised.get(index));
                    config.withRedis().redis().put("sentinelPort", 0);
                    config.strong().putArray("keys").add("lock:");
                    return config.gossipPort(ports.get(index)).seeds(advertised);
                });
            }
            cluster.awaitReady();
            GrapevineNode leader = soon().ignoreExceptions()
                    .until(() -> leaderThatNamesItself(cluster), Optional::isPresent)
                    .orElseThrow();

            try (RespClient client = new RespClient(leader.sentinel().port())) {
                network.cut((from, to) -> false, node -> true);
                soon().until(() ->
                        !Cluster.client(leader).cluster().at("/strong/leader").isTextual()
                                && client.run("INFO sentinel").contains("sentinels=1"));
                assertThat(client.run(ASK_FOR + "mymaster")).isEqualTo("null");

                network.heal();
                soon().until(() -> !client.run(ASK_FOR + "mymaster").equals("null"));
            }
        }
    }

    private static Optional<GrapevineNode> leaderThatNamesItself(Cluster cluster) throws IOException {
        for (GrapevineNode node : cluster.nodes()) {
            try (RespClient client = new RespClient(node.sentinel().port())) {
                String info = client.run("INFO sentinel");
                if (info.contains("name=mymaster,status=ok,address=127.0.0.1:"
                                + node.redis().port() + ",")
                        && info.contains("sentinels=3")) {
                    return Optional.of(node);
                }
            }
        }
        return Optional.empty();
    }

    @Test
    void aReadyNodeAnswersForTheNameLocalDuringAnElection(Vertx vertx) throws IOException {
        RedisNode self = new RedisNode("self", "10.0.0.1", 6379, 26_379, 0, 1);
        RedisNode lost = new RedisNode("lost", "10.0.0.2", 6379, 26_379, 0, 1);
        SentinelEndpoint sentinel = new SentinelEndpoint(vertx, self.name(), "mymaster", null);
        sentinel.onTopology(new Topology(self, lost, self, List.of(), true, false));
        Cluster.result(sentinel.open("127.0.0.1", 0));
        try (RespClient ofMaster = new RespClient(sentinel.port());
                RespClient ofLocal = new RespClient(sentinel.port())) {
            ofMaster.send(ASK_FOR + "mymaster\r\n");
            assertThat(ofLocal.run(ASK_FOR + "local")).contains(self.host());

            sentinel.onTopology(new Topology(self, self, self, List.of(), false, true));
            assertThat(ofMaster.reply()).contains(self.host());
        } finally {
            Cluster.result(sentinel.close());
        }
    }
}
