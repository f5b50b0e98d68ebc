package io.grapevine.tools.cli;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What the metrics of a node say at one moment. */
final class NodeFigures {

    private final long nanos;
    private double requests;
    private double hits;
    private double misses;
    private double evicted;
    private double entries;
    private double bytes;
    private double maxBytes;
    private double heapBytes;
    private double cpuShare;
    private double delaySeconds;
    /** How many Redis commands took at most so many seconds. */
    private final NavigableMap<Double, Double> commandsWithin = new TreeMap<>();
    /** By the name of the peer. */
    private final Map<String, Double> peersBehind = new HashMap<>();

    /**
     * @param metrics in the text format of Prometheus
     * @param nanos when the node was asked
     */
    NodeFigures(String metrics, long nanos) {
        this.nanos = nanos;
        int from = 0;
        while (from < metrics.length()) {
            int end = metrics.indexOf('\n', from);
            end = end < 0 ? metrics.length() : end;
            if (metrics.startsWith("grapevine_", from) || metrics.startsWith("jvm_memory_used", from) || metrics.startsWith("process_cpu_usage", from)) {
                read(metrics.substring(from, end));
            }
            from = end + 1;
        }
    }

    private void read(String line) {
        int space = line.lastIndexOf(' ');
        int labels = line.indexOf('{');
        String name = line.substring(0, labels < 0 ? Math.max(0, space) : labels);
        switch (name) {
            case "grapevine_http_requests_total", "grapevine_redis_commands_total" -> requests += value(line, space);
            case "grapevine_hits_total" -> hits += value(line, space);
            case "grapevine_misses_total" -> misses += value(line, space);
            case "grapevine_entries_ended_total" -> evicted += line.contains("cause=\"evicted\"") || line.contains("cause=\"shed\"") ? value(line, space) : 0;
            case "grapevine_entries" -> entries = value(line, space);
            case "grapevine_entries_bytes" -> bytes = value(line, space);
            case "grapevine_entries_limit_bytes" -> maxBytes = value(line, space);
            case "jvm_memory_used_bytes" -> heapBytes += line.contains("area=\"heap\"") ? value(line, space) : 0;
            case "process_cpu_usage" -> cpuShare = value(line, space);
            case "grapevine_loop_lag_seconds_max" -> delaySeconds = Math.max(delaySeconds, value(line, space));
            case "grapevine_redis_command_duration_seconds_bucket" -> {
                int from = line.lastIndexOf("le=\"") + "le=\"".length();
                commandsWithin.merge(Double.parseDouble(line.substring(from, line.indexOf('"', from)).replace("+Inf", "Infinity")), value(line, space), Double::sum);
            }
            case "grapevine_peer_behind_dots" -> {
                int peer = line.indexOf("peer=\"") + "peer=\"".length();
                peersBehind.merge(line.substring(peer, line.indexOf('"', peer)), value(line, space), Math::max);
            }
            default -> { }
        }
    }

    private static double value(String line, int space) {
        try {
            return Double.parseDouble(line.substring(space + 1));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Requests of all clients a second since an earlier moment. Below 0 if the node was restarted in between. */
    double requestsPerSecond(NodeFigures earlier) {
        return (requests - earlier.requests) * 1e9 / Math.max(1, nanos - earlier.nanos);
    }

    /** The share of reads since an earlier moment that found their key. Below 0 if there were none, or if the node was restarted in between. */
    double hitShare(NodeFigures earlier) {
        double found = hits - earlier.hits;
        double all = found + misses - earlier.misses;
        return all <= 0 || found < 0 ? -1 : found / all;
    }

    /** Entries that left the node for lack of room, a second. Below 0 if the node was restarted in between. */
    double evictedPerSecond(NodeFigures earlier) {
        return (evicted - earlier.evicted) * 1e9 / Math.max(1, nanos - earlier.nanos);
    }

    /** The p99 of the latency of Redis commands since an earlier moment, rounded up to a bound of the histogram. Below 0 if there were none. */
    double commandP99Seconds(NodeFigures earlier) {
        double all = commandsWithin(Double.POSITIVE_INFINITY, earlier);
        double found = -1;
        for (double bound : commandsWithin.headMap(Double.POSITIVE_INFINITY).keySet()) {
            found = bound;
            if (commandsWithin(bound, earlier) >= 0.99 * all) {
                break;
            }
        }
        return all > 0 ? found : -1;
    }

    private double commandsWithin(double seconds, NodeFigures earlier) {
        return commandsWithin.getOrDefault(seconds, 0.0) - earlier.commandsWithin.getOrDefault(seconds, 0.0);
    }

    double entries() {
        return entries;
    }

    double bytes() {
        return bytes;
    }

    double maxBytes() {
        return maxBytes;
    }

    double heapBytes() {
        return heapBytes;
    }

    /** The share of the machine's processors that the node uses, 0 to 1. */
    double cpuShare() {
        return cpuShare;
    }

    /** How late an event loop ran at worst. */
    double delaySeconds() {
        return delaySeconds;
    }

    /** How many writes this node believes that a peer lacks. */
    double behind(String peer) {
        return peersBehind.getOrDefault(peer, 0.0);
    }
}
