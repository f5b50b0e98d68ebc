package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.compare.HttpCopies.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Overwrites values of 20 KB. With more keys, the values live longer and cost the garbage collector more. */
@Command(name = "large-puts", description = "PUTs of 20 KB on three nodes, beside another build.")
final class LargePutsCommand extends Comparison {

    private static final int VALUE_BYTES = 20_000;
    /** About what fits into the cache of these nodes. */
    private static final int MAX_KEYS = 10_000;

    @Option(names = "--jar", required = true, description = "The other build.")
    private Path jar = Path.of("");

    @Option(names = "--keys", split = ",", defaultValue = "500,5000,10000", description = "How many keys, ascending.")
    private List<Integer> keyCounts = new ArrayList<>();

    @Option(names = "--rounds", defaultValue = "3", description = "How often each is measured. The sides take turns.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "3", description = "How long, each time.")
    private double seconds;

    @Option(names = "--warm-up", defaultValue = "30", description = "Seconds of load on each side at the start.")
    private double warmUpSeconds;

    private final ResultTable table = new ResultTable();

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        requirePositive("--warm-up", warmUpSeconds);
        if (keyCounts.stream().anyMatch(count -> count < CheckedLoad.CONNECTIONS || count > MAX_KEYS)) {
            throw refusal("--keys is " + keyCounts + "; allowed: " + CheckedLoad.CONNECTIONS + " to " + MAX_KEYS);
        }
        if (!Files.isRegularFile(jar)) {
            throw refusal("--jar is " + jar + "; allowed: the path of a jar of Grapevine");
        }
        try (Scratch scratch = Scratch.below(Path.of("target"));
                HttpCopies ours = new GrapevineCopies(
                        "this build", GrapevineCopies.THIS_BUILD, Host.onLoopback(), scratch.path());
                HttpCopies other = new GrapevineCopies("the other build", jar, Host.onLoopback(), scratch.path())) {
            for (HttpCopies side : List.of(ours, other)) {
                side.start();
                CheckedLoad.closedLoop(
                        side.target(), fill(side, keyCounts.get(0)).mix(100), warmUpSeconds);
            }
            for (int count : keyCounts) {
                compare(ResultTable.number(count) + " keys", fill(ours, count), fill(other, count));
            }
        }
        document.put("jvmOptions", HttpCopies.JVM_OPTIONS);
        table.finish(document, "JDK " + Runtime.version().feature() + ". A round lasts " + seconds + " s.");
    }

    private static WebSessions fill(HttpCopies side, int count) throws IOException {
        return new WebSessions(side, "page-", count, VALUE_BYTES);
    }

    private void compare(String row, WebSessions ours, WebSessions other) throws IOException {
        for (int round = 0; round < rounds; round++) {
            double percent = 100 * takeTurn(row, ours) / takeTurn(row, other);
            table.add(row + ": % of the other build", ours.copies().name(), percent);
        }
        ours.awaitReplicated();
        other.awaitReplicated();
    }

    private double takeTurn(String row, WebSessions pages) throws IOException {
        HttpCopies side = pages.copies();
        long cpuNanos = side.cpuNanos();
        CheckedLoad.Result result = CheckedLoad.closedLoop(side.target(), pages.mix(100), seconds);
        pages.awaitLastWrite();
        table.add(row + ": requests/s", side.name(), result.perSecond());
        table.add(
                row + ": CPU µs per request", side.name(), (side.cpuNanos() - cpuNanos) / 1e3 / result.requestCount());
        return result.perSecond();
    }
}
