package io.grapevine.redis.sentinel;

import io.grapevine.redis.failover.RedisNode;
import io.grapevine.redis.failover.Topology;
import io.grapevine.redis.sentinel.Sentinel.Event;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A name that clients ask a sentinel for, and the node behind it. */
final class Master {

    private final String name;
    private final Function<Topology, @Nullable RedisNode> rule;
    /** Stands in until a node has been named. No client is connected before. */
    private RedisNode node = new RedisNode("", "", 0, 0, 0);
    private boolean isUp;
    private long epoch;

    Master(String name, Function<Topology, @Nullable RedisNode> rule) {
        this.name = name;
        this.rule = rule;
    }

    String name() {
        return name;
    }

    /** The node that clients should use, or else the last such node. */
    RedisNode node() {
        return node;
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
            events.add(new Event(isSwitch || isUp ? "+sdown" : "-sdown", reached -> "master " + name + " " + address(old, reached)));
        }
        if (epoch > 0 && next != null && isSwitch) {
            events.add(new Event("+switch-master", reached -> name + " " + address(old, reached) + " " + address(next, reached)));
        }
        epoch += isSwitch ? 1 : 0;
        node = next == null ? old : next;
        isUp = next != null;
        return events;
    }

    private static String address(RedisNode of, SocketAddress reached) {
        return of.hostFor(reached) + " " + of.port();
    }
}
