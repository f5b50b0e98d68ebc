package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Processes;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary takes a job, and stands still before it has told anybody. It goes on when its successor has given the job to somebody else, and cannot renew its lease. */
class LateStepIT {

    private static final int NODES = 3;
    private static final String PREFIX = "q:";
    /** Too long for a datagram. What is written next waits until this is acknowledged. */
    private static final String LONG_VALUE = "x".repeat(20_000);
    private static final int SILENCE_MILLIS = 1_000;
    /** The only voter, so that no lease is renewed while it stands still. It is the last that would become the primary of this prefix in a cluster of this name. */
    private static final int VOTER = 1;

    private final List<Integer> ports = Ports.free(NODES);

    @Test
    void aJobIsTakenOnceAlthoughTheNewLeaseHasLapsed(@TempDir Path directory) throws IOException {
        try (Processes nodes = new Processes(directory, NODES)) {
            IntStream.range(0, NODES).forEach(node -> nodes.start(node, given -> config(given, node)));
            nodes.awaitReady(NODES);
            await().atMost(Patience.TIME).until(() -> run(0, "SET q:long " + LONG_VALUE).equals("+OK"));
            assertThat(run(0, "RPUSH q:wait job")).isEqualTo(":1");
            nodes.awaitEqual(NODES);

            int former = nodes.primary(0, PREFIX);
            assertThat(former).isNotEqualTo(VOTER);
            int next = NODES - former - VOTER;
            List<Integer> others = List.of(next, VOTER);
            others.forEach(node -> nodes.process(node).signal("STOP"));
            runUnanswered(nodes, former, "SET q:ahead " + LONG_VALUE, "q:ahead");
            runUnanswered(nodes, former, "LMOVE q:wait q:late LEFT LEFT", "q:late");
            nodes.process(former).signal("STOP");
            others.forEach(node -> nodes.process(node).signal("CONT"));

            await().atMost(Patience.TIME).until(() -> run(next, "LLEN q:wait").equals(":1"));
            assertThat(run(next, "LMOVE q:wait q:taken LEFT LEFT")).isEqualTo("\"job\"");
            assertThat(nodes.primary(next, PREFIX)).isEqualTo(next);
            nodes.process(VOTER).signal("STOP");
            await().atMost(Patience.TIME).until(() -> hasLapsed(next));
            nodes.process(former).signal("CONT");
            await().atMost(Patience.TIME).until(() -> nodes.client(former).digest().equals(nodes.client(next).digest()));
            nodes.process(VOTER).signal("CONT");

            await().atMost(Patience.TIME).until(() -> run(next, "LLEN q:taken").equals(":1"));
            nodes.awaitEqual(NODES);
            assertThat(run(next, "EXISTS q:wait q:late")).isEqualTo(":0");
            assertThat(run(next, "LRANGE q:taken 0 -1")).isEqualTo("[\"job\"]");
        }
    }

    private ConfigText config(ConfigText given, int node) {
        given.cluster("late-step").withRedis().voters("node-" + (VOTER + 1)).redis().put("port", ports.get(node)).putArray("oneWriter").add(PREFIX);
        return given;
    }

    private String run(int node, String command) throws IOException {
        try (RespClient client = new RespClient(ports.get(node))) {
            return client.run(command);
        }
    }

    /** Returns when the command has written the key. Its answer waits for a majority. */
    private void runUnanswered(Processes nodes, int node, String command, String key) throws IOException {
        try (RespClient client = new RespClient(ports.get(node))) {
            client.send(command + "\r\n");
            await().atMost(Patience.TIME).until(() -> nodes.client(node).getEntry(key).statusCode() == 200);
        }
    }

    private boolean hasLapsed(int primary) throws IOException {
        try (RespClient client = new RespClient(ports.get(primary))) {
            client.socket.setSoTimeout(SILENCE_MILLIS);
            return client.run("LLEN q:taken").startsWith("-TRYAGAIN");
        } catch (SocketTimeoutException e) {
            return true;
        }
    }
}
