package io.grapevine.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Keyring;
import io.grapevine.base.Origin;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.net.link.PeerLinks;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.testkit.InMemoryNetwork;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks which members of a running cluster load the keys of a source. */
final class LivePeersTest {

    private static final long SECOND = 1_000_000_000L;

    private final Vertx vertx = Vertx.vertx();
    private final InMemoryNetwork network = new InMemoryNetwork(1, 3, 1 << 20);

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void aMemberOnStandbyLoadsNoKeysUntilItReturns() {
        assertThat(network.runUntil(network.nanos() + 30 * SECOND, network::isReady))
                .isTrue();
        for (int node = 0; node < 3; node++) {
            announce(node, MemberTraits.SOURCES, true);
        }
        announce(2, MemberTraits.OUT_OF_SERVICE, true);
        assertThat(loadersAt(0)).containsExactlyInAnyOrder(origin(0), origin(1));
        assertThat(loadersAt(2)).containsExactlyInAnyOrder(origin(0), origin(1));

        announce(2, MemberTraits.OUT_OF_SERVICE, false);
        assertThat(loadersAt(0)).containsExactlyInAnyOrder(origin(0), origin(1), origin(2));
    }

    private void announce(int index, long capability, boolean isSet) {
        network.driver(index).run((node, now) -> node.membership().setCapability(now, capability, isSet));
        network.runUntil(network.nanos() + 2 * SECOND, () -> false);
    }

    private Set<Origin> loadersAt(int index) {
        PeerLinks links =
                new NodeLinks(vertx, "node", "test", Keyring.of("test")).open(vertx.getOrCreateContext(), 1_000);
        LivePeers peers = new LivePeers(network.driver(index), links, 1);
        peers.look();
        Set<Origin> loaders = new HashSet<>();
        for (int key = 0; key < 100; key++) {
            Origin loader = peers.loader(new SourceKey(("key-" + key).getBytes(StandardCharsets.UTF_8)));
            loaders.add(loader == null ? origin(index) : loader);
        }
        return loaders;
    }

    private Origin origin(int index) {
        return network.driver(index).map().self();
    }
}
