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

    @Option(names = "--rounds", defaultValue = "3", description = "How often each is measured. The servers take turns.")
    private int rounds;

    @Option(names = "--limit", defaultValue = "45", description = "Seconds after which adding, or working, fails the run.")
    private int limit;

    @Option(names = "--directory", defaultValue = "target", description = "Where the files go, for a while. Its disk is measured.")
    private Path directory = Path.of("target");

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        requirePositive("--jobs", jobs);
        requirePositive("--rounds", rounds);
        List<String> program = Programs.node("bullmq-bench.js");
        ResultTable table = new ResultTable();
        try (Scratch scratch = Scratch.below(directory);
                StrongCluster nodes = StrongCluster.withDisks(scratch.path(), Map.of());
                RedisContender redis = RedisContender.syncingTo(scratch.path(), Ports.free(1).get(0))) {
            run(program, followerPort(nodes), "warm-up", warmUpJobs);
            for (int round = 0; round < rounds; round++) {
                JsonNode ofRedis = run(program, redis.port(), "redis" + round, jobs);
                add(table, "one `redis-server` with `appendfsync always`", ofRedis, ofRedis);
                add(table, "three nodes, at the leader", run(program, nodes.redisPort(nodes.leader()), "leader" + round, jobs), ofRedis);
                add(table, "three nodes, through a follower", run(program, followerPort(nodes), "follower" + round, jobs), ofRedis);
            }
        }
        table.finish(document, String.format(Locale.ROOT, "JDK %d. A round has %,d jobs, after %,d for the nodes' warm-up.", Runtime.version().feature(), jobs, warmUpJobs));
    }

    private static int followerPort(StrongCluster nodes) {
        return nodes.redisPort((nodes.leader() + 1) % StrongCluster.NODES);
    }

    private JsonNode run(List<String> program, int port, String queue, int count) throws IOException {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(Integer.toString(port), StrongCluster.PREFIX + "bull", queue, Integer.toString(count), Integer.toString(limit)));
        try (Output output = new Output(command)) {
            JsonNode result = JSON.readTree(output.line());
            if (result.get("completed").asInt() < count || result.get("errors").asInt() > 0) {
                throw new IllegalStateException("the queue " + queue + " had errors, or did not finish " + count + " jobs within --limit: " + result);
            }
            return result;
        }
    }

    private static void add(ResultTable table, String row, JsonNode result, JsonNode ofRedis) {
        table.add(row, "adding, s", result.get("addSeconds").asDouble());
        table.add(row, "working off, s", result.get("workSeconds").asDouble());
        table.add(row, "both, divided by Redis", seconds(result) / seconds(ofRedis));
    }

    private static double seconds(JsonNode result) {
        return result.get("addSeconds").asDouble() + result.get("workSeconds").asDouble();
    }
}
