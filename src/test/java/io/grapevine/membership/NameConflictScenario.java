package io.grapevine.membership;

import static io.grapevine.membership.DetectionScenario.allAlive;
import static io.grapevine.membership.Network.MILLIS;
import static io.grapevine.membership.Network.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.protocol.MemberState;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two live nodes have the same name. Exactly one of them is refused, and never the one that serves the cluster. */
final class NameConflictScenario {

    private static final int SEEDS = TestSize.of(30, 300);

    private record Link(Host from, Host to) {}

    @Test
    void aNodeThatWasCutOffDoesNotPushOutItsReplacement() {
        for (int size : new int[] {2, 3, 5}) {
            replaceAndHeal(size, 1, 0);
            replaceAndHeal(size, 200, 0.1);
            replaceAndHeal(size, 40_000, 0);
        }
    }

    /** A partition does not heal all at once: each direction of each link returns at a random time within {@code healingMillis}. */
    private static void replaceAndHeal(int size, long healingMillis, double loss) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Network network = new Network(seed);
            List<Host> hosts = new ArrayList<>(network.startMany(size));
            network.run(5 * SECONDS);
            hosts.forEach(host -> network.act(host, () -> host.membership.setReady(network.now(host), true)));
            network.run(5 * SECONDS);
            Host old = hosts.remove(1);
            network.path = (from, to) -> from == to || from != old && to != old;
            assertThat(network.runUntil(() -> old.membership.peers().isEmpty() && hosts.stream().allMatch(host -> host.holds(old, MemberState.DEAD)),
                    60 * SECONDS)).isNotNegative();

            Host replacement = network.start("node-1", Network.address(77));
            hosts.add(replacement);
            List<Address> seeds = network.hosts.stream().map(host -> host.address).toList();
            network.hosts.forEach(host -> network.seed(host, seeds));
            assertThat(network.runUntil(() -> allAlive(hosts), 10 * SECONDS)).isNotNegative();
            network.act(replacement, () -> replacement.membership.setReady(network.now(replacement), true));
            network.run(network.random.nextLong(SECONDS, 20 * SECONDS));

            Map<Link, Long> healedNanos = new HashMap<>();
            for (Host host : hosts) {
                healedNanos.put(new Link(old, host), network.nanos() + network.random.nextLong(healingMillis * MILLIS));
                healedNanos.put(new Link(host, old), network.nanos() + network.random.nextLong(healingMillis * MILLIS));
            }
            network.path = (from, to) -> network.nanos() >= healedNanos.getOrDefault(new Link(from, to), 0L);
            network.faults = Faults.loss(loss);
            network.run(healingMillis * MILLIS + 40 * SECONDS);

            assertThat(network.hosts).as("%d nodes, %d ms to heal, seed %d", size, healingMillis, seed)
                    .filteredOn(NameConflictScenario::isRefused).containsExactly(old);
        }
    }

    /** Each of the two has a side on which it holds the name. With one member, that side has only the node itself. */
    @ParameterizedTest
    @CsvSource({"1, 0", "3, 0", "3, 1", "3, 2", "5, 2"})
    void oneOfTwoNodesStaysIfEachHasHeldTheNameBehindAPartition(int size, int besideReplacement) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Network network = new Network(seed);
            List<Host> hosts = List.copyOf(network.startMany(size));
            network.run(10 * SECONDS);
            Host old = hosts.get(0);
            List<Host> oldSide = hosts.subList(0, size - besideReplacement);
            network.path = (from, to) -> oldSide.contains(from) == oldSide.contains(to);
            network.run(30 * SECONDS);
            Host replacement = network.start("node-0", Network.address(77));
            List<Address> seeds = network.hosts.stream().map(host -> host.address).toList();
            network.hosts.forEach(host -> network.seed(host, seeds));
            network.run(network.random.nextLong(SECONDS, 20 * SECONDS));

            network.path = (from, to) -> true;
            network.run(90 * SECONDS);

            assertThat(network.hosts).as("seed %d", seed).filteredOn(NameConflictScenario::isRefused)
                    .singleElement().isIn(old, replacement);
        }
    }

    /** The newcomer learns of other members from the holder, and has to end although it obeys only them from then on. */
    @ParameterizedTest
    @CsvSource({"1, 0", "3, 0", "3, 0.2"})
    void aNewcomerWhoseOnlySeedHoldsItsNameIsRefused(int size, double loss) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Network network = new Network(seed);
            Host holder = network.startMany(size).get(0);
            network.run(network.random.nextLong(SECONDS, 10 * SECONDS));
            network.faults = Faults.loss(loss);
            Host newcomer = network.start("node-0", Network.address(77));
            network.seed(newcomer, List.of(holder.address));
            network.run(20 * SECONDS);

            assertThat(network.hosts).as("seed %d", seed).filteredOn(NameConflictScenario::isRefused).containsExactly(newcomer);
        }
    }

    private static boolean isRefused(Host host) {
        return host.reported(MembershipEvent.Refused.class);
    }
}
