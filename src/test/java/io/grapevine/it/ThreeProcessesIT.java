package io.grapevine.it;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Processes;
import io.grapevine.testkit.TestSize;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what clients see of three processes when one of them is paused, killed or stopped. */
class ThreeProcessesIT {

    private static final int KEYS = TestSize.of(120, 400);
    private static final String BEHIND_DOTS = "grapevine_peer_behind_dots{peer=\"node-3\"}";
    private static final String BEHIND_SECONDS = "grapevine_peer_behind_seconds{peer=\"node-3\"}";

    @TempDir
    private static Path directory;

    /** One cluster for all tests. Each test leaves three live nodes behind. */
    private static Processes processes;
    private NodeClient a;
    private NodeClient b;
    private NodeClient c;

    @BeforeAll
    static void start() {
        processes = new Processes(directory, 3);
        processes.startAll(3);
    }

    @BeforeEach
    void meet() {
        processes.awaitReady(3);
        processes.awaitEqual(3);
        a = processes.client(0);
        b = processes.client(1);
        c = processes.client(2);
    }

    @AfterAll
    static void close() {
        processes.close();
    }

    /** Writes keys, half of which are removed or overwritten while one node is away. */
    private void putAll(String value) {
        for (int i = 0; i < KEYS; i++) {
            assertThat((i % 2 == 0 ? a : b).put("key-" + i, value)).isIn(201, 204);
        }
        a.put("meanwhile", value);
        processes.awaitEqual(3);
    }

    private void changeHalf() {
        for (int i = 0; i < KEYS; i += 4) {
            assertThat(a.put("key-" + i, "new")).isEqualTo(204);
            assertThat(b.remove("key-" + (i + 1))).isEqualTo(204);
        }
        assertThat(a.put("meanwhile", "new")).isEqualTo(204);
    }

    private static void expectChanged(NodeClient client) {
        for (int i = 0; i < KEYS; i += 4) {
            assertThat(client.get("key-" + i)).isEqualTo("new");
            assertThat(client.get("key-" + (i + 1))).as("removed while it was away").isEqualTo("<404>");
            assertThat(client.get("key-" + (i + 2))).isEqualTo("old");
        }
        assertThat(client.get("meanwhile")).isEqualTo("new");
    }

    @Test
    void spreadOverwriteRemoveAndExpire() {
        long before = a.entryCount();
        a.put("key", "first");
        soon().until(() -> b.get("key").equals("first") && c.get("key").equals("first"));
        b.put("key", "second");
        soon().until(() -> a.get("key").equals("second") && c.get("key").equals("second"));
        c.remove("key");
        soon().until(() -> a.get("key").equals("<404>") && b.get("key").equals("<404>"));
        b.put("short", "x", "500ms");
        soon().until(() -> List.of(a, b, c).stream()
                .allMatch(n -> n.get("short").equals("<404>") && n.entryCount() == before));
        byte[] large = new byte[900_000];
        new Random(1).nextBytes(large);
        a.put("large", large, "");
        soon().until(() -> Arrays.equals(c.getEntry("large").body(), large));
        processes.awaitEqual(3);
    }

    /** One pause for several questions, because it takes a while until the others mark the process dead. */
    @Test
    void aPausedProcessIsBehindThenDeadAndShowsEveryKeyWhileItCatchesUp() {
        putAll("old");
        a.put("expires", "x", "3s");
        processes.awaitEqual(3);
        String origin = c.origin();
        NodeProcess stopped = processes.process(2);
        soon().until(() -> a.metric(BEHIND_DOTS) == 0);
        stopped.signal("STOP");
        isReportedToBeBehind(origin);
        soon().until(() -> a.stateOfRun(origin).equals("dead") && b.stateOfRun(origin).equals("dead"));
        assertThat(member(origin).path("behind").isNull()).as("null for a member that is marked dead").isTrue();
        assertThat(member(origin).path("roundTripSeconds").isNull()).isTrue();
        soon().until(() -> member(b.origin()).path("roundTripSeconds").asDouble() > 0);
        changeHalf();
        soon().until(() -> b.get("meanwhile").equals("new"));
        soon().until(() -> a.get("expires").equals("<404>"));
        // The resumed process compares itself with one of the two.
        processes.awaitEqual(2);
        stopped.signal("CONT");
        assertThat(c.get("expires")).as("its ttl ran on").isEqualTo("<404>");
        soon().until(() -> {
            for (int i = 0; i < KEYS; i += 40) {
                assertThat(c.get("key-" + i)).isIn("old", "new");
                assertThat(c.get("key-" + (i + 2))).isEqualTo("old");
            }
            return c.ready() == 200;
        });
        expectChanged(c);
        processes.awaitEqual(3);
        soon().until(() -> a.stateOf("node-3").equals("alive") && b.stateOf("node-3").equals("alive"));
        soon().until(() -> Stream.of(a.stateOf("node-1"), b.stateOf("node-2"), c.stateOf("node-1"), c.stateOf("node-2"))
                .allMatch("alive"::equals));
        soon().until(() -> a.metric(BEHIND_DOTS) == 0 && a.metric(BEHIND_SECONDS) == 0);
        expectChanged(a);
        stopped.awaitOutput("did not run for");
    }

