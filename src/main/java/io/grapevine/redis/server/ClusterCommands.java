package io.grapevine.redis.server;

import io.grapevine.cache.CursorScan;
import io.grapevine.link.ClientAddress;
import io.grapevine.link.ClientAddresses;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.Command.When;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.scripts.Sha1;
import io.grapevine.redis.values.LongCommands;
import io.grapevine.resp.Arguments;
import io.grapevine.resp.CommandException;
import io.grapevine.resp.HashSlot;
import io.grapevine.resp.Reply;
import io.grapevine.resp.Request;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * CLUSTER, for programs that are set to cluster mode: the node is a cluster of one shard, which has all slots. Some other clients ask for a cluster, too, and do
 * less if there is one; so the config has to allow it ({@code redis.cluster}). For one event loop.
 */
public final class ClusterCommands {

    /** Clients recognize this text, and go on without a cluster. */
    private static final String DISABLED = "ERR This instance has cluster support disabled";

    private final LoopContext loop;
    private final LongCommands longCommands;
    private final boolean isOn;
    private final @Nullable String advertisedHost;
    private final int advertisedPort;
    /** What names the node, in the form of Redis. */
    private final String id;

    public ClusterCommands(LoopContext loop, LongCommands longCommands) {
        this.loop = loop;
        this.longCommands = longCommands;
        this.isOn = loop.settings().cluster();
        this.advertisedHost = loop.settings().advertisedHost();
        this.advertisedPort = loop.settings().advertisedPort();
        this.id = Sha1.hex(loop.service().cluster().nodeName().getBytes(StandardCharsets.UTF_8));
    }

    public void addTo(CommandTable table) {
        table.group("cluster")
                .add("cluster", -2, Keys.NONE, Access.SOME, "Describes a cluster of one shard.", Command.SUBCOMMANDS)
                .add("cluster|slots", 2, Keys.NONE, Access.SOME, "Returns which node has which slots.", ifOn(this::slots))
                .add("cluster|shards", 2, Keys.NONE, Access.SOME, "Returns the shards.", ifOn(this::shards))
                .add("cluster|nodes", 2, Keys.NONE, Access.SOME, "Describes the nodes.", ifOn((client, request, reply) -> {
                    StringBuilder nodes = new StringBuilder(id + " " + host(client) + ":" + port(client) + "@0 myself,master - 0 0 1 connected 0-" + (HashSlot.COUNT - 1) + "\n");
                    others().forEach(node -> nodes.append(id(node)).append(' ').append(node.host()).append(':').append(node.port()).append("@0 slave ").append(id)
                            .append(" 0 0 1 connected\n"));
                    reply.document(nodes.toString());
                }))
                .add("cluster|info", 2, Keys.NONE, Access.SOME, "Says that all slots are there.", ifOn((client, request, reply) -> reply.document(
                        "cluster_state:ok\r\ncluster_slots_assigned:" + HashSlot.COUNT + "\r\ncluster_slots_ok:" + HashSlot.COUNT
                                + "\r\ncluster_slots_pfail:0\r\ncluster_slots_fail:0\r\ncluster_known_nodes:1\r\ncluster_size:1\r\n"
                                + "cluster_current_epoch:1\r\ncluster_my_epoch:1\r\n")))
                .add("cluster|myid", 2, Keys.NONE, Access.SOME, "Returns the id of the node.", ifOn((client, request, reply) -> reply.text(id)))
                .add("cluster|keyslot", 3, Keys.NONE, Access.SOME, "Returns the slot of a key.", ifOn((client, request, reply) -> {
                    byte[] key = request.copy(2);
                    reply.number(HashSlot.of(key, 0, key.length));
                }))
                .add("cluster|countkeysinslot", 3, Keys.NONE, Access.LIST_ALL, When.NEVER, "Counts the keys of a slot.", ifOn((client, request, reply) ->
                        find(client, request, slot(request, "ERR Invalid slot"), Long.MAX_VALUE, (keys, into) -> into.number(keys.size()))))
                .add("cluster|getkeysinslot", 4, Keys.NONE, Access.LIST_ALL, When.NEVER, "Returns keys of a slot.", ifOn((client, request, reply) -> {
                    String error = "ERR Invalid slot or number of keys";
                    find(client, request, slot(request, error), Arguments.atLeast(0, request, 3, error), (keys, into) -> {
                        into.array(keys.size());
                        keys.forEach(into::bytes);
                    });
                }))
                .add("cluster|help", 2, Keys.NONE, Access.SOME, "Lists the subcommands.", (client, request, reply) -> reply.texts(table.help("cluster")))
                .add("readonly", 1, Keys.NONE, Access.SOME, "Does nothing: the node has all keys.", ifOn((client, request, reply) -> reply.ok()))
                .add("readwrite", 1, Keys.NONE, Access.SOME, "Does nothing.", ifOn((client, request, reply) -> reply.ok()))
                .add("asking", 1, Keys.NONE, Access.SOME, "Does nothing: no slot ever moves.", ifOn((client, request, reply) -> reply.ok()));
    }

