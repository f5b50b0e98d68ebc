package io.grapevine.k8s;

import io.grapevine.testkit.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Simulates kube-proxy on a client's machine: NAT rules send each new connection to a random endpoint of the Service,
 * and leave established connections where they are. The Service has the address of that machine.
 */
final class ServiceProxy implements AutoCloseable {

    private static final long POLL_MILLIS = 50;

    private final ScheduledExecutorService proxy = Executors.newSingleThreadScheduledExecutor();
    private final PodNetwork network;
    private final int slot;
    private final int port;
    private volatile List<String> programmed = List.of();

    /** @param slot the client's machine */
    ServiceProxy(PodNetwork network, int slot, int port, ServiceEndpoints endpoints) {
        this.network = network;
        this.slot = slot;
        this.port = port;
        var _ = proxy.scheduleWithFixedDelay(
                () -> program(endpoints.addresses()), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    String url() {
        return "http://" + network.address(slot) + ":" + port;
    }

    /** Returns the addresses that get new connections. */
    List<String> addresses() {
        return programmed;
    }

    private void program(List<String> addresses) {
        if (addresses.equals(programmed)) {
            return;
        }
        StringBuilder rules = new StringBuilder("*nat\n");
        for (int index = 0; index < addresses.size(); index++) {
            rules.append(
                    "-A OUTPUT -p tcp -d %s --dport %s -m statistic --mode random --probability %s -j DNAT --to %s\n"
                            .formatted(
                                    network.address(slot),
                                    port,
                                    1.0 / (addresses.size() - index),
                                    addresses.get(index)));
        }
        List<String> command = new ArrayList<>(network.enter(slot));
        command.add("iptables-restore");
        Shell.feed(rules + "COMMIT\n", command.toArray(String[]::new));
        programmed = addresses;
    }

    @Override
    public void close() {
        proxy.shutdownNow();
    }
}
