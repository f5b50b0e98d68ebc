package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.SetParams;

/** Measures what a disk costs a node that is full of sessions, and what a crash loses. Needs Linux. */
@Command(name = "disk", description = "Disk writes, loss and start time of a node, beside Redis with everysec.")
final class DiskCommand extends Comparison {

    private static final String REDIS = "Redis, `appendfsync everysec`";
    private static final int MIN_SESSIONS = 30_000;
    private static final int MAX_SESSIONS = 2_000_000;
    /** Completed by 12 digits, as redis-benchmark writes them. */
    private static final String PREFIX = "session:0000";

    private static final int CHANGE_BYTES = key(0).length() + Sessions.VALUE.length();
    private static final long TTL_SECONDS = TimeUnit.DAYS.toSeconds(1);
    private static final int BUSY_RATE = 1_000;
    private static final int BATCH = 1_000;
    /** For each byte that a node appends, it later writes at most two in a snapshot. */
    private static final int WITH_SNAPSHOTS = 3;

    @Option(names = "--jar", paramLabel = "JAR", description = "The build of Grapevine that is measured.")
    private Path jar = GrapevineCopies.THIS_BUILD;

    @Option(names = "--sessions", defaultValue = "1500000", description = "How many sessions a server holds.")
    private int sessions;

    @Option(names = "--rounds", defaultValue = "3", description = "How often each time is measured.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "70", description = "For how long one change a second is measured.")
    private int seconds;

    @Option(names = "--requests", defaultValue = "2000000", description = "The writes that measure a throughput.")
    private int requests;

    @Option(names = "--directory", defaultValue = "target", description = "Where the files go. Its disk is measured.")
    private Path directory = Path.of("target");

    private final ResultTable table = new ResultTable();
    private final Random random = new Random(1);

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        checkOptions();
        // The bytes take most of the time, and hardly vary.
        long ownCycleWrites = countBytes(GrapevineCopies.NAME, jar);
        long redisCycleWrites = countBytes(REDIS, null);
        for (int round = 0; round < rounds; round++) {
            measureTimes(GrapevineCopies.NAME, jar, ownCycleWrites);
            measureTimes(REDIS, null, redisCycleWrites);
        }
        String version = Shell.run("redis-server", "--version").replaceFirst("(?s).* v=(\\S+).*", "$1");
        table.finish(
                document,
                String.format(
                        Locale.ROOT,
                        "One server with %,d sessions of %d bytes, on %s. Redis %s. Bytes are counted once.",
                        sessions,
                        CHANGE_BYTES,
                        Files.getFileStore(directory).type(),
                        version));
    }

    /** Returns how many writes cause a rewrite. */
    private long countBytes(String column, @Nullable Path build) throws IOException {
        try (Scratch scratch = Scratch.below(directory);
                DiskServer server = new DiskServer(build, scratch.path(), true)) {
            server.start();
            fill(server);
            table.add("GB written in a day, at one change a second", column, dailyGigabytes(server, build != null));

            server.rewrite();
            long count = server.rewriteCount();
            long bytes = server.writtenBytes();
            long writes = writeAtRate(server, BUSY_RATE, done -> done % 100 != 0 || server.rewriteCount() == count);
            double ratio = (server.writtenBytes() - bytes) / (double) (writes * CHANGE_BYTES);
            table.add("bytes written ÷ bytes changed, at 1,000 writes a second", column, ratio);
            return writes;
        }
    }

    private void measureTimes(String column, @Nullable Path build, long cycleWrites) throws IOException {
        try (Scratch scratch = Scratch.below(directory);
                DiskServer server = new DiskServer(build, scratch.path(), true)) {
            server.start();
            fill(server);
            table.add("seconds of changes that `kill -9` loses", column, lostSeconds(server));
            measureStarts(column, server, cycleWrites);
            table.add("writes a second with a disk ÷ without", column, throughputRatio(server, build, scratch));
        }
    }

    private double dailyGigabytes(DiskServer server, boolean isGrapevine) throws IOException {
        server.rewrite();
        long count = server.rewriteCount();
        long bytes = server.writtenBytes();
        writeAtRate(server, 1, done -> done < seconds);
        double perSecond = (server.writtenBytes() - bytes) / (double) seconds;
        boolean lacksSnapshots = isGrapevine && server.rewriteCount() == count;
        return perSecond * TimeUnit.DAYS.toSeconds(1) * (lacksSnapshots ? WITH_SNAPSHOTS : 1) / 1e9;
    }

