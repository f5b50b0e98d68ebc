package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the Redis port with redis-benchmark, by turns with redis-server. */
@Command(name = "redis", description = "Commands per CPU second of the Redis port and of redis-server, by turns, with a million random keys or one large one.")
final class RedisCommand extends Comparison {

    private static final long TRIAL_REQUESTS = 50_000;
    private static final long TRIAL_READS_OF_MANY = 2_000;

    @Option(names = "--rounds", defaultValue = "5", description = "How often each is measured.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "2", description = "About how long, each time.")
    private int seconds;

    @Option(names = "--warm-up", defaultValue = "8", description = "Seconds of load before measuring, for each command and server.")
    private int warmUp;

    @Option(names = "--loads", split = ",", defaultValue = "GET,SET,MIX,INCR,HSET,LPUSH,SADD,HSET_LARGE,ZADD,ZRANGE,ZRANGEBYSCORE,HGETALL,SINTER", description = "${COMPLETION-CANDIDATES}")
    private List<RedisLoad> loads = List.of();

    @Option(names = "--depths", split = ",", defaultValue = "1,16", description = "How many commands a client sends at once.")
    private List<Integer> depths = List.of();

    @Option(names = "--release", paramLabel = "JAR",
            description = "Compare with this build of Grapevine instead of redis-server: shows what a change costs or gains.")
    private @Nullable Path release;

    private record Server(String name, int port, long pid) {

        /** Runs the load; returns how many commands a second it reached. */
        double run(RedisLoad load, int depth, long requests) {
            long began = System.nanoTime();
            CompletableFuture<?>[] programs = load.programs(port, depth, requests).stream().map(CompletableFuture::runAsync).toArray(CompletableFuture[]::new);
            CompletableFuture.allOf(programs).join();
            return requests * 1e9 / (System.nanoTime() - began);
        }

        void fill(RedisLoad load) {
            Shell.run("redis-cli", "-p", Integer.toString(port), "flushall");
            Pipeline.sendToRedis(port, load.count(), load::fill);
        }
    }

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        document.put("rounds", rounds).put("seconds", seconds).put("warmUpSeconds", warmUp).put("keys", HttpLoad.KEYS);
        Servers servers = new Servers(Files.createTempDirectory("grapevine-compare"));
        List<Integer> ports = Ports.free(2);
        try (JavaContender node = servers.servingRedis(ports.get(0)); Contender other = other(servers, ports.get(1))) {
            List<Server> both = List.of(new Server(other.name(), ports.get(1), other.pid()), new Server("Grapevine", ports.get(0), node.pid()));
            System.out.printf("| command | CPU time, µs: Grapevine / %s | commands/s: the same | Grapevine's commands per CPU second, %1$s = 1 |%n", other.name());
            System.out.println("|---|---|---|---|");
            RedisLoad before = null;
            for (RedisLoad load : loads) {
                if (before == null || !load.sharesEntriesWith(before)) {
                    both.forEach(server -> server.fill(load));
                }
                before = load;
                for (int depth : load.readsMany() ? List.of(1) : depths) {
                    compare(document, both, load, depth);
                }
            }
        }
    }

    private Contender other(Servers servers, int port) {
        return release == null ? new RedisContender(port) : servers.servingRedis(List.of(port), release, "release");
    }

    private void compare(ObjectNode document, List<Server> both, RedisLoad load, int depth) {
        List<Series> cpuMicros = List.of(new Series(), new Series());
        List<Series> perSecond = List.of(new Series(), new Series());
        double[] rates = new double[both.size()];
        for (int i = 0; i < both.size(); i++) {
            rates[i] = both.get(i).run(load, depth, load.readsMany() ? TRIAL_READS_OF_MANY : TRIAL_REQUESTS * depth);
            rates[i] = both.get(i).run(load, depth, (long) (rates[i] * warmUp));
        }
        for (int round = 0; round < rounds; round++) {
            for (int i = 0; i < both.size(); i++) {
                long requests = (long) (rates[i] * seconds);
                long before = ProcessTimes.cpuNanos(both.get(i).pid);
                perSecond.get(i).add(both.get(i).run(load, depth, requests));
                cpuMicros.get(i).add((ProcessTimes.cpuNanos(both.get(i).pid) - before) / 1e3 / requests);
            }
        }
        String title = load.label() + (depth == 1 ? "" : ", " + depth + " pipelined");
        Series ratio = cpuMicros.get(0).over(cpuMicros.get(1));
        System.out.printf(Locale.ROOT, "| %s | %.2f / %.2f | %,.0f / %,.0f | %s |%n", title, cpuMicros.get(1).median(), cpuMicros.get(0).median(),
                perSecond.get(1).median(), perSecond.get(0).median(), ratio.text(2));
        ObjectNode row = document.putObject(title);
        Results.put(row, "cpuMicros", cpuMicros.get(1));
        Results.put(row, "cpuMicrosOfOther", cpuMicros.get(0));
        Results.put(row, "perSecond", perSecond.get(1));
        Results.put(row, "perSecondOfOther", perSecond.get(0));
        Results.put(row, "commandsPerCpuSecondOverOther", ratio);
    }
}
