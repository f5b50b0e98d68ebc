package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.NodeClient.at;
import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Writes and removes strong keys, and checks that no acknowledged write vanishes unless the operator chose that. With
 * {@code grapevine recover}, an operator gives up the writes that the continuing nodes lack at that moment.
 */
final class StrongWrites {

    private static final String VALUE = "value";
    private static final long REPLY_NANOS = 300 * MILLI;

    private final Deployment deployment;
    private final Simulator simulator;
    /** Whether each key has to exist. */
    private final Map<String, Boolean> promised = new LinkedHashMap<>();

    private int keyCount;

    StrongWrites(Deployment deployment) {
        this.deployment = deployment;
        this.simulator = deployment.simulator;
    }

    /** Writes a new key, or sometimes removes one. The client waits only briefly for its reply. */
    void write(Machine machine) {
        List<String> removable = promised.keySet().stream()
                .filter(key -> promised.getOrDefault(key, false) && at(machine).shows(key))
                .toList();
        boolean removes = !removable.isEmpty() && simulator.chance(0.3);
        String key = removes ? simulator.pick(removable) : Workload.STRONG_PREFIX + ++keyCount;
        Operation write = removes
                ? new Operation(Workload.UNCHECKED, "DEL", key)
                : new Operation(Workload.UNCHECKED, "SET", key, VALUE);
        promised.remove(key);
        String reply = call(machine, write, REPLY_NANOS);
        if (reply.equals(removes ? ":1" : "+OK")) {
            deployment.note("sees " + machine + " acknowledge " + write.name() + " " + key);
            promised.put(key, !removes);
        }
    }

    /** The operator continues with what these nodes have. */
    void onContinuedWith(List<Machine> survivors) {
        // A survivor that lags still shows a removed key, and one that is ahead has the removal.
        promised.entrySet()
                .removeIf(write -> write.getValue()
                        ? survivors.stream().noneMatch(one -> at(one).shows(write.getKey()))
                        : survivors.stream().anyMatch(one -> at(one).shows(write.getKey())));
    }

    /** The reply to a read, which may be an error. */
    String read(Machine machine, String key) {
        return call(machine, new Operation(Workload.UNCHECKED, "GET", key), 30 * SECOND);
    }

    void check(Machine machine) {
        List<String> lost = new ArrayList<>();
        promised.forEach((key, exists) -> {
            String reply = read(machine, key);
            if (exists ? !reply.endsWith(VALUE) : !reply.equals(Model.NIL)) {
                lost.add(key + " is " + reply);
            }
        });
        if (!lost.isEmpty()) {
            throw new Violation("lost strong write", "at " + machine + ": " + lost + deployment.cluster.describe());
        }
    }

    /** Returns an empty text if there is no reply in time. */
    private String call(Machine machine, Operation operation, long limitNanos) {
        ClientConnection connection =
                new ClientConnection(simulator, "probe", Objects.requireNonNull(machine.process()));
        connection.send(List.of(operation), () -> {});
        simulator.runUntil(() -> operation.reply != null, limitNanos);
        connection.close();
        return Objects.requireNonNullElse(operation.reply, "");
    }
}