    /** Writes the time again and again, and compares the last one that was acknowledged with the one that is left. */
    private double lostSeconds(DiskServer server) {
        long nanos = System.nanoTime();
        long endNanos = nanos + TimeUnit.MILLISECONDS.toNanos(5_000 + random.nextInt(1_000));
        try (Jedis redis = server.connect()) {
            redis.set("time", Long.toString(nanos));
            server.rewrite();
            while (nanos - endNanos < 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
                nanos = System.nanoTime();
                redis.set("time", Long.toString(nanos));
            }
        }
        server.close();
        server.start();
        try (Jedis redis = server.connect()) {
            return (nanos - Long.parseLong(redis.get("time"))) / 1e9;
        }
    }

    /** @param cycleWrites how many writes have caused a rewrite */
    private void measureStarts(String column, DiskServer server, long cycleWrites) {
        server.rewrite();
        server.close();
        double fromSnapshot = server.start();
        server.rewrite();
        long count = server.rewriteCount();
        write(server, cycleWrites * 9 / 10, false);
        writeAtRate(server, 1, done -> done < 3);
        if (server.rewriteCount() != count) {
            System.err.println(column + " has rewritten its files, so the next start has fewer changes to read");
        }
        server.close();
        double fromChanges = server.start();
        table.add("seconds for a start from one snapshot", column, fromSnapshot);
        table.add("a start from the most changes ÷ from one snapshot", column, fromChanges / fromSnapshot);
    }

    /** The server with the disk ends first, so that its last snapshot does not slow the other one. */
    private double throughputRatio(DiskServer server, @Nullable Path build, Scratch scratch) throws IOException {
        double withDisk = throughput(server);
        server.close();
        try (DiskServer inMemory = new DiskServer(build, scratch.path(), false)) {
            inMemory.start();
            fill(inMemory);
            return withDisk / throughput(inMemory);
        }
    }

    private double throughput(DiskServer server) {
        List<String> set = List.of("SET", PREFIX + "__rand_int__", Sessions.VALUE, "EX", Long.toString(TTL_SECONDS));
        new Benchmark(server.port, 50, 1, requests / 2, sessions, set).run();
        return new Benchmark(server.port, 50, 1, requests, sessions, set)
                .measure()
                .perSecond();
    }

    private void fill(DiskServer server) {
        write(server, sessions, true);
    }

    private void write(DiskServer server, long count, boolean isInOrder) {
        try (Jedis redis = server.connect();
                Pipeline pipeline = redis.pipelined()) {
            for (int i = 0; i < count; i++) {
                pipeline.set(key(isInOrder ? i : random.nextInt(sessions)), Sessions.VALUE, ttl());
                if (i % BATCH == 0) {
                    pipeline.sync();
                }
            }
        }
    }

    /** Overwrites random sessions while the condition holds for the number of writes, and returns that number. */
    private long writeAtRate(DiskServer server, int perSecond, LongPredicate goesOn) {
        long begunNanos = System.nanoTime();
        long done = 0;
        try (Jedis redis = server.connect()) {
            while (goesOn.test(done)) {
                redis.set(key(random.nextInt(sessions)), Sessions.VALUE, ttl());
                LockSupport.parkNanos(begunNanos + TimeUnit.SECONDS.toNanos(++done) / perSecond - System.nanoTime());
            }
        }
        return done;
    }

    private static String key(int number) {
        return String.format(Locale.ROOT, "%s%012d", PREFIX, number);
    }

    private static SetParams ttl() {
        return SetParams.setParams().ex(TTL_SECONDS);
    }

    private void checkOptions() {
        if (sessions < MIN_SESSIONS || sessions > MAX_SESSIONS) {
            throw refusal("--sessions is " + sessions + "; allowed: " + MIN_SESSIONS + " to " + MAX_SESSIONS);
        }
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        requireAtLeast("--requests", requests, BATCH);
        if (!Files.isRegularFile(jar)) {
            throw refusal("--jar is " + jar + "; allowed: the path of a jar of Grapevine");
        }
        if (!isOnPath("redis-server") || !isOnPath("redis-benchmark")) {
            throw refusal("redis-server and redis-benchmark are not on the PATH; install the package redis-server");
        }
    }
}