    private void isReportedToBeBehind(String origin) {
        for (int i = 0; i < 20; i++) {
            a.put("missed-" + i, "value");
        }
        assertThat(a.metric(BEHIND_DOTS)).isEqualTo(20);
        soon().until(() -> a.metric(BEHIND_SECONDS) > 1);
        assertThat(member(origin).path("behind").path("dots").asInt()).isEqualTo(20);
        assertThat(member(origin).path("behind").path("seconds").asDouble()).isGreaterThan(1);
        soon().until(() -> a.metric("grapevine_peer_behind_dots{peer=\"node-2\"}") == 0);
    }

    /** What the first node shows of a member. */
    private JsonNode member(String origin) {
        for (JsonNode member : a.cluster().path("members")) {
            if (member.path("origin").asText().equals(origin)) {
                return member;
            }
        }
        throw new AssertionError("no member " + origin);
    }

    @Test
    void aPausedProcessIsNotReadyWhenItResumes() {
        putAll("old");
        NodeProcess stopped = processes.process(2);
        for (int round = 0; round < 3; round++) {
            stopped.signal("STOP");
            String key = "round-" + round;
            soon().until(() -> a.put(key, "x") == 204 && stoppedFor(1_300));
            stopped.signal("CONT");
            if (c.ready() == 200) {
                assertThat(c.get(key)).as("ready, so it holds everything").isEqualTo("x");
            }
            soon().until(() -> c.ready() == 200);
            assertThat(c.get(key)).isEqualTo("x");
        }
    }

    private static boolean stoppedFor(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return true;
    }

    @Test
    void aKilledProcessRestartsUnderItsNameAndCatchesUp() {
        putAll("old");
        String origin = c.origin();
        c.put("its-own", "kept");
        soon().until(() -> a.get("its-own").equals("kept") && b.get("its-own").equals("kept"));
        processes.process(2).signal("KILL");
        changeHalf();
        soon().until(() -> a.ready() == 200);
        NodeProcess again = processes.start(2);
        again.awaitReady();
        expectChanged(again.client());
        assertThat(again.client().get("its-own")).isEqualTo("kept");
        assertThat(again.client().origin()).isNotEqualTo(origin);
        soon().until(() -> a.stateOf("node-3").equals("alive") && b.stateOf("node-3").equals("alive"));
        processes.awaitEqual(3);
    }

    @Test
    void sigtermLeavesAndExitsWithZero() {
        c.put("last", "words");
        String origin = c.origin();
        processes.process(2).signal("TERM");
        soon().until(() -> a.stateOfRun(origin).equals("left") && b.stateOfRun(origin).equals("left"));
        assertThat(processes.process(2).awaitExit()).isZero();
        assertThat(a.get("last")).isEqualTo("words");
        NodeProcess again = processes.start(2);
        again.awaitReady();
        assertThat(again.client().get("last")).isEqualTo("words");
        soon().until(() -> a.stateOf("node-3").equals("alive"));
    }

    @Test
    void refusesANodeWithTheNameOfALiveMember() {
        int port = Ports.free(1).get(0);
        try (Processes others = new Processes(directory, 1)) {
            NodeProcess twin = others.start(0, config -> {
                config.seeds(List.of(processes.gossipPort(0), processes.gossipPort(1), processes.gossipPort(2)));
                return config.gossipPort(port);
            });
            assertThat(twin.awaitExit()).isEqualTo(1);
            assertThat(twin.output()).contains("node-1");
        }
        soon().until(() -> a.stateOf("node-1").equals("alive") && b.stateOf("node-1").equals("alive"));
        a.put("still", "works");
        soon().until(() -> b.get("still").equals("works"));
    }
}
