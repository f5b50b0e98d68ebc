package io.grapevine.it;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.Shell;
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
}