    private Handler ifOn(Handler handler) {
        return isOn ? handler : (client, request, reply) -> {
            throw new CommandException(DISABLED);
        };
    }

    // ---- the node, at the address that the config has for it, or else by which the client has found it

    private String host(Client client) {
        return advertisedHost != null ? advertisedHost : client.connection().channel().localAddress() instanceof InetSocketAddress address ? address.getAddress().getHostAddress().split("%", 2)[0] : "";
    }

    private int port(Client client) {
        return advertisedPort != 0 ? advertisedPort : client.connection().channel().localAddress() instanceof InetSocketAddress address ? address.getPort() : 0;
    }

    private void slots(Client client, Request request, Reply reply) {
        Collection<ClientAddress> others = others();
        reply.array(1);
        reply.array(3L + others.size());
        reply.number(0);
        reply.number(HashSlot.COUNT - 1);
        reply.array(4);
        reply.text(host(client));
        reply.number(port(client));
        reply.text(id);
        reply.array(0);
        for (ClientAddress node : others) {
            reply.array(4);
            reply.text(node.host());
            reply.number(node.port());
            reply.text(id(node));
            reply.array(0);
        }
    }

    /** The other nodes, to which clients are sent for strong keys. Clients go nowhere else than to nodes that they know. */
    private Collection<ClientAddress> others() {
        ClientAddresses addresses = loop.service().addresses();
        return addresses == null ? List.of() : addresses.all();
    }

    private static String id(ClientAddress node) {
        return Sha1.hex(node.node().toString().getBytes(StandardCharsets.UTF_8));
    }

    private void shards(Client client, Request request, Reply reply) {
        reply.array(1);
        reply.map(2);
        reply.text("slots");
        reply.array(2);
        reply.number(0);
        reply.number(HashSlot.COUNT - 1);
        reply.text("nodes");
        reply.array(1);
        reply.map(7);
        for (List<String> field : List.of(List.of("id", id), List.of("ip", host(client)), List.of("endpoint", host(client)), List.of("role", "master"),
                List.of("health", "online"))) {
            reply.text(field.get(0));
            reply.text(field.get(1));
        }
        reply.text("port");
        reply.number(port(client));
        reply.text("replication-offset");
        reply.number(0);
    }

    // ---- the keys of a slot

    private static int slot(Request request, String error) throws CommandException {
        long slot = Arguments.atLeast(0, request, 2, error);
        if (slot >= HashSlot.COUNT) {
            throw new CommandException(error);
        }
        return (int) slot;
    }

    @FunctionalInterface
    private interface KeysWriter {
        void write(List<byte[]> keys, Reply reply);
    }

    /** Looks at all keys: they are not sorted by slots. */
    private void find(Client client, Request request, int slot, long most, KeysWriter writer) throws CommandException {
        CursorScan scan = loop.cache().scan(client.database(), 0, Long.MAX_VALUE, (bytes, from, to) -> HashSlot.of(bytes, from, to) == slot);
        longCommands.start(client, () -> scan.keys().size() < most && scan.keyBytes() <= Reply.MAX_BYTES && scan.step(), request,
                (sameClient, sameRequest, into) -> writer.write(scan.keys().subList(0, (int) Math.min(most, scan.keys().size())), into));
    }
}
