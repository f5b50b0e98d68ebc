package io.grapevine.cache.traffic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds up the reports of several nodes.
 *
 * @param reports the one of the node that has asked comes first
 * @param unanswered the names of running nodes whose traffic is missing
 */
public record ClusterTraffic(List<TrafficReport> reports, List<String> unanswered) {

    public List<String> nodes() {
        return reports.stream().map(TrafficReport::node).sorted().toList();
    }

    public List<KeyRate> mostRead(int limit) {
        return KeyTraffic.top(keys(), KeyRate::reads, limit).stream().map(rate -> rate.withClientOf(rate.reads())).toList();
    }

    public List<KeyRate> mostWritten(int limit) {
        return KeyTraffic.top(keys(), KeyRate::writes, limit).stream().map(rate -> rate.withClientOf(rate.writes())).toList();
    }

    /** The keys of all reports. Every node sees each eviction, so only those of the first node count. */
    public List<KeyRate> keys() {
        Map<KeyName, List<KeyRate>> byKey = new TreeMap<>();
        for (int i = 0; i < reports.size(); i++) {
            for (KeyRate rate : reports.get(i).keys()) {
                byKey.computeIfAbsent(rate.key(), key -> new ArrayList<>()).add(i == 0 ? rate : rate.withoutEvictions());
            }
        }
        return byKey.values().stream().map(KeyRate::sum).toList();
    }

    /** The busiest client first. A client of several nodes is listed once for each. */
    public List<ClientRate> clients(int limit) {
        return reports.stream()
                .flatMap(report -> report.clients().stream())
                .sorted(Comparator.comparingDouble(ClientRate::requestsPerSecond).thenComparingLong(client -> client.reads() + client.writes()).reversed())
                .limit(limit)
                .toList();
    }

    /** The most frequent command first. */
    public List<CommandRate> commands(int limit) {
        Map<String, CommandRate> sums = new TreeMap<>();
        reports.forEach(report -> report.commands().forEach(command -> sums.merge(command.name(), command, CommandRate::plus)));
        return sums.values().stream().sorted(Comparator.comparingDouble(CommandRate::calls).reversed()).limit(limit).toList();
    }

    /** The latest entry first. */
    public List<SlowCommand> slowCommands(int limit) {
        return reports.stream()
                .flatMap(report -> report.slowCommands().stream())
                .sorted(Comparator.comparingLong(SlowCommand::unixMillis).thenComparingLong(SlowCommand::id).reversed())
                .limit(limit)
                .toList();
    }
}
