package io.grapevine.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.redis.clients.Programs;
import io.grapevine.testkit.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Times a job queue whose writes are on disk before they are answered. {@code src/test/clients/node/bullmq-bench.js} adds the jobs in bulks of 500, and then
 * works them off with one worker that takes 50 at a time and does nothing with them.
 */
@Command(name = "bullmq", description = "BullMQ adds and works off jobs on three nodes with disks, beside redis-server with appendfsync always. Needs node and npm.")
final class BullMqCommand extends Comparison {

    private static final JsonMapper JSON = new JsonMapper();

    @Option(names = "--jobs", defaultValue = "30000", description = "How many jobs are added, and then worked off.")
    private int jobs;

    @Option(names = "--warm-up-jobs", defaultValue = "10000", description = "How many jobs pass through the nodes before measuring.")
    private int warmUpJobs;

    @Option(names = "--limit", defaultValue = "45", description = "Seconds after which adding, or working, is cut short.")
    private int limit;

    @Option(names = "--directory", defaultValue = "target", description = "Where the files go, for a while. Its disk is measured.")
    private Path directory = Path.of("target");

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        List<String> program = Programs.node("bullmq-bench.js");
        document.put("jobs", jobs).put("warmUpJobs", warmUpJobs);
        try (Scratch scratch = Scratch.below(directory);
                StrongCluster nodes = StrongCluster.withDisks(scratch.path(), Map.of());
                RedisContender redis = RedisContender.syncingTo(scratch.path(), Ports.free(1).get(0))) {
            run(program, followerPort(nodes), "warm-up", warmUpJobs);
            System.out.println("| | adding, s | working off, s | both, divided by Redis | errors |\n|---|---|---|---|---|");
            JsonNode ofRedis = run(program, redis.port(), "redis", jobs);
            print(document, "one `redis-server`, `appendfsync always`", ofRedis, ofRedis);
            print(document, "three nodes, at the leader", run(program, nodes.redisPort(nodes.leader()), "leader", jobs), ofRedis);
            print(document, "three nodes, through a follower", run(program, followerPort(nodes), "follower", jobs), ofRedis);
        }
    }

    private static int followerPort(StrongCluster nodes) {
        return nodes.redisPort((nodes.leader() + 1) % StrongCluster.NODES);
    }

    private JsonNode run(List<String> program, int port, String queue, int count) throws IOException {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(Integer.toString(port), StrongCluster.PREFIX + "bull", queue, Integer.toString(count), Integer.toString(limit)));
        try (Output output = new Output(command)) {
            return JSON.readTree(output.line());
        }
    }

    private void print(ObjectNode document, String name, JsonNode result, JsonNode ofRedis) {
        document.set(name, result);
        boolean isComplete = result.get("completed").asInt() >= jobs && ofRedis.get("completed").asInt() >= jobs;
        System.out.printf(Locale.ROOT, "| %s | %s | %s | %s | %d |%n", name, phase(result, "addSeconds", "added"), phase(result, "workSeconds", "completed"),
                isComplete ? String.format(Locale.ROOT, "%.1f", seconds(result) / seconds(ofRedis)) : "cut short", result.get("errors").asInt());
    }

    private String phase(JsonNode result, String seconds, String count) {
        int done = result.get(count).asInt();
        return String.format(Locale.ROOT, "%.1f", result.get(seconds).asDouble()) + (done < jobs ? " for only " + done + " jobs" : "");
    }

    private static double seconds(JsonNode result) {
        return result.get("addSeconds").asDouble() + result.get("workSeconds").asDouble();
    }
}
