package io.grapevine.redis.sentinel;

import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.failover.RedisNode;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.scripts.Sha1;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** SENTINEL, INFO and ROLE, for one client. Fields have the order of Redis, because some clients read them by their position. */
final class SentinelCommands {

    private static final List<String> SUBCOMMANDS = List.of("GET-MASTER-ADDR-BY-NAME <name>", "MASTERS", "MASTER <name>", "REPLICAS <name>", "SENTINELS <name>",
            "CKQUORUM <name>", "MYID", "HELP");
    private static final String NO_MASTER = "this sentinel reaches no node that is ready, or no majority of the voters";

    private final Sentinel sentinel;
    private final SocketAddress reached;

    SentinelCommands(Sentinel sentinel, SocketAddress reached) {
        this.sentinel = sentinel;
        this.reached = reached;
    }

    void sentinel(Request request, Reply reply) throws CommandException {
        switch (SentinelSession.word(request, 1)) {
            case "get-master-addr-by-name", "get-primary-addr-by-name" -> address(request, reply);
            case "masters", "primaries" -> {
                reply.array(sentinel.masters().size());
                sentinel.masters().forEach(master -> describe(master, reply));
            }
            case "master", "primary" -> describe(master(request), reply);
            case "replicas", "slaves" -> {
                Master master = master(request);
                // node-redis asks the next sentinel only after an error.
                if (!master.isUp()) {
                    throw noMaster();
                }
                reply.array(master.replicas().size());
                master.replicas().forEach(replica -> describeReplica(replica, master.node(), reply));
            }
            case "sentinels" -> {
                master(request);
                reply.array(sentinel.others().size());
                sentinel.others().forEach(other -> describe(other, reply));
            }
            case "ckquorum" -> {
                if (!master(request).isUp()) {
                    throw new CommandException("NOQUORUM " + NO_MASTER);
                }
                reply.simple("OK " + (sentinel.others().size() + 1) + " usable Sentinels. Quorum and failover authorization can be reached");
            }
            case "myid" -> reply.text(id(sentinel.nodeName()));
            case "help" -> reply.texts(SUBCOMMANDS);
            case "failover" -> throw new CommandException("ERR the nodes choose the primary by themselves; to move its clients, stop it with SIGTERM");
            default -> throw new CommandException("ERR unknown subcommand '" + request.text(1, SentinelSession.MAX_SHOWN_BYTES) + "' of SENTINEL; allowed: "
                    + String.join(", ", SUBCOMMANDS));
        }
    }

    /** The error that sends a client to the next sentinel in its list. */
    static CommandException noMaster() {
        return new CommandException("MASTERDOWN " + NO_MASTER + "; ask another sentinel");
    }

    private void address(Request request, Reply reply) throws CommandException {
        Master master = sentinel.master(name(request));
        if (master == null || !master.isUp()) {
            reply.noArray();
        } else {
            reply.texts(List.of(master.node().hostFor(reached), Integer.toString(master.node().port())));
        }
    }

    private static String name(Request request) throws CommandException {
        if (request.count() != 3) {
            throw CommandException.wrongArity("sentinel|" + SentinelSession.word(request, 1));
        }
        return request.text(2);
    }

    private Master master(Request request) throws CommandException {
        Master master = sentinel.master(name(request));
        if (master == null) {
            // Clients look for the first words.
            throw new CommandException("ERR No such master with that name; allowed: " + String.join(", ", names()));
        }
        return master;
    }

    private List<String> names() {
        return sentinel.masters().stream().map(Master::name).toList();
    }

    private void describe(Master master, Reply reply) {
        List<String> fields = head(master.name(), master.node(), master.node().port(), master.isUp() ? "master" : "s_down,o_down,master");
        fields.addAll(List.of("info-refresh", "0", "role-reported", "master", "role-reported-time", "0", "config-epoch", Long.toString(master.epoch()),
                "num-slaves", Integer.toString(master.replicas().size()), "num-other-sentinels", Integer.toString(sentinel.others().size()), "quorum", "1",
                "failover-timeout", "3000", "parallel-syncs", "1"));
        write(fields, reply);
    }

    private void describeReplica(RedisNode replica, RedisNode master, Reply reply) {
        List<String> fields = head(Master.nameOf(replica, reached), replica, replica.port(), "slave");
        fields.addAll(List.of("info-refresh", "0", "role-reported", "slave", "role-reported-time", "0", "master-link-down-time", "0", "master-link-status", "ok",
                "master-host", master.hostFor(reached), "master-port", Integer.toString(master.port()), "slave-priority", "100", "slave-repl-offset", "0",
                "replica-announced", "1"));
        write(fields, reply);
    }

    private void describe(RedisNode other, Reply reply) {
        List<String> fields = head(id(other.name()), other, other.sentinelPort(), "sentinel");
        fields.addAll(List.of("last-hello-message", "0", "voted-leader", "?", "voted-leader-epoch", "0"));
        write(fields, reply);
    }

    private List<String> head(String name, RedisNode node, int port, String flags) {
        return new ArrayList<>(List.of("name", name, "ip", node.hostFor(reached), "port", Integer.toString(port), "runid", id(node.name()), "flags", flags,
                "link-pending-commands", "0", "link-refcount", "1", "last-ping-sent", "0", "last-ok-ping-reply", "0", "last-ping-reply", "0",
                "down-after-milliseconds", "3000"));
    }

    private static void write(List<String> fields, Reply reply) {
        reply.map(fields.size() / 2);
        fields.forEach(reply::text);
    }

    private static String id(String nodeName) {
        return Sha1.hex(nodeName.getBytes(StandardCharsets.UTF_8));
    }

    void role(Reply reply) {
        reply.array(2);
        reply.text("sentinel");
        reply.texts(names());
    }

    void info(Request request, Reply reply) {
        List<String> sections = new ArrayList<>();
        if (isAsked(request, "server")) {
            sections.add("# Server\r\nredis_version:" + CommandTable.REDIS_VERSION + "\r\nredis_mode:sentinel\r\nrun_id:" + id(sentinel.nodeName()) + "\r\ntcp_port:"
                    + (reached instanceof InetSocketAddress address ? address.getPort() : 0) + "\r\nuptime_in_seconds:"
                    + TimeUnit.NANOSECONDS.toSeconds(sentinel.uptimeNanos()) + "\r\n");
        }
        if (isAsked(request, "clients")) {
            sections.add("# Clients\r\nconnected_clients:" + sentinel.connectionCount() + "\r\n");
        }
        if (isAsked(request, "sentinel")) {
            StringBuilder text = new StringBuilder("# Sentinel\r\nsentinel_masters:" + sentinel.masters().size() + "\r\nsentinel_tilt:0\r\n");
            for (int i = 0; i < sentinel.masters().size(); i++) {
                Master master = sentinel.masters().get(i);
                text.append("master").append(i).append(":name=").append(master.name()).append(",status=").append(master.isUp() ? "ok" : "odown").append(",address=")
                        .append(master.node().hostFor(reached)).append(':').append(master.node().port()).append(",slaves=").append(master.replicas().size())
                        .append(",sentinels=").append(sentinel.others().size() + 1).append("\r\n");
            }
            sections.add(text.toString());
        }
        reply.document(String.join("\r\n", sections));
    }

    private static boolean isAsked(Request request, String section) {
        return request.count() == 1 || IntStream.range(1, request.count())
                .anyMatch(i -> request.is(i, section) || request.is(i, "all") || request.is(i, "default") || request.is(i, "everything"));
    }
}
