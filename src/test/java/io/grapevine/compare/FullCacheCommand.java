package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.config.MemoryPlan;
import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.function.ObjDoubleConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what expiry, repair and eviction cost in pods that are full of sessions. */
@Command(name = "full-cache", description = "Three pods full of sessions that expire, beside Redis with two replicas.")
final class FullCacheCommand extends Comparison {

    private static final int MIN_SESSIONS = 30_000;
    private static final int DEFAULT_SESSIONS = 1_500_000;
    private static final int DEFAULT_MEBIBYTES = 1_024;
    private static final int ROLLING_SESSIONS = 7_500_000;
    private static final int ROLLING_MEBIBYTES = 4_096;
    /** The clients begin sessions before the first ones expire. The cache needs room for so many seconds of calls. */
    private static final int SPARE_SECONDS = 60;

    enum Side {
        GRAPEVINE,
        REDIS
    }

    @Option(names = "--jar", paramLabel = "JAR", description = "The build of Grapevine that is measured.")
    private Path jar = GrapevineCopies.THIS_BUILD;

    @Option(names = "--redis", paramLabel = "PROGRAM", description = "The Redis server, version 7 or later.")
    private String redis = "redis-server";

    @Option(names = "--sides", split = ",", defaultValue = "GRAPEVINE,REDIS", description = "The products.")
    private Set<Side> sides = EnumSet.noneOf(Side.class);

    @Option(names = "--rows", split = ",", description = "Only these of ${COMPLETION-CANDIDATES}.")
    private Set<FullCacheRow> rows = EnumSet.allOf(FullCacheRow.class);

    @Option(names = "--rolling", description = "Measures a rolling restart of Grapevine instead of the rows.")
    private boolean isRolling;

    @Option(names = "--sessions", description = "How many; 1,500,000 by default, and 7,500,000 with --rolling.")
    private @Nullable Integer givenSessions;

    @Option(names = "--memory", description = "The MiB of a pod; 1,024 by default, and 4,096 with --rolling.")
    private @Nullable Integer givenMebibytes;

    @Option(
            names = "--start-seconds",
            description = "The time for a start, before any session expires; by default 10, and 12 for each million.")
    private @Nullable Integer givenStartSeconds;

    @Option(names = "--rate", defaultValue = "500", description = "The calls a second of the clients that log in.")
    private int rate;

    @Option(names = "--rounds", defaultValue = "3", description = "How often each cell is measured.")
    private int rounds;

    @Option(names = "--redis-once", description = "Measures Redis only in the first round.")
    private boolean isRedisOnce;

    @Option(names = "--seconds", defaultValue = "6", description = "For how long a throughput is measured.")
    private double seconds;

    @Option(names = "--warm-up", defaultValue = "30", description = "Seconds of load for the JIT compilers.")
    private double warmUpSeconds;

    private final ResultTable table = new ResultTable();

    @Override
    String resultName() {
        return isRolling ? "full-cache-rolling" : super.resultName();
    }

    @Override
    void measure(ObjectNode document, Results results) throws IOException, InterruptedException {
        checkOptions();
        document.put("jvmOptions", "@k8s/java.options -Xmx" + (MemoryPlan.heapBytes(memoryBytes()) >> 20) + "m");
        if (!isRolling) {
            for (FullCacheRow row : EnumSet.copyOf(rows)) {
                Series goal = new Series();
                goal.add(row.goal);
                table.add(row.label, "goal", goal);
            }
        }
        try (Namespaces namespaces = Namespaces.make(SessionServers.COUNT, new Random())) {
            for (int round = 0; round < rounds; round++) {
                if (isRolling) {
                    measureRollingRestart(namespaces);
                } else {
                    measureRows(namespaces, round == 0 || !isRedisOnce);
                }
            }
        }
        table.finish(
                document,
                String.format(
                        Locale.ROOT,
                        "%,d sessions, and clients that make %,d calls a second. `%s` on JDK %d, in pods of %,d MiB.%s",
                        sessionCount(),
                        rate,
                        jar.getFileName(),
                        Runtime.version().feature(),
                        memoryBytes() >> 20,
                        hasRedis() ? " Redis " + redisVersion() + (isRedisOnce ? ", in one round." : ".") : ""));
    }

