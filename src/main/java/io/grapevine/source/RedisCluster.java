package io.grapevine.source;

import io.grapevine.base.HashSlot;
import io.grapevine.net.replies.ServerReply;
import io.grapevine.source.RedisServer.Use;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cluster of Redis: each primary has some of the slots. */
final class RedisCluster implements RedisTopology {

    private static final int PING_LOOKS = 30;
    private static final int SLOTS_LOOKS = 5;
    private static final Pattern EPOCH = Pattern.compile("cluster_current_epoch:([0-9]{1,18})");
    private static final String OLDER = "it does not know the latest state of its cluster";

    private final RedisServer.Setup setup;
    private final Map<String, RedisServer> nodes = new LinkedHashMap<>();
    private final @Nullable RedisServer[] slots = new @Nullable RedisServer[HashSlot.COUNT];
    /** The highest that any server has told. */
    private long epoch;
    private @Nullable Promise<Void> search;
    private int looks;

    RedisCluster(RedisServer.Setup setup) {
        this.setup = setup;
        setup.server().addresses().forEach(this::node);
    }

    private RedisServer node(String address) {
        return nodes.computeIfAbsent(address, added -> new RedisServer(setup, added));
    }

    @Override
    public Future<RedisServer> find(byte[] key) {
        int slot = HashSlot.of(key, 0, key.length);
        RedisServer known = slots[slot];
        return known != null ? Future.succeededFuture(known) : readSlots().compose(read -> {
            RedisServer found = slots[slot];
            return found != null ? Future.succeededFuture(found) : Future.failedFuture(new UpstreamException("no server of the cluster has slot " + slot));
        });
    }

    @Override
    public Future<List<RedisServer>> primaries() {
        boolean isKnown = Arrays.stream(slots).noneMatch(Objects::isNull);
        return (isKnown ? Future.<Void>succeededFuture() : readSlots()).map(read -> Arrays.stream(slots).flatMap(Stream::ofNullable).distinct().toList());
    }

    // ---- who has which slots

    /**
     * Asks all servers at once. What counts is the answer with the highest epoch, which grows when a replica takes over: a server that is cut off from the others
     * goes on saying that it is a primary.
     */
    private Future<Void> readSlots() {
        Promise<Void> running = search;
        if (running != null) {
            return running.future();
        }
        Promise<Void> begun = Promise.promise();
        search = begun;
        List<RedisServer> asked = List.copyOf(nodes.values());
        List<String> reasons = new ArrayList<>();
        AtomicBoolean isOlder = new AtomicBoolean();
        for (RedisServer node : asked) {
            node.open(Use.RESP3).compose(connection -> connection.ask(ServerConnection.command("CLUSTER", "INFO").appendBuffer(ServerConnection.command("CLUSTER", "SLOTS")), 2))
                    .map(replies -> onView(node, ServerReply.read(replies.get(0)), ServerReply.read(replies.get(1))))
                    .otherwise(UpstreamException::reasonOf)
                    .onSuccess(reason -> {
                        isOlder.compareAndSet(false, reason.equals(OLDER));
                        if (reason.isEmpty()) {
                            search = search == begun ? null : search;
                            begun.tryComplete();
                            return;
                        }
                        reasons.add(reason.contains(node.address()) ? reason : node.address() + ": " + reason);
                        if (reasons.size() == asked.size()) {
                            // Perhaps this is another cluster, which has begun anew.
                            epoch = isOlder.get() ? 0 : epoch;
                            search = null;
                            begun.fail(new UpstreamException(String.join("; ", reasons)));
                        }
                    });
        }
        return begun.future();
    }

    /** Takes what a server knows. Returns why it does not count; empty if it does. */
    private String onView(RedisServer asked, ServerReply info, ServerReply ranges) {
        String problem = RedisServer.clusterProblem(info);
        if (problem != null) {
            return problem;
        } else if (ranges.isError() || ranges.items().isEmpty()) {
            return ranges.isError() ? ranges.text() : "it knows no slots";
        }
        long known = epoch(info);
        if (known < epoch) {
            return OLDER;
        }
        epoch = known;
        onSlots(asked, ranges);
        return "";
    }

