package io.grapevine.compare;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.Namespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Option;

/** A comparison with Valkey in network namespaces. */
abstract class ZonedComparison extends Comparison {

    @Option(names = "--valkey", paramLabel = "PROGRAM", defaultValue = ZonedValkey.PROGRAM, description = "The program valkey-server.")
    Path valkeyProgram = Path.of("");

    @Option(names = "--rounds", defaultValue = "3", description = "How often each is measured.")
    int rounds;

    private final List<ZonedServers> started = new ArrayList<>();

    /** How many namespaces the comparison needs. */
    abstract int namespaceCount();

    /** Fills the table, and returns the conditions of the run. */
    abstract String measure(Namespaces namespaces, Path directory, ResultTable table) throws Exception;

    @Override
    final void measure(ObjectNode document, Results results) throws Exception {
        Namespaces.missing().ifPresent(why -> {
            throw refusal(why);
        });
        if (!Files.isExecutable(valkeyProgram)) {
            throw refusal("--valkey is " + valkeyProgram + "; allowed: the path of valkey-server, which conda-forge has");
        }
        requirePositive("--rounds", rounds);
        // The nodes have the options of bin/grapevine, and Jedis would log each failed connection.
        document.remove("jvmOptions");
        ((Logger) LoggerFactory.getLogger("redis.clients")).setLevel(Level.OFF);
        ResultTable table = new ResultTable();
        try (Scratch scratch = Scratch.below(Path.of("target")); Namespaces namespaces = Namespaces.make(namespaceCount(), new Random())) {
            try {
                table.finish(document, measure(namespaces, scratch.path(), table));
            } finally {
                started.forEach(ZonedServers::close);
            }
        }
    }

    /** Starts servers, and waits until they are in sync. They end with the comparison. */
    final void start(ZonedServers... all) throws IOException {
        for (ZonedServers servers : all) {
            started.add(servers);
            servers.start();
        }
        started.forEach(ZonedServers::awaitInSync);
    }
}
