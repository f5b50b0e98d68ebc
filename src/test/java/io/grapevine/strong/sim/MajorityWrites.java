package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.NodeClient.at;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The acknowledged {@code majority} writes that a quorum read has to see. Each has a key of its own.
 *
 * <p>An acknowledgement promises copies in memory. So a write drops out when its last holder has lost it, or when a
 * holder has lost it and serves again without it, because two majorities may have only that node in common.
 */
final class MajorityWrites {

    private static final class Write {
        final String key;
        /** The stopped machines whose snapshot has it. */
        final Set<Machine> savedBy = new HashSet<>();

        final Set<Machine> lostBy = new HashSet<>();

        Write(String key) {
            this.key = key;
        }
    }

    private final Deployment deployment;
    private final List<Write> writes = new ArrayList<>();

    MajorityWrites(Deployment deployment) {
        this.deployment = deployment;
    }

    void add(String key) {
        writes.add(new Write(key));
    }

    void clear() {
        writes.clear();
    }

    void beforeEnd(Machine machine, boolean writesSnapshot) {
        for (Write write : writes) {
            if (at(machine).shows(write.key)) {
                (writesSnapshot ? write.savedBy : write.lostBy).add(machine);
            }
        }
    }

    void onEmptied(Machine machine) {
        for (Write write : writes) {
            if (write.savedBy.remove(machine)) {
                write.lostBy.add(machine);
            }
        }
    }

    /** Notices which restarted nodes have their copies back. */
    void update() {
        List<Machine> running = deployment.running();
        writes.removeIf(write -> !write.lostBy.isEmpty() && !survives(write, running));
    }

    private static boolean survives(Write write, List<Machine> running) {
        for (Machine machine : running) {
            if (write.lostBy.contains(machine) && machine.isReady()) {
                if (!at(machine).shows(write.key)) {
                    return false;
                }
                write.lostBy.remove(machine);
            }
        }
        return !write.savedBy.isEmpty()
                || running.stream().anyMatch(machine -> at(machine).shows(write.key));
    }

    /** The keys that a quorum read has to find now, oldest first. */
    List<String> promised() {
        update();
        return writes.stream()
                .filter(write -> write.lostBy.stream().allMatch(machine -> machine.process() == null))
                .map(write -> write.key)
                .toList();
    }
}
