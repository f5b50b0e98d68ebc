package io.grapevine.redis.sentinel;

import io.grapevine.redis.failover.RedisNode;
import io.grapevine.redis.failover.Topology;
import io.grapevine.redis.sentinel.Sentinel.Event;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A name that clients ask a sentinel for, and the nodes behind it. */
final class Master {

    private final String name;
    private final Function<Topology, @Nullable RedisNode> rule;
    private final Function<Topology, List<RedisNode>> replicaRule;
    /** Stands in until a node has been named. No client is connected before. */
    private RedisNode node = new RedisNode("", "", 0, 0, 0, 0);
    private List<RedisNode> replicas = List.of();
    private boolean isUp;
    private long epoch;

    Master(String name, Function<Topology, @Nullable RedisNode> rule, Function<Topology, List<RedisNode>> replicaRule) {
        this.name = name;
        this.rule = rule;
        this.replicaRule = replicaRule;
    }

    String name() {
        return name;
    }

    /** The node that clients should use, or else the last such node. */
    RedisNode node() {
        return node;
    }

    List<RedisNode> replicas() {
        return replicas;
    }

    boolean isUp() {
        return isUp;
    }

    /** Rises with each switch. */
    long epoch() {
        return epoch;
    }

    /** Returns the events that announce the change, as a sentinel of Redis publishes them. */
    List<Event> update(Topology topology) {
        RedisNode next = rule.apply(topology);
        RedisNode old = node;
        boolean isSwitch = next != null && !next.hasAddressOf(old);
        List<Event> events = new ArrayList<>();
        if (epoch > 0 && (isSwitch || isUp != (next != null))) {
            events.add(new Event(isSwitch || isUp ? "+sdown" : "-sdown", true, reached -> "master " + name + " " + address(old, reached)));
        }
        if (epoch > 0 && next != null && isSwitch) {
            events.add(new Event("+switch-master", true, reached -> name + " " + address(old, reached) + " " + address(next, reached)));
        }
        List<RedisNode> before = replicas;
        node = next == null ? old : next;
        replicas = replicaRule.apply(topology);
        if (epoch > 0) {
            lacking(before, replicas).filter(gone -> !gone.hasAddressOf(node)).forEach(gone -> events.add(ofReplica("+sdown", gone, node)));
            lacking(replicas, before).forEach(added -> events.add(ofReplica("+slave", added, node)));
        }
        epoch += isSwitch ? 1 : 0;
        isUp = next != null;
        return events;
    }

    /** Those of some nodes whose addresses the others lack. */
    private static Stream<RedisNode> lacking(List<RedisNode> nodes, List<RedisNode> others) {
        return nodes.stream().filter(one -> others.stream().noneMatch(one::hasAddressOf));
    }

    private Event ofReplica(String channel, RedisNode replica, RedisNode master) {
        return new Event(channel, false,
                reached -> "slave " + nameOf(replica, reached) + " " + address(replica, reached) + " @ " + name + " " + address(master, reached));
    }

    /** What Redis calls a replica. */
    static String nameOf(RedisNode replica, SocketAddress reached) {
        String host = replica.hostFor(reached);
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + replica.port();
    }

    private static String address(RedisNode of, SocketAddress reached) {
        return of.hostFor(reached) + " " + of.port();
    }
}
