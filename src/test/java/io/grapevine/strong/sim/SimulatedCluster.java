package io.grapevine.strong.sim;

import io.grapevine.base.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The machines of a run and the network between them. The first three machines are the voters and the seeds. */
final class SimulatedCluster implements AutoCloseable {

    static final int VOTER_COUNT = 3;

    final Simulator simulator;
    final Network network;
    final List<Machine> machines = new ArrayList<>();

    private @Nullable Path directory;

    /** @param maxDrift the most by which a machine's clock runs too fast or too slow */
    SimulatedCluster(Simulator simulator, int size, long latencyNanos, double maxDrift) {
        this.simulator = simulator;
        this.network = new Network(simulator, latencyNanos);
        for (int number = 1; number <= size; number++) {
            // The extremes are what endangers a lease.
            double drift = maxDrift * (simulator.chance(0.5) ? simulator.random.nextInt(-1, 2) : simulator.random.nextDouble(-1, 1));
            machines.add(new Machine(this, number, number <= VOTER_COUNT, new MachineClock(simulator, drift)));
        }
    }

    List<Machine> voters() {
        return machines.subList(0, VOTER_COUNT);
    }

    List<Address> seeds() {
        return voters().stream().map(voter -> voter.address).toList();
    }

    Machine machineAt(Address address) {
        for (Machine machine : machines) {
            if (machine.address.equals(address)) {
                return machine;
            }
        }
        throw new IllegalArgumentException("there is no machine at " + address);
    }

    List<NodeProcess> processes() {
        return machines.stream().map(Machine::process).filter(Objects::nonNull).toList();
    }

    /** Whether all nodes are ready and know a leader. */
    boolean isReady() {
        return machines.stream().allMatch(Machine::isReady) && processes().stream().allMatch(NodeProcess::hasLeader);
    }

    /** Of the nodes that take requests, the one with the highest term; null if there is none. */
    @Nullable NodeProcess leader() {
        return processes().stream().filter(node -> node.replica().isServing()).max(Comparator.comparingInt(node -> node.replica().term())).orElse(null);
    }

    /** One line for each running node. */
    String describe() {
        return processes().stream().map(node -> "\n  " + node.describe()).collect(Collectors.joining());
    }

    /** The directory for the snapshots of all nodes. */
    Path directory() {
        try {
            if (directory == null) {
                directory = Files.createTempDirectory("strong-sim");
            }
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        processes().forEach(NodeProcess::kill);
        if (directory != null) {
            delete(directory);
        }
    }

    private static void delete(Path flatDirectory) {
        try (Stream<Path> files = Files.list(flatDirectory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
            Files.delete(flatDirectory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
