package io.grapevine.strong.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One client that writes strings, counters and lists one after the other, and knows what each key has to hold. No
 * two of its writes are concurrent, so it expects the same of merged and of strong keys.
 */
final class KeyLedger {

    private static final int KEYS_PER_TYPE = 3;

    private enum Type { STRING, COUNTER, LIST }

    /** @param writes the numbers of the writes since the key was last removed */
    private record Row(Type type, List<Integer> writes) {}

    private final Run run;
    private final Map<String, Row> rows = new LinkedHashMap<>();
    private int writeCount;

    KeyLedger(Run run, List<String> prefixes) {
        this.run = run;
        for (String prefix : prefixes) {
            for (Type type : Type.values()) {
                for (int i = 0; i < KEYS_PER_TYPE; i++) {
                    rows.put(prefix + type + i, new Row(type, new ArrayList<>()));
                }
            }
        }
    }

    /** Writes to each key with this probability, or removes it, or both. Each command goes to one of the nodes. */
    void write(List<NodeProcess> nodes, double share) {
        rows.forEach((key, row) -> {
            if (run.simulator.chance(share / 3)) {
                call(run.simulator.pick(nodes), "DEL", key);
                row.writes.clear();
            }
            if (run.simulator.chance(share)) {
                row.writes.add(++writeCount);
                String name = switch (row.type) {
                    case STRING -> "SET";
                    case COUNTER -> "INCRBY";
                    case LIST -> "RPUSH";
                };
                call(run.simulator.pick(nodes), name, key, writeCount);
            }
        });
    }

    private void call(NodeProcess node, Object... words) {
        Operation operation = new Operation(Workload.UNCHECKED, words);
        run.clients.call(node, List.of(operation));
        run.simulator.trace.event("LEDGER", operation::toString);
        if (operation.hasErrorReply()) {
            throw new Violation("error reply", operation.toString());
        }
    }

    /** The keys that have another value on a node; empty if there are none. */
    List<String> differences(NodeProcess node) {
        List<Operation> reads = new ArrayList<>();
        rows.forEach((key, row) -> reads.add(row.type == Type.LIST
                ? new Operation(Workload.UNCHECKED, "LRANGE", key, 0, -1)
                : new Operation(Workload.UNCHECKED, "GET", key)));
        List<String> differences = new ArrayList<>();
        for (Operation read : run.clients.call(node, reads)) {
            String key = read.command.get(1);
            String expected = expected(rows.getOrDefault(key, new Row(Type.STRING, List.of())));
            if (!expected.equals(read.reply)) {
                differences.add(key + " is " + read.reply + ", not " + expected);
            }
        }
        return differences;
    }

    private static String expected(Row row) {
        List<Integer> writes = row.writes;
        return switch (row.type) {
            case STRING -> writes.isEmpty() ? Model.NIL : String.valueOf(writes.get(writes.size() - 1));
            case COUNTER -> writes.isEmpty() ? Model.NIL : String.valueOf(writes.stream().mapToInt(n -> n).sum());
            case LIST -> writes.stream().map(String::valueOf).collect(Collectors.joining(", ", "[", "]"));
        };
    }
}
