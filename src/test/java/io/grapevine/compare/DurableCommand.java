package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.redis.RespClient;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Shell;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures writes that are on disk before they are answered. All servers use the same disk, and get the same keys and values from the same load generator. Each
 * client has a connection of its own to the leader, and one write in flight. etcd gets its writes over gRPC.
 */
@Command(name = "durable", description = "Writes to strong keys with the log on disk, beside redis-server with appendfsync always and three members of etcd.")
final class DurableCommand extends Comparison {

    private static final List<Integer> CLIENT_COUNTS = List.of(1, 64);
    private static final int BARE_SYNC_COUNT = 200;

    @Option(names = "--rounds", defaultValue = "3", description = "How often each is measured.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "3", description = "How long, each time.")
    private double seconds;

    @Option(names = "--warm-up", defaultValue = "120",
            description = "Seconds of load before measuring. Three JVMs on two cores compile for long; the other servers get a tenth of it.")
    private double warmUp;

    @Option(names = "--directory", defaultValue = "target", description = "Where the files go, for a while. Its disk is measured.")
    private Path directory = Path.of("target");

    @Option(names = "--etcd", paramLabel = "FILE", description = "The program etcd. By default, the one on the PATH.")
    private @Nullable Path etcdProgram;

    private interface Load {
        ClosedLoop.Result run(int clients, double seconds);
    }

    private record Cell(int clients, Series perSecond, Series p50Millis, Series p99Millis) {}

    private record Row(String name, Load load, List<Cell> cells) {

        Row(String name, Load load) {
            this(name, load, CLIENT_COUNTS.stream().map(clients -> new Cell(clients, new Series(), new Series(), new Series())).toList());
        }

        void warmUp(double seconds) {
            cells.forEach(cell -> load.run(cell.clients, seconds / cells.size()));
        }

        void measure(double seconds) {
            for (Cell cell : cells) {
                ClosedLoop.Result result = load.run(cell.clients, seconds);
                cell.perSecond.add(result.perSecond());
                cell.p50Millis.add(result.p50Millis());
                cell.p99Millis.add(result.p99Millis());
            }
        }

        void print(ObjectNode document) {
            System.out.print("| " + name + " |");
            ObjectNode row = document.putObject(name);
            for (Cell cell : cells) {
                System.out.printf(Locale.ROOT, " %,.0f | %.2f / %.2f |", cell.perSecond.median(), cell.p50Millis.median(), cell.p99Millis.median());
                Results.put(row, "perSecond" + cell.clients, cell.perSecond);
                Results.put(row, "p50Millis" + cell.clients, cell.p50Millis);
                Results.put(row, "p99Millis" + cell.clients, cell.p99Millis);
            }
            System.out.println();
        }
    }

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        String program = etcdProgram();
        document.put("rounds", rounds).put("seconds", seconds).put("warmUpSeconds", warmUp).put("valueBytes", Entries.VALUE_BYTES);
        try (Scratch scratch = Scratch.below(directory);
                ClosedLoop load = new ClosedLoop();
                StrongCluster nodes = StrongCluster.withDisks(scratch.path(), Map.of());
                RedisContender redis = RedisContender.syncingTo(scratch.path(), Ports.free(1).get(0));
                EtcdServers etcd = new EtcdServers(StrongCluster.NODES, program, scratch.path())) {
            document.put("fileSystem", Files.getFileStore(scratch.path()).type()).put("etcd", etcd.version())
                    .put("redis", Shell.run("redis-server", "--version").strip());
            List<Row> rows = List.of(
                    new Row("strong keys, three nodes", (clients, time) -> load.runRedis(nodes.redisPort(nodes.leader()), DurableCommand::sets, clients, time)),
                    new Row("etcd, three members", (clients, time) -> load.run(List.of(etcd.leaderPort()), HttpVersion.HTTP_2, EtcdSteps::put, clients, time, 1)),
                    new Row("one `redis-server`, `appendfsync always`", (clients, time) -> load.runRedis(redis.port(), DurableCommand::sets, clients, time)));
            rows.get(0).warmUp(warmUp);
            rows.stream().skip(1).forEach(row -> row.warmUp(warmUp / 10));
            Series syncMillis = new Series();
            for (int round = 0; round < rounds; round++) {
                syncMillis.add(bareSyncMillis(scratch.path().resolve("bare-" + round)));
                rows.forEach(row -> row.measure(seconds));
            }
            System.out.println("| | 1 client: writes a second | p50 / p99, ms | 64 clients: writes a second | p50 / p99, ms |\n|---|---|---|---|---|");
            rows.forEach(row -> row.print(document));
            System.out.println("A bare append and fdatasync take " + syncMillis.text(2) + " ms on this disk.");
            Results.put(document, "bareSyncMillis", syncMillis);
        }
    }

    private String etcdProgram() {
        if (etcdProgram == null ? !EtcdServers.areInstalled() : !Files.isExecutable(etcdProgram)) {
            throw refusal(etcdProgram == null ? "etcd is not on the PATH; install Debian's package etcd-server, or name the program with --etcd"
                    : "--etcd is " + etcdProgram + "; allowed: an executable file");
        }
        return etcdProgram == null ? "etcd" : etcdProgram.toAbsolutePath().toString();
    }

    /** The same writes as {@link EtcdSteps#put}. */
    private static Supplier<Buffer> sets(int client) {
        String value = "v".repeat(Entries.VALUE_BYTES);
        List<String> commands = IntStream.range(0, GrapevineSteps.KEYS)
                .mapToObj(key -> RespClient.command(List.of("SET", StrongCluster.PREFIX + client + "-" + key, value))).toList();
        int[] number = {0};
        return () -> Buffer.buffer(commands.get(number[0]++ % commands.size()));
    }

    /** The median time to append one value to a file and sync it. */
    private static double bareSyncMillis(Path path) throws IOException {
        Series millis = new Series();
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND)) {
            for (int i = 0; i < BARE_SYNC_COUNT; i++) {
                long beganNanos = System.nanoTime();
                file.write(ByteBuffer.allocate(Entries.VALUE_BYTES));
                file.force(false);
                millis.add((System.nanoTime() - beganNanos) / 1e6);
            }
        }
        return millis.median();
    }
}