    private static long epoch(ServerReply info) {
        Matcher found = EPOCH.matcher(info.text());
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }

    private void onSlots(RedisServer asked, ServerReply ranges) {
        boolean hasMoved = false;
        Set<RedisServer> primaries = new LinkedHashSet<>();
        for (ServerReply range : ranges.items()) {
            ServerReply primary = range.items().get(2);
            RedisServer node = node(address(asked, primary.items().get(0).text(), primary.items().get(1).text()));
            primaries.add(node);
            for (int slot = Integer.parseInt(range.items().get(0).text()); slot <= Integer.parseInt(range.items().get(1).text()); slot++) {
                hasMoved |= slots[slot] != null && slots[slot] != node;
                slots[slot] = node;
            }
        }
        nodes.values().removeIf(node -> {
            boolean isGone = !primaries.contains(node) && !setup.server().addresses().contains(node.address());
            if (isGone) {
                node.close("it has no slots any more");
            }
            return isGone;
        });
        if (hasMoved) {
            setup.listener().onAllChanged();
        }
    }

    /** A server that does not know its own name leaves it out. */
    private static String address(RedisServer asked, String host, String port) {
        return (host.isEmpty() || host.equals("?") ? asked.host() : host) + ":" + port;
    }

    @Override
    public RedisServer redirected(RedisServer from, String error) {
        String[] words = error.split(" ", -1);
        int colon = words[2].lastIndexOf(':');
        RedisServer to = node(address(from, words[2].substring(0, colon), words[2].substring(colon + 1)));
        int slot = Integer.parseInt(words[1]);
        if (words[0].equals("MOVED") && slots[slot] != to) {
            slots[slot] = to;
            setup.listener().onAllChanged();
            readSlots();
        }
        return to;
    }

    // ---- changes

    @Override
    public Future<Void> sync() {
        List<Future<Void>> asked = new ArrayList<>();
        for (RedisServer node : List.copyOf(nodes.values())) {
            ServerConnection connection = node.present(Use.TRACKED);
            ServerConnection other = node.present(Use.RESP3);
            if (connection != null && node.refusal() == null) {
                Buffer questions = ServerConnection.command("HELLO", "3").appendBuffer(ServerConnection.command("CLUSTER", "INFO"));
                asked.add(connection.ask(questions, 2).compose(replies -> onSynced(node, ServerReply.read(replies.get(0)), ServerReply.read(replies.get(1)))));
            } else if (other != null) {
                // Nobody waits for it, but it may know of a new primary before the old one does.
                other.ask("CLUSTER", "INFO").onSuccess(this::onInfo);
            }
        }
        return Future.all(asked).mapEmpty();
    }

    private Future<Void> onSynced(RedisServer node, ServerReply hello, ServerReply info) {
        if (RedisServer.isReplica(hello)) {
            onUnfit(node, "it is a replica now");
            return Future.failedFuture(new UpstreamException(node.address() + ": it is a replica"));
        }
        String problem = RedisServer.clusterProblem(info);
        if (problem != null) {
            onUnfit(node, problem);
            return Future.failedFuture(new UpstreamException(node.address() + ": " + problem));
        }
        return onInfo(info);
    }

    private Future<Void> onInfo(ServerReply info) {
        return epoch(info) > epoch ? readSlots() : Future.succeededFuture();
    }

    @Override
    public void onUnfit(RedisServer node, String reason) {
        node.close(reason);
        for (int slot = 0; slot < slots.length; slot++) {
            if (slots[slot] == node) {
                slots[slot] = null;
            }
        }
    }

    @Override
    public Future<Void> look() {
        if (++looks % PING_LOOKS == 0) {
            nodes.values().forEach(RedisServer::ping);
        }
        return looks % SLOTS_LOOKS == 1 || slots[0] == null ? readSlots() : sync();
    }

    @Override
    public @Nullable String refusal() {
        for (RedisServer node : nodes.values()) {
            if (node.refusal() != null) {
                return node.refusal();
            }
        }
        return null;
    }

    @Override
    public void close() {
        nodes.values().forEach(node -> node.close("the node stops"));
    }
}
