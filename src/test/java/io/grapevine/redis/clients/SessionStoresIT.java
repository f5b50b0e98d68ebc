package io.grapevine.redis.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Processes;
import io.grapevine.testkit.SecondStage;
import io.grapevine.testkit.TestSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/**
 * Two web shops keep their sessions in one node, with Spring Session and with connect-redis, while other nodes are killed and restarted. {@code
 * -Dgrapevine.sessions.seconds=60} makes it a longer run.
 */
@SecondStage
class SessionStoresIT {

    private static final Duration LENGTH = Duration.ofSeconds(Integer.getInteger("grapevine.sessions.seconds", 0));
    private static final int NODES = 3;
    /** How often each shop is visited while a node is down, and after it is back. */
    private static final int VISITS = TestSize.of(15, 40);

    @TempDir
    private Path directory;

    private final List<Integer> ports = Ports.free(NODES);
    private Processes nodes;

    @BeforeEach
    void prepare() {
        nodes = new Processes(directory, NODES);
    }

    @AfterEach
    void close() {
        nodes.close();
    }

    private NodeProcess start(int index) {
        return nodes.start(index, config -> {
            config.redis().put("port", ports.get(index)).put("notifyKeyspaceEvents", "Egx");
            return config;
        });
    }

    private static ClientProgram start(Path directory, List<String> command, String... arguments) {
        List<String> whole = new ArrayList<>(command);
        whole.addAll(List.of(arguments));
        return ClientProgram.start(directory, Map.of(), whole);
    }

    private String url(int index) {
        return "redis://127.0.0.1:" + ports.get(index);
    }

    private static void awaitVisits(List<Visitors> crowds) {
        for (Visitors crowd : crowds) {
            long before = crowd.visits();
            await().atMost(Patience.TIME).until(() -> crowd.visits() >= before + VISITS || !crowd.failures().isEmpty());
            assertThat(crowd.failures()).isEmpty();
        }
    }

    @Test
    void shopsDoNotNoticeThatOtherNodesAreKilled() throws Exception {
        List<String> spring = Programs.java("example.Shop");
        List<String> express = Programs.node("shop.js");
        for (int i = 0; i < NODES; i++) {
            start(i);
        }
        nodes.awaitReady(NODES);
        try (ClientProgram springShop = start(directory, spring, "--spring.data.redis.url=" + url(0));
                ClientProgram expressShop = start(directory, express, url(0))) {
            NodeClient atExpress = new NodeClient(expressShop.awaitAddress());
            NodeClient atSpring = new NodeClient(springShop.awaitAddress());
            List<Visitors> crowds = List.of(new Visitors(atSpring), new Visitors(atExpress));
            long began = System.nanoTime();
            int restarts = 0;
            while (restarts < NODES - 1 || System.nanoTime() - began < LENGTH.toNanos()) {
                int other = 1 + restarts++ % (NODES - 1);
                nodes.process(other).close();
                awaitVisits(crowds);
                start(other).awaitReady();
                awaitVisits(crowds);
            }
            System.err.printf("sessions: %d restarts, %d visits with Spring Session, %d with connect-redis%n",
                    restarts, crowds.get(0).visits(), crowds.get(1).visits());
            List<Visitor> customers = crowds.get(0).stop();
            List<Visitor> readers = crowds.get(1).stop();
            assertThat(crowds).allSatisfy(crowd -> assertThat(crowd.failures()).isEmpty());
            nodes.awaitEqual(NODES);

            // A copy of the shop beside a restarted node knows all sessions.
            try (ClientProgram copy = start(directory, express, url(2))) {
                NodeClient atCopy = new NodeClient(copy.awaitAddress());
                for (Visitor reader : readers) {
                    reader.visit(atCopy);
                }
            }
            // The shop's own node is replaced, too, as in a rolling restart.
            nodes.process(0).signal("TERM");
            assertThat(nodes.process(0).awaitExit()).isZero();
            start(0).awaitReady();
            awaitSubscription();
            checkEvents(atSpring);
            for (Visitor customer : customers) {
                customer.visit(atSpring);
            }
        }
    }

    /** Waits until Spring Session has connected again, and listens for the end of sessions. */
    private void awaitSubscription() {
        String channel = "__keyevent@0__:expired";
        try (Jedis node = new Jedis("127.0.0.1", ports.get(0), Patience.MILLIS)) {
            await().atMost(Patience.TIME).until(() -> Long.valueOf(1).equals(node.pubsubNumSub(channel).get(channel)));
        }
    }

    /** Spring Session learns of the end of sessions by notifications, and finds the sessions of a user by an index. */
    private static void checkEvents(NodeClient shop) throws Exception {
        Visitor home = new Visitor();
        Visitor work = new Visitor();
        await().atMost(Patience.TIME).ignoreExceptions().until(() -> !new Visitor().get(shop, "/visit").isEmpty());
        home.get(shop, "/login?user=ada");
        String id = work.get(shop, "/login?user=ada");
        assertThat(home.get(shop, "/sessions?user=ada")).isEqualTo("2");
        work.get(shop, "/leave");
        assertThat(home.get(shop, "/sessions?user=ada")).isEqualTo("1");
        await().atMost(Patience.TIME).until(() -> new Visitor().get(shop, "/ended?id=" + id).equals("true"));
        String expiring = home.get(shop, "/expire?seconds=1");
        await().atMost(Patience.TIME).until(() -> new Visitor().get(shop, "/ended?id=" + expiring).equals("true"));
        assertThat(new Visitor().get(shop, "/sessions?user=ada")).isEqualTo("0");
    }
}
