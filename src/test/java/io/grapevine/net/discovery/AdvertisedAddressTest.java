package io.grapevine.net.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.net.discovery.AdvertisedAddress.Candidate;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AdvertisedAddressTest {

    private static InetAddress choose(String... candidates) throws UnknownHostException {
        List<Candidate> addresses = new ArrayList<>();
        for (String candidate : candidates) {
            addresses.add(candidate("eth0", candidate));
        }
        return AdvertisedAddress.choose(addresses, Set.of());
    }

    private static Candidate candidate(String interfaceName, String address) throws UnknownHostException {
        return new Candidate(interfaceName, InetAddress.getByName(address));
    }

    @Test
    void choosesBridgesForContainersLast() throws UnknownHostException {
        for (String bridge : List.of("docker0", "br-5f1c2a", "podman0", "cni0", "virbr0", "lxdbr0", "vboxnet0")) {
            Candidate hostOnly = candidate(bridge, "172.17.0.1");
            Candidate outside = candidate("eth0", "203.0.113.5");
            assertThat(AdvertisedAddress.choose(List.of(hostOnly, outside), Set.of())).as(bridge).isEqualTo(outside.address());
            assertThat(AdvertisedAddress.choose(List.of(hostOnly), Set.of())).as(bridge).isEqualTo(hostOnly.address());
        }
    }

    @Test
    void prefersTheInterfaceWithTheDefaultRoute() throws UnknownHostException {
        Candidate routed = candidate("br-lan", "203.0.113.5");
        assertThat(AdvertisedAddress.choose(List.of(candidate("tun0", "10.8.0.2"), routed), Set.of("br-lan"))).isEqualTo(routed.address());
    }

    @Test
    void seedsOnLoopbackDoNotDecide() throws UnknownHostException {
        assertThat(AdvertisedAddress.towards(List.of(new Seed("127.0.0.1", 7946)), InetAddress.getByName("0.0.0.0"))).isEqualTo(AdvertisedAddress.choose());
    }

    @Test
    void prefersPrivateIpv4ThenPublicThenIpv6() throws UnknownHostException {
        assertThat(choose("127.0.0.1", "fd00::1", "203.0.113.5", "10.1.2.3", "10.1.2.4").getHostAddress())
                .isEqualTo("10.1.2.3");
        assertThat(choose("::1", "fd00::1", "203.0.113.5").getHostAddress()).isEqualTo("203.0.113.5");
        assertThat(choose("fe80::1", "fd00::1").getHostAddress()).isEqualTo("fd00:0:0:0:0:0:0:1");
    }

    @Test
    void choosesLoopbackIfThereIsNothingElse() throws UnknownHostException {
        assertThat(choose("127.0.0.1", "fe80::1", "169.254.3.4", "::1").isLoopbackAddress()).isTrue();
        assertThat(choose().isLoopbackAddress()).isTrue();
    }

    @Test
    void findsAnAddressOfThisMachine() {
        assertThat(AdvertisedAddress.choose().isAnyLocalAddress()).isFalse();
    }
}
