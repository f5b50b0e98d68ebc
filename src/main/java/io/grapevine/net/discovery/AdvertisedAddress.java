package io.grapevine.net.discovery;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the address at which others reach this machine, for a node that listens on all addresses and has none configured.
 *
 * <p>The best choice is the source address of the route to the seeds. If there are no seeds on other machines, or their names do not resolve yet, the
 * network interfaces decide. The host's name is not used, because it may not resolve.
 */
public final class AdvertisedAddress {

    /** How long the start of a node waits for the addresses of its seeds. */
    private static final long LOOKUP_MILLIS = 2_000;
    /** Interfaces that lead only to the containers and virtual machines of this host. They often have the same address on every host. */
    private static final Pattern HOST_ONLY = Pattern.compile("(docker|br-|podman|cni|cbr|veth|virbr|lxcbr|lxdbr|incusbr|vmnet|vboxnet|kube-|nodelocaldns).*");
    private static final Path IPV4_ROUTES = Path.of("/proc/net/route");

    /** An address of a network interface. */
    record Candidate(String interfaceName, InetAddress address) {}

    private AdvertisedAddress() {}

    /**
     * Returns the address from which this machine reaches most of the seeds, or else {@link #choose()}. Looks up names, which blocks for up to 2 s.
     *
     * @param wildcard the address that the node listens on; with that of IPv4, seeds with IPv6 addresses do not count
     */
    public static InetAddress towards(List<Seed> seeds, InetAddress wildcard) {
        List<CompletableFuture<List<InetSocketAddress>>> lookups = seeds.stream().map(AdvertisedAddress::lookUp).toList();
        List<InetAddress> sources = lookups.stream()
                .flatMap(lookup -> lookup.join().stream())
                .filter(seed -> !(wildcard instanceof Inet4Address) || seed.getAddress() instanceof Inet4Address)
                .flatMap(seed -> sourceOfRoute(seed).stream())
                .filter(AdvertisedAddress::isRoutable)
                .toList();
        return sources.stream().distinct().max(Comparator.comparingInt(source -> Collections.frequency(sources, source))).orElseGet(AdvertisedAddress::choose);
    }

    /** Whether this machine has an address. If the system cannot tell, such as for lack of descriptors, it does. */
    public static boolean isLocal(InetAddress address) {
        try {
            if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
                return true;
            }
            // A local route gives a machine addresses that no interface lists.
            new DatagramSocket(0, address).close();
            return true;
        } catch (SocketException e) {
            return !(e instanceof BindException);
        }
    }

    /** Each name has a thread of its own, because a lookup cannot be cancelled and a name server may never answer. */
    private static CompletableFuture<List<InetSocketAddress>> lookUp(Seed seed) {
        CompletableFuture<List<InetSocketAddress>> found = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                found.complete(Stream.of(InetAddress.getAllByName(seed.host())).map(address -> new InetSocketAddress(address, seed.port())).toList());
            } catch (UnknownHostException e) {
                // SeedResolver reports it, and tries again.
                found.complete(List.of());
            }
        }, "seed-lookup");
        thread.setDaemon(true);
        thread.start();
        return found.completeOnTimeout(List.of(), LOOKUP_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Connecting a UDP socket sends nothing: the system only looks up the route. Empty if there is none. */
    private static Optional<InetAddress> sourceOfRoute(InetSocketAddress seed) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(seed);
            return Optional.of(socket.getLocalAddress());
        } catch (SocketException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns an address of an interface that is up, or else the loopback address. The interface with the default route is preferred, and bridges for
     * containers come last. Among equal interfaces, private IPv4 addresses come first, then public ones, then IPv6.
     */
    public static InetAddress choose() {
        List<Candidate> candidates = new ArrayList<>();
        try {
            NetworkInterface.networkInterfaces().filter(AdvertisedAddress::isUsable).forEach(
                    network -> network.inetAddresses().forEach(address -> candidates.add(new Candidate(network.getName(), address))));
        } catch (SocketException e) {
            return InetAddress.getLoopbackAddress();
        }
        return choose(candidates, interfacesWithDefaultRoute());
    }

    static InetAddress choose(List<Candidate> candidates, Set<String> withDefaultRoute) {
        return candidates.stream()
                .filter(candidate -> isRoutable(candidate.address()))
                .min(Comparator.comparing((Candidate candidate) -> !withDefaultRoute.contains(candidate.interfaceName()))
                        .thenComparing(candidate -> HOST_ONLY.matcher(candidate.interfaceName()).matches())
                        .thenComparingInt(candidate -> preference(candidate.address())))
                .map(Candidate::address)
                .orElse(InetAddress.getLoopbackAddress());
    }

    /** Empty on other systems than Linux. The columns of the table are interface, destination, gateway, flags, references, uses, metric and mask. */
    private static Set<String> interfacesWithDefaultRoute() {
        try {
            return Files.readAllLines(IPV4_ROUTES, StandardCharsets.ISO_8859_1).stream()
                    .map(line -> line.split("\\s+"))
                    .filter(columns -> columns.length > 7 && columns[7].equals("00000000"))
                    .map(columns -> columns[0])
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            return Set.of();
        }
    }

    private static boolean isRoutable(InetAddress address) {
        return !address.isLoopbackAddress() && !address.isLinkLocalAddress() && !address.isAnyLocalAddress();
    }

    private static int preference(InetAddress address) {
        if (address instanceof Inet4Address) {
            return address.isSiteLocalAddress() ? 0 : 1;
        }
        return 2;
    }

    private static boolean isUsable(NetworkInterface network) {
        try {
            return network.isUp() && !network.isLoopback() && !network.isVirtual();
        } catch (SocketException e) {
            return false;
        }
    }
}
