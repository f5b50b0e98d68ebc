package io.grapevine.transfer;

import io.grapevine.resp.HashSlot;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The source or the destination of a transfer: one server, or the masters of a cluster. Commands are pipelined, and their replies come in their order. */
final class Side implements Closeable {

    /** Errors that end when a failover or a move of slots does. They count as a lost connection. */
    private static final Set<String> PASSING = Set.of("TRYAGAIN", "UNKNOWN", "LOADING", "CLUSTERDOWN", "MOVED", "ASK", "READONLY", "MASTERDOWN", "BUSY", "NOAUTH");
    private static final Pattern KEY_COUNT = Pattern.compile("(?m)^db(\\d+):keys=(\\d+)");
    private static final int USUAL_DATABASES = 16;

    private final Connector connector;
    private final List<InetSocketAddress> addresses = new ArrayList<>();
    private final List<RespConnection> shards = new ArrayList<>();
    /** Which shard has each slot. */
    private final int[] owners = new int[HashSlot.COUNT];
    private final Deque<RespConnection> outstanding = new ArrayDeque<>();
    private boolean hasUnsent;
    private int database;

    private Side(Connector connector) {
        this.connector = connector;
    }

    static Side open(Connector connector) throws IOException {
        Side side = new Side(connector);
        try {
            side.connect();
            return side;
        } catch (IOException | RuntimeException e) {
            side.close();
            throw e;
        }
    }

    private void connect() throws IOException {
        InetSocketAddress first = connector.resolve();
        add(first);
        if ("sentinel".equals(info("server").get(0).get("redis_mode"))) {
            throw new TransferException(this + " is a sentinel; allowed: redis-sentinel://" + this + "/MASTER");
        }
        // Any node of Grapevine has all keys.
        List<ServerReply> ranges = isGrapevine() ? List.of() : shards.get(0).call("CLUSTER", "SLOTS").items();
        if (!ranges.isEmpty()) {
            shards.remove(0).close();
            addresses.clear();
        }
        for (ServerReply range : ranges) {
            String host = range.item(2).item(0).text();
            InetSocketAddress master = InetSocketAddress.createUnresolved(host.isEmpty() ? first.getHostString() : host, (int) range.item(2).item(1).number());
            if (!addresses.contains(master)) {
                add(master);
            }
            Arrays.fill(owners, (int) range.item(0).number(), (int) range.item(1).number() + 1, addresses.indexOf(master));
        }
    }

    private void add(InetSocketAddress address) throws IOException {
        shards.add(connector.open(address));
        addresses.add(address);
    }

    Connector connector() {
        return connector;
    }

    List<InetSocketAddress> addresses() {
        return addresses;
    }

    List<RespConnection> shards() {
        return shards;
    }

    // ---- what the servers say about themselves

    /** The fields of a section of {@code INFO}, for each shard. There are none if the user may not ask. */
    List<Map<String, String>> info(String section) throws IOException {
        List<Map<String, String>> all = new ArrayList<>();
        for (RespConnection shard : shards) {
            ServerReply reply = shard.call("INFO", section);
            Map<String, String> fields = new HashMap<>();
            (reply.isError() ? "" : reply.text()).lines().map(line -> line.split(":", 2)).filter(parts -> parts.length == 2)
                    .forEach(parts -> fields.put(parts[0], parts[1]));
            all.add(fields);
        }
        return all;
    }

    /** A number of {@code INFO}, summed up over the shards; empty if none reports it. */
    OptionalLong sum(String section, String field) throws IOException {
        return info(section).stream().map(fields -> fields.getOrDefault(field, "")).filter(text -> text.matches("\\d{1,18}")).mapToLong(Long::parseLong)
                .reduce(Long::sum);
    }

    boolean isGrapevine() throws IOException {
        return info("server").get(0).containsKey("grapevine_version");
    }

    /** How many keys each database has. Empty ones are left out. */
    SortedMap<Integer, Long> keyCounts() throws IOException {
        SortedMap<Integer, Long> counts = new TreeMap<>();
        for (RespConnection shard : shards) {
            ServerReply keyspace = checked(shard, shard.call("INFO", "keyspace"));
            if (keyspace.isError()) {
                countByHand(shard, counts);
            }
            for (Matcher line = KEY_COUNT.matcher(keyspace.text()); line.find(); ) {
                counts.merge(Integer.valueOf(line.group(1)), Long.valueOf(line.group(2)), Long::sum);
            }
        }
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private void countByHand(RespConnection shard, Map<Integer, Long> counts) throws IOException {
        for (int number = 0; !shard.call("SELECT", number).isError() || number == 0; number++) {
            counts.merge(number, must(shard, "DBSIZE", shard.call("DBSIZE")).number(), Long::sum);
            if (number >= USUAL_DATABASES && counts.getOrDefault(number, 0L) == 0) {
                break;
            }
        }
        shard.call("SELECT", database);
    }

    // ---- commands

    /** No reply may be outstanding. */
    void select(int number) throws IOException {
        if (number != database) {
            for (RespConnection shard : shards) {
                must(shard, "SELECT " + number, shard.call("SELECT", number));
            }
            database = number;
        }
    }

    /** Sends a command to the shard that has the key. */
    void send(byte[] key, Object... words) throws IOException {
        RespConnection shard = shards.get(shards.size() == 1 ? 0 : owners[HashSlot.of(key, 0, key.length)]);
        shard.send(Arrays.asList(words));
        outstanding.add(shard);
        hasUnsent = true;
    }

    /** Lets the servers begin with the commands that were sent. */
    void flush() throws IOException {
        if (hasUnsent) {
            for (RespConnection shard : shards) {
                shard.flush();
            }
            hasUnsent = false;
        }
    }

    /** The reply to the oldest command that has had none. */
    ServerReply next() throws IOException {
        flush();
        RespConnection shard = outstanding.remove();
        return checked(shard, shard.read());
    }

    /** No other reply may be outstanding. */
    ServerReply call(byte[] key, Object... words) throws IOException {
        send(key, words);
        return next();
    }

    private static ServerReply checked(RespConnection shard, ServerReply reply) throws IOException {
        if (reply.isError() && PASSING.contains(reply.text().split(" ", 2)[0])) {
            throw new IOException(shard.name() + " answers " + reply.text());
        }
        return reply;
    }

    /** Returns the reply to a command without which nothing can be done. */
    static ServerReply must(RespConnection shard, String command, ServerReply reply) throws IOException {
        if (checked(shard, reply).isError()) {
            throw new TransferException(shard.name() + " refuses " + command + ": " + reply.text());
        }
        return reply;
    }

    @Override
    public void close() {
        shards.forEach(RespConnection::close);
    }

    @Override
    public String toString() {
        return connector.url().toString();
    }
}
