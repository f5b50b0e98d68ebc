package io.grapevine.source;

import io.grapevine.net.replies.ServerReply;
import io.grapevine.source.RedisServer.Use;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One Redis server and its replicas: the one that is the primary. */
final class OneRedis implements RedisTopology {

    private static final int PING_LOOKS = 30;
    /** What the server is, and whether SWAPDB has run: it does not tell of the changes which that makes. */
    private static final Buffer QUESTIONS = ServerConnection.command("HELLO", "3").appendBuffer(ServerConnection.command("INFO", "commandstats"));
    /** How long a search waits for the others when one server has said that it is the primary. */

    private static final long OTHERS_MILLIS = 200;

    private final Vertx vertx;
    private final Upstream.Listener listener;
    private final List<RedisServer> nodes;
    private @Nullable RedisServer primary;
    private @Nullable Promise<RedisServer> search;
    /** Other servers that say that they are the primary. As long as there are any, nobody knows which values count. */
    private final Set<RedisServer> rivals = new LinkedHashSet<>();
    private int looks;

    OneRedis(RedisServer.Setup setup) {
        this.vertx = setup.vertx();
        this.listener = setup.listener();
        this.nodes = setup.server().addresses().stream().map(address -> new RedisServer(setup, address)).toList();
    }

    @Override
    public Future<RedisServer> find(byte[] key) {
        return find();
    }

    @Override
    public Future<List<RedisServer>> primaries() {
        return find().map(List::of);
    }

    private Future<RedisServer> find() {
        return findAny().compose(found -> rivals.isEmpty() ? Future.succeededFuture(found) : Future.failedFuture(conflict(found)));
    }

    private UpstreamException conflict(RedisServer found) {
        String names = Stream.concat(Stream.of(found), rivals.stream()).map(RedisServer::address).collect(Collectors.joining(" and "));
        return new UpstreamException(names + " both say that they are the primary; allowed: one, and its replicas");
    }

    /** The server that counts if there is no other one. */
    private Future<RedisServer> findAny() {
        RedisServer known = primary;
        if (known != null && known.present(Use.TRACKED) != null) {
            return Future.succeededFuture(known);
        }
        Promise<RedisServer> running = search;
        if (running != null) {
            return running.future();
        }
        Promise<RedisServer> begun = Promise.promise();
        search = begun;
        search(begun);
        return begun.future();
    }

    /** Asks all at once. When one says that it is the primary, the others have a moment to say the same. */
    private void search(Promise<RedisServer> result) {
        List<String> reasons = new ArrayList<>();
        List<RedisServer> found = new ArrayList<>();
        for (RedisServer node : nodes) {
            node.open(Use.TRACKED).onComplete(connection -> {
                if (result.future().isComplete()) {
                    if (primary != node) {
                        onOther(node);
                        connection.close("another server is the primary");
                    }
                    return;
                }
                found.add(node);
                if (found.size() == 1 && nodes.size() > 1) {
                    vertx.setTimer(OTHERS_MILLIS, late -> end(result, found));
                }
                if (found.size() + reasons.size() == nodes.size()) {
                    end(result, found);
                }
            }, e -> {
                reasons.add(UpstreamException.reasonOf(e));
                if (reasons.size() == nodes.size()) {
                    search = null;
                    result.fail(new UpstreamException(String.join("; ", reasons)));
                } else if (found.size() + reasons.size() == nodes.size()) {
                    end(result, found);
                }
            });
        }
    }

    private void end(Promise<RedisServer> result, List<RedisServer> found) {
        if (result.future().isComplete()) {
            return;
        }
        RedisServer first = found.get(0);
        primary = first;
        search = null;
        rivals.clear();
        found.stream().skip(1).forEach(other -> {
            onOther(other);
            other.close("another server is the primary");
        });
        result.complete(first);
    }

    // ---- other primaries

    /** A server beside the primary has said that it is one, too. It can be the same one under another name. */
    private void onOther(RedisServer node) {
        RedisServer known = primary;
        if (known != null && known != node && (node.run().isEmpty() || !node.run().equals(known.run()))) {
            rivals.add(node);
        } else {
            rivals.remove(node);
        }
    }

    /** Nobody waits for the answers, because some servers may be gone. */
    private void askOthers(boolean opens) {
        for (RedisServer node : nodes) {
            ServerConnection open = node.present(Use.ROLE);
            if (node != primary && primary != null && (opens || open != null)) {
                (open == null ? node.open(Use.ROLE) : Future.succeededFuture(open)).compose(connection -> connection.ask("HELLO", "3")).onComplete(hello -> {
                    if (hello.isError() || RedisServer.isReplica(hello)) {
                        rivals.remove(node);
                    } else {
                        onOther(node);
                    }
                }, gone -> rivals.remove(node));
            }
        }
    }

    @Override
    public RedisServer redirected(RedisServer from, String error) {
        return from;
    }

    @Override
    public Future<Void> sync() {
        askOthers(false);
        return findAny().compose(node -> node.open(Use.TRACKED).compose(connection -> node.refusal() != null ? Future.<Void>succeededFuture()
                : connection.ask(QUESTIONS.copy(), 2).compose(replies -> onSynced(node, ServerReply.read(replies.get(0)), ServerReply.read(replies.get(1))))))
                .compose(synced -> find().mapEmpty());
    }

    private Future<Void> onSynced(RedisServer node, ServerReply hello, ServerReply stats) {
        if (RedisServer.isReplica(hello)) {
            onUnfit(node, "it is a replica now");
            return Future.failedFuture(new UpstreamException(node.address() + ": it is a replica"));
        }
        if (node.hasSwapped(stats)) {
            listener.onAllChanged();
        }
        return Future.succeededFuture();
    }

    @Override
    public void onUnfit(RedisServer node, String reason) {
        node.close(reason);
    }

    @Override
    public Future<Void> look() {
        RedisServer known = primary;
        if (known != null && ++looks % PING_LOOKS == 0) {
            known.ping();
        }
        askOthers(true);
        // Commands that are passed on would go to a server that has become a replica, if nobody noticed.
        return sync();
    }

    @Override
    public @Nullable String refusal() {
        RedisServer known = primary;
        return known == null ? null : known.refusal();
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.close("the node stops"));
    }
}
