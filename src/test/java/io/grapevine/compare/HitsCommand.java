package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.strong.sim.StrongHitRates;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures how many reads of a program find their key in a full cache, beside an exact LRU and Caffeine. */
@Command(name = "hits", description = "How many reads find their key in a cache that is full.")
final class HitsCommand extends Comparison {

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "The keys that a program reads, one a line; packed, if the name ends with .gz.")
    private List<Path> files = List.of();

    @Option(names = "--room", split = ",", defaultValue = "1%,10%", description = "How many entries the cache has room for; with %%, of the different keys.")
    private List<String> rooms = List.of();

    @Option(names = "--nodes", split = ",", defaultValue = "1", description = "How many nodes the program asks in turn; several ones are simulated.")
    private List<Integer> nodes = List.of();

    @Option(names = "--strong", description = "Adds a column for strong keys on three simulated nodes.")
    private boolean strong;

    @Option(names = "--minutes", defaultValue = "1", description = "How long the program takes for each file.")
    private int minutes;

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        document.put("minutes", minutes);
        long nanos = Duration.ofMinutes(minutes).toNanos();
        System.out.println("| keys, room |" + " Grapevine |".repeat(nodes.size()) + (strong ? " strong keys |" : "") + " LRU | Caffeine |\n|---|"
                + "---|".repeat(nodes.size() + (strong ? 1 : 0)) + "---|---|");
        for (Path file : files) {
            KeyTrace trace = KeyTrace.of(file);
            for (String room : rooms) {
                int entries = entries(room, trace.keyCount);
                String name = String.format(Locale.ROOT, "%s, %,d", file.getFileName(), entries);
                ObjectNode row = document.putObject(name);
                for (int count : nodes) {
                    row.put("nodes " + count, count == 1 ? HitRates.ofOneNode(trace.reads, entries, nanos) : HitRates.ofCluster(count, trace.reads, entries, nanos));
                }
                if (strong) {
                    row.put("strong", StrongHitRates.of(trace.reads, entries));
                }
                row.put("lru", HitRates.ofLru(trace.reads, entries)).put("caffeine", HitRates.ofCaffeine(trace.reads, entries));
                System.out.print("| " + name + " |");
                row.forEach(rate -> System.out.printf(Locale.ROOT, " %.1f %% |", rate.doubleValue()));
                System.out.println();
            }
        }
    }

    private int entries(String room, int keyCount) {
        try {
            double number = Double.parseDouble(room.replaceFirst("%$", ""));
            return Math.max(1, (int) (room.endsWith("%") ? number * keyCount / 100 : number));
        } catch (NumberFormatException e) {
            throw refusal("--room takes numbers and percentages, not " + room);
        }
    }
}
