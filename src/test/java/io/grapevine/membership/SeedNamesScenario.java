package io.grapevine.membership;

import static io.grapevine.membership.Network.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.base.ResolvedSeed;
import io.grapevine.base.ResolvedSeed.Source;
import io.grapevine.protocol.MemberState;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeds that are names count as the nodes behind them, whatever addresses they resolve to. */
final class SeedNamesScenario {

    private final Network network = new Network(1);

    private static Address ipv4(int host) {
        return Network.address(host);
    }

    private static Address ipv6(int host) {
        return new Address("fd00::" + (host + 1), 7946);
    }

    private static ResolvedSeed name(Address... addresses) {
        return new ResolvedSeed(List.of(addresses), Source.LOOKUP);
    }

    private List<Host> start(int count, IntFunction<List<ResolvedSeed>> seedsOf) {
        List<Host> hosts = IntStream.range(0, count).mapToObj(i -> network.start("node-" + i, ipv4(i))).toList();
        IntStream.range(0, count).forEach(i -> network.resolve(hosts.get(i), seedsOf.apply(i)));
        return hosts;
    }

    /** Expects that two of three nodes miss exactly the third one, and nothing once it runs. */
    private void expectThreeNodes(IntFunction<List<ResolvedSeed>> seedsOf, boolean answersIpv6) {
        List<Host> hosts = start(2, seedsOf);
        if (answersIpv6) {
            IntStream.range(0, 2).forEach(i -> network.alias(hosts.get(i), ipv6(i)));
        }
        network.run(5 * SECONDS);
        for (Host host : hosts) {
            assertThat(host.membership.missingSeeds(network.now(host))).containsExactly(ipv4(2));
            assertThat(host.membership.silentLocalSeeds(network.now(host))).isEmpty();
            assertThat(host.membership.seedsAnswered()).isFalse();
        }
        network.resolve(network.start("node-2", ipv4(2)), seedsOf.apply(2));
        network.run(5 * SECONDS);
        for (Host host : network.hosts) {
            assertThat(host.membership.missingSeeds(network.now(host))).isEmpty();
            assertThat(host.membership.seedsAnswered()).isTrue();
        }
    }

    @Test
    void theOwnNameMayResolveToLoopback() {
        Address loopback = new Address("127.0.1.1", 7946);
        expectThreeNodes(own -> Stream.of(0, 1, 2).map(i -> name(i == own ? loopback : ipv4(i))).toList(), false);
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void aNodeWithAddressesOfBothVersionsCountsOnce(boolean isOneName, boolean answersIpv6) {
        List<ResolvedSeed> seeds = isOneName
                ? List.of(name(ipv4(0), ipv4(1), ipv4(2), ipv6(2), ipv6(0), ipv6(1)))
                : IntStream.range(0, 3).mapToObj(i -> name(ipv4(i), ipv6(i))).toList();
        expectThreeNodes(own -> seeds, answersIpv6);
    }

    @Test
    void aMemberThatAnswersAtAnotherAddressThanItAdvertisesIsNotMissing() {
        Address outer = Network.address(90);
        List<Host> hosts = start(2, own -> ResolvedSeed.numeric(List.of(ipv4(0), outer)));
        network.alias(hosts.get(1), outer);
        network.run(5 * SECONDS);
        assertThat(hosts).allMatch(host -> host.membership.missingSeeds(network.now(host)).isEmpty());
        network.crash(hosts.get(1));
        network.run(30 * SECONDS);
        assertThat(hosts.get(0).membership.missingSeeds(network.now(hosts.get(0)))).containsExactly(outer);
    }

    /** The name lags behind for half a minute, or its server is down, while another cluster has got the address. */
    @ParameterizedTest
    @CsvSource({"LOOKUP,30", "EARLIER_LOOKUP,600"})
    void aStaleAddressOfANameInvitesNoStranger(Source source, int seconds) {
        List<Address> all = List.of(ipv4(0), ipv4(1), ipv4(2));
        List<Host> hosts = start(3, own -> List.of(new ResolvedSeed(all, Source.LOOKUP)));
        network.run(20 * SECONDS);
        network.crash(hosts.get(2));
        Host stranger = network.start("node-2", ipv4(2));
        network.seed(stranger, List.of());
        for (int second = 0; second < seconds; second += 10) {
            network.run(10 * SECONDS);
            Stream.of(0, 1).forEach(i -> network.resolve(hosts.get(i), List.of(new ResolvedSeed(all, source))));
        }
        network.run(60 * SECONDS);
        assertThat(stranger.membership.members()).hasSize(1);
        assertThat(hosts.get(0).holds(stranger)).isNull();

        // If the name still has the address after that, the node there is meant.
        network.resolve(hosts.get(0), List.of(new ResolvedSeed(all, Source.LOOKUP)));
        network.run(35 * SECONDS);
        assertThat(hosts.get(0).holds(stranger)).isEqualTo(MemberState.ALIVE);
    }
}
