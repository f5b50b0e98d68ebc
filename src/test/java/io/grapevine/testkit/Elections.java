package io.grapevine.testkit;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The elections of a cluster, from the {@code strong-leader} events in the logs of its nodes. A leader logs that event when it has committed its first record.
 * So an election ends only with a leader that works, and all terms since the previous such leader count for it.
 */
public final class Elections {

    private static final Pattern EVENT = Pattern.compile("(?m)^(\\S+) INFO +\\[([^]]+)].* in term (\\d+) of generation (\\d+) event=strong-leader");

    /** @param termCount 1 if the first candidate has won */
    public record Election(Instant time, String leader, int term, int termCount) {

        @Override
        public String toString() {
            return leader + " won term " + term + " at " + time + " and needed " + terms(termCount);
        }
    }

    private record Leader(Instant time, String name, long generation, int term) {}

    private final List<Leader> leaders = new ArrayList<>();

    /** @param clockAhead how far the wall clock of the node was ahead */
    public void read(String log, Duration clockAhead) {
        EVENT.matcher(log).results().forEach(event -> leaders.add(
                new Leader(Instant.parse(event.group(1)).minus(clockAhead), event.group(2), Long.parseLong(event.group(4)), Integer.parseInt(event.group(3)))));
    }

    /** In their order. The founding of a group is not an election. */
    public List<Election> all() {
        leaders.sort(Comparator.comparingLong(Leader::generation).thenComparingInt(Leader::term));
        List<Election> all = new ArrayList<>();
        for (int i = 1; i < leaders.size(); i++) {
            Leader last = leaders.get(i - 1);
            Leader next = leaders.get(i);
            if (next.generation == last.generation) {
                all.add(new Election(next.time, next.name, next.term, next.term - last.term));
            }
        }
        return all;
    }

    /** Of the elections that needed more than one term, those that needed most. */
    public List<Election> worst(int count) {
        return all().stream().filter(election -> election.termCount > 1).sorted(Comparator.comparingInt(Election::termCount).reversed()).limit(count).toList();
    }

    /** Such as "elections: 7; 6 needed 1 term; 1 needed 3 terms". */
    public String summary() {
        List<Election> all = all();
        Map<Integer, Long> counts = all.stream().collect(Collectors.groupingBy(Election::termCount, TreeMap::new, Collectors.counting()));
        return "elections: " + all.size() + counts.entrySet().stream().map(each -> "; " + each.getValue() + " needed " + terms(each.getKey())).collect(Collectors.joining());
    }

    private static String terms(int count) {
        return count + (count == 1 ? " term" : " terms");
    }
}
