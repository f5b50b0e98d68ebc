package io.grapevine.strong.sim;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The delays, losses and cuts between the machines. */
final class Network {

    enum Protocol { UDP, TCP }

    /** @param blocks tells for a sender and a receiver whether their packets are dropped */
    record Cut(Set<Protocol> protocols, BiPredicate<Machine, Machine> blocks) {}

    /** @param applies tells for a sender and a receiver whether their packets take that much longer */
    record Delay(long nanos, BiPredicate<Machine, Machine> applies) {}

    /** How much longer than usual a delayed packet takes at most. */
    private static final int MAX_DELAY_FACTOR = 30;

    private final Simulator simulator;
    private long latencyNanos;
    private final List<Cut> cuts = new ArrayList<>();
    private final List<Delay> delays = new ArrayList<>();
    /** The share of packets that are delayed for long, and of datagrams that are lost or duplicated. */
    private double roughness;
    private long streamDelayNanos;
    private @Nullable Machine rejecting;
    private int maxDatagramBytes = Integer.MAX_VALUE;
    /** When the last datagram was sent that has arrived, by sender and receiver. */
    private final Map<List<Machine>, Long> lastSentNanos = new HashMap<>();

    /** @param latencyNanos the average time of one way */
    Network(Simulator simulator, long latencyNanos) {
        this.simulator = simulator;
        this.latencyNanos = latencyNanos;
    }

    /** Both protocols, TCP alone or UDP alone. */
    static Set<Protocol> anyProtocols(Simulator simulator) {
        return simulator.chance(0.5) ? EnumSet.allOf(Protocol.class) : EnumSet.of(simulator.chance(0.7) ? Protocol.TCP : Protocol.UDP);
    }

    void setLatency(long nanos) {
        latencyNanos = nanos;
    }

    void setRoughness(double share) {
        roughness = share;
    }

    /** Delays TCP segments, but not datagrams, as overloaded event loops do. Gossip therefore does not measure this delay. */
    void setStreamDelay(long nanos) {
        streamDelayNanos = nanos;
    }

    long streamDelayNanos() {
        return streamDelayNanos;
    }

    /** Models a path with a small MTU on which fragments are lost. */
    void dropDatagramsAbove(int bytes) {
        maxDatagramBytes = bytes;
    }

    /** When the last datagram was sent that has arrived; 0 if none has. */
    long lastSentNanos(Machine from, Machine to) {
        return lastSentNanos.getOrDefault(List.of(from, to), 0L);
    }

    void add(Cut cut) {
        cuts.add(cut);
    }

    void add(Delay delay) {
        delays.add(delay);
    }

    /** By how much a slow link delays the packets of both protocols. */
    long linkDelayNanos(Machine from, Machine to) {
        long nanos = 0;
        for (Delay delay : delays) {
            nanos += from != to && delay.applies.test(from, to) ? delay.nanos : 0;
        }
        return nanos;
    }

    /** A firewall answers the segments for a machine with resets, and drops all its other packets. */
    void reject(Machine machine) {
        rejecting = machine;
        add(new Cut(EnumSet.allOf(Protocol.class), (from, to) -> from == machine || to == machine));
    }

    boolean rejects(Machine to) {
        return to == rejecting;
    }

    void remove(Cut cut) {
        cuts.remove(cut);
    }

    void heal() {
        cuts.clear();
        delays.clear();
        rejecting = null;
        roughness = 0;
        streamDelayNanos = 0;
        maxDatagramBytes = Integer.MAX_VALUE;
    }

    boolean blocks(Protocol protocol, Machine from, Machine to) {
        for (Cut cut : cuts) {
            if (from != to && cut.protocols.contains(protocol) && cut.blocks.test(from, to)) {
                return true;
            }
        }
        return false;
    }

    long latencyNanos() {
        return latencyNanos;
    }

    long nextDelayNanos() {
        long nanos = latencyNanos / 2 + simulator.random.nextLong(latencyNanos);
        return simulator.chance(roughness) ? nanos * simulator.random.nextInt(2, MAX_DELAY_FACTOR) : nanos;
    }

    /** Delivers a datagram once, or with bad luck never or twice. */
    void sendDatagram(Machine from, Machine to, int bytes, Runnable delivery) {
        if (bytes > maxDatagramBytes || blocks(Protocol.UDP, from, to) || simulator.chance(roughness)) {
            return;
        }
        long sentNanos = simulator.nanos();
        simulator.after(nextDelayNanos() + linkDelayNanos(from, to), () -> {
            lastSentNanos.put(List.of(from, to), sentNanos);
            delivery.run();
        });
        if (simulator.chance(roughness)) {
            simulator.after(nextDelayNanos() + linkDelayNanos(from, to), delivery);
        }
    }
}