    private void measureRows(Namespaces namespaces, boolean isRedisDue) throws IOException, InterruptedException {
        if (sides.contains(Side.GRAPEVINE)) {
            new FullCacheRound(
                            isTight -> pods(namespaces, isTight ? tightCacheBytes() : cacheBytes()),
                            plan(warmUpSeconds),
                            column(GrapevineCopies.NAME))
                    .run();
        }
        if (hasRedis() && isRedisDue) {
            // Only the load generator has a JIT compiler.
            FullCacheRound.Plan plan = plan(Math.min(warmUpSeconds, seconds));
            new FullCacheRound(isTight -> new SessionRedis(namespaces, redis), plan, column("Redis")).run();
        }
    }

    private void measureRollingRestart(Namespaces namespaces) throws IOException, InterruptedException {
        Sessions sessions = Sessions.steady(sessionCount(), startTime());
        try (SessionPods pods = pods(namespaces, cacheBytes())) {
            FullCacheRound.start(pods, sessions);
            new RollingRestart(pods, column(GrapevineCopies.NAME)).run(sessions, rate);
        }
    }

    private SessionPods pods(Namespaces namespaces, long cacheBytes) throws IOException {
        return new SessionPods(namespaces, new SessionPods.Settings(jar, memoryBytes(), cacheBytes, !isRolling));
    }

    private FullCacheRound.Plan plan(double warmUp) {
        return new FullCacheRound.Plan(rows, sessionCount(), startTime(), rate, warmUp, seconds);
    }

    private ObjDoubleConsumer<String> column(String name) {
        return (row, value) -> table.add(row, name, value);
    }

    private boolean hasRedis() {
        return sides.contains(Side.REDIS) && !isRolling;
    }

    private String redisVersion() {
        return Shell.run(redis, "--version").replaceFirst("(?s).* v=(\\S+).*", "$1");
    }

    private int sessionCount() {
        return givenSessions != null ? givenSessions : isRolling ? ROLLING_SESSIONS : DEFAULT_SESSIONS;
    }

    private long memoryBytes() {
        return (long) (givenMebibytes != null ? givenMebibytes : isRolling ? ROLLING_MEBIBYTES : DEFAULT_MEBIBYTES)
                << 20;
    }

    private Duration startTime() {
        return Duration.ofSeconds(
                givenStartSeconds != null ? givenStartSeconds : 10 + 12L * sessionCount() / 1_000_000);
    }

    private long cacheBytes() {
        return SessionPods.defaultCacheBytes(memoryBytes());
    }

    /** Few sessions get a smaller cache, which would otherwise take minutes to fill. */
    private long tightCacheBytes() {
        return Math.min(cacheBytes(), Math.max(neededBytes(), cacheBytes() * sessionCount() / DEFAULT_SESSIONS));
    }

    private long neededBytes() {
        return (sessionCount() * 11L / 10 + (long) rate * SPARE_SECONDS) * SessionPods.SESSION_BYTES;
    }

    private void checkOptions() {
        requireAtLeast("--sessions", sessionCount(), MIN_SESSIONS);
        requireAtLeast("--memory", (int) (memoryBytes() >> 20), DEFAULT_MEBIBYTES);
        requirePositive("--start-seconds", (double) startTime().toSeconds());
        requirePositive("--rate", rate);
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        requirePositive("--warm-up", warmUpSeconds);
        if (neededBytes() > cacheBytes()) {
            throw refusal("--sessions is " + sessionCount() + ", which needs a cache of " + (neededBytes() >> 20)
                    + " MiB; allowed: what fits into " + (cacheBytes() >> 20) + " MiB, or more --memory");
        }
        if (!Files.isRegularFile(jar)) {
            throw refusal("--jar is " + jar + "; allowed: the path of a jar of Grapevine");
        }
        if (hasRedis() && !isOnPath(redis) && !Files.isExecutable(Path.of(redis))) {
            throw refusal("--redis is " + redis + "; allowed: the name or the path of a Redis server");
        }
        Namespaces.missing().ifPresent(why -> {
            throw refusal(why);
        });
    }
}
