package io.grapevine.access;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the requests of the busiest clients. Thread-safe. */
public final class ClientCounts {

    /** When there are so many, the quarter that has sent least lately is forgotten. */
    static final int MAX_CLIENTS = 1_024;
    private static final int MAX_NAME_LENGTH = 64;

    private record Id(String name, String clientName, String address) {}

    /** A client with its figures at one moment. They must not change during a sort. */
    private record Ranked(ClientCount client, double figure, long total) {}

    private final ConcurrentHashMap<Id, ClientCount> counts = new ConcurrentHashMap<>();

    /** The address that a client calls from, as {@link #of} takes it. */
    public static String address(@Nullable SocketAddress remote) {
        return remote instanceof InetSocketAddress socket && socket.getAddress() != null ? socket.getAddress().getHostAddress() : "a local socket";
    }

    /** As {@link #of(String, String, String)}, for a client that has no name of its own. */
    public ClientCount of(String name, String address) {
        return of(name, "", address);
    }

    /**
     * The count of a client, which may have several connections.
     *
     * @param name the name of its token; empty if it has none
     * @param clientName the name that it has given itself; empty if there is none
     * @param address as {@link #address} returns it
     */
    public ClientCount of(String name, String clientName, String address) {
        Id id = new Id(name, clientName.substring(0, Math.min(MAX_NAME_LENGTH, clientName.length())), address);
        ClientCount known = counts.get(id);
        if (known != null) {
            return known;
        }
        if (counts.size() >= MAX_CLIENTS) {
            makeRoom();
        }
        return counts.computeIfAbsent(id, any -> new ClientCount(name, id.clientName(), address, System.nanoTime()));
    }

    private synchronized void makeRoom() {
        ranked(ClientCount::recentCount).skip(MAX_CLIENTS * 3 / 4).map(Ranked::client).forEach(client -> {
            counts.remove(new Id(client.name(), client.clientName(), client.address()));
            client.forget();
        });
    }

    /** Updates the rates. To be called each second, with the time of {@link System#nanoTime}. */
    public void tick(long nanos) {
        counts.values().forEach(client -> client.tick(nanos));
    }

    /** Those that have read and written most since the node has known them, the first one most of all. */
    public List<ClientCount> busiest(int limit) {
        return ranked(ClientCount::total).filter(one -> one.total() > 0).limit(limit).map(Ranked::client).toList();
    }

    /** Those that send most at present, the first one most of all. */
    public List<ClientCount> fastest(int limit) {
        return ranked(client -> client.rates().total()).filter(one -> one.figure() > 0 || one.total() > 0).limit(limit).map(Ranked::client).toList();
    }

    private Stream<Ranked> ranked(ToDoubleFunction<ClientCount> figure) {
        return counts.values().stream()
                .map(client -> new Ranked(client, figure.applyAsDouble(client), client.total()))
                .sorted(Comparator.comparingDouble(Ranked::figure).thenComparingLong(Ranked::total).reversed().thenComparing(one -> one.client().label()));
    }
}
