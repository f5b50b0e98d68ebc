package io.grapevine.it;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that listen on all addresses, on machines that all have a second interface with the same address, as Docker's bridge has. */
class AdvertisedAddressIT {

    private static final String ON_EVERY_MACHINE = "172.17.0.1";

    @TempDir
    private Path directory;

    /** The interface has the default route and an ordinary name, so that only the route to the seeds leads to the right address. */
    private static void addInterface(Namespaces machines, int slot) {
        List<String> command = new ArrayList<>(machines.enter(slot));
        command.addAll(List.of("ip", "-batch", "-"));
        Shell.feed("link add eth1 type veth peer name eth2\naddr add " + ON_EVERY_MACHINE + "/30 dev eth1\nlink set eth1 up\nlink set eth2 up\n"
                + "route add default dev eth1\n", command.toArray(String[]::new));
    }

    private NodeProcess start(Namespaces machines, int slot, @Nullable String advertise) {
        addInterface(machines, slot);
        ConfigText config = new ConfigText("node-" + slot).httpPort(8001).gossipPort(7946);
        config.http().put("host", "0.0.0.0");
        config.gossip().put("host", "0.0.0.0").put("advertise", advertise)
                .putArray("seeds").add(machines.address(0) + ":7946").add(machines.address(1) + ":7946");
        return NodeProcess.start(directory, machines.enter(slot), new NodeClient("http://" + machines.address(slot) + ":8001"), Map.of(),
                "run", config.in(directory).toString());
    }

    @Test
    void nodesAdvertiseTheAddressThatRoutesToTheSeedsAndOneWithAWrongAddressIsNotReady() {
        Required.orSkip("machines with several addresses", "grapevine.faults.required", Namespaces.missing());
        try (Namespaces machines = Namespaces.make(3, new Random(1));
                NodeProcess first = start(machines, 0, null);
                NodeProcess second = start(machines, 1, null);
                NodeProcess wrong = start(machines, 2, ON_EVERY_MACHINE)) {
            first.awaitReady();
            second.awaitReady();
            assertThat(first.client().put("key", "value")).isEqualTo(201);
            soon().untilAsserted(() -> assertThat(second.client().get("key")).isEqualTo("value"));

            wrong.awaitOutput("event=address-unreachable", ON_EVERY_MACHINE + ":7946", "gossip.advertise");
            assertThat(wrong.client().ready()).isEqualTo(503);
            assertThat(first.output() + second.output()).doesNotContain("address-unreachable");
        }
    }

    @Test
    void aNodeAnnouncesTheNewAddressOfItsMachine() {
        Required.orSkip("machines with several addresses", "grapevine.faults.required", Namespaces.missing());
        try (Namespaces machines = Namespaces.make(2, new Random(1));
                NodeProcess first = start(machines, 0, null);
                NodeProcess second = start(machines, 1, null)) {
            first.awaitReady();
            second.awaitReady();
            machines.move(1);
            second.awaitOutput("event=address-changed", "now advertises " + machines.address(1) + ":7946");

            NodeClient moved = new NodeClient("http://" + machines.address(1) + ":8001");
            assertThat(first.client().put("key", "value")).isEqualTo(201);
            soon().untilAsserted(() -> {
                assertThat(moved.get("key")).isEqualTo("value");
                assertThat(moved.ready()).isEqualTo(200);
                assertThat(first.client().cluster().path("members").toString()).contains(machines.address(1) + ":7946");
            });
        }
    }

    @Test
    void aNodeFollowsItsNameWhenDnsIsCorrected() throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 moved.test\n");
        List<Integer> ports = Ports.free(4);
        ConfigText seed = new ConfigText("seed").httpPort(ports.get(0)).gossipPort(ports.get(1));
        ConfigText moved = new ConfigText("moved").httpPort(ports.get(2)).gossipPort(ports.get(3)).seeds(List.of(ports.get(1)));
        moved.gossip().put("advertise", "moved.test");
        NodeClient atSeed = new NodeClient("http://127.0.0.1:" + ports.get(0));
        try (NodeProcess both = NodeProcess.start(directory, List.of(), new NodeClient("http://127.0.0.1:" + ports.get(2)),
                Map.of("JAVA_TOOL_OPTIONS", "-Djdk.net.hosts.file=" + hosts), "run", seed.in(directory).toString(), moved.in(directory).toString())) {
            both.awaitOutput("event=address-unreachable");
            assertThat(both.client().ready()).isEqualTo(503);

            Files.writeString(hosts, "127.0.0.1 moved.test\n");
            both.awaitOutput("event=address-changed", "event=address-reached");
            both.awaitReady();
            assertThat(atSeed.put("key", "value")).isEqualTo(201);
            soon().untilAsserted(() -> assertThat(both.client().get("key")).isEqualTo("value"));
        }
    }
}
