package io.grapevine.tools.sim;

import io.grapevine.base.Address;
import io.grapevine.node.Datagram;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The network between the hosts: their addresses, and the delay, loss, duplication and reordering of datagrams. */
final class Network {

    /** Receives the datagrams that arrive. */
    interface Arrival {
        void to(ProcessRun to, ProcessRun from, byte[] bytes, long transitNanos);
    }

    private final EventSchedule agenda;
    private final SplittableRandom random;
    private final Arrival arrival;
    private final Map<Address, Host> hosts = new LinkedHashMap<>();
    final Partitions partitions = new Partitions();
    LinkConditions links;
    RegionLinks regions = RegionLinks.NONE;

    private long lastLossNanos = -1;
    long lost;
    long duplicated;
    long delivered;
    /** Datagrams that were sent from one region to another, and the bytes of these and of stream frames. */
    long farDatagrams;
    long farBytes;

    Network(EventSchedule agenda, SplittableRandom random, LinkConditions links, Arrival arrival) {
        this.agenda = agenda;
        this.random = random;
        this.links = links;
        this.arrival = arrival;
    }

    void attach(Host host) {
        hosts.put(host.address, host);
    }

    void detach(Host host) {
        hosts.remove(host.address);
    }

    @Nullable Host at(Address address) {
        return hosts.get(address);
    }

    boolean blocked(Host from, Host to) {
        return partitions.blocks(from, to, agenda.nanos());
    }

    /** Whether the network has neither lost nor blocked anything since then. */
    boolean isClearSince(long sinceNanos) {
        return lastLossNanos < sinceNanos && partitions.noneSince(sinceNanos);
    }

    /** Counts a corrupted datagram as lost. */
    void countAsLost() {
        lastLossNanos = agenda.nanos();
    }

    long delayNanos() {
        return links.minDelayNanos() + random.nextLong(links.maxDelayNanos() - links.minDelayNanos() + 1);
    }

    /** How long a datagram or frame takes from one host to another. */
    long delayNanos(Host from, @Nullable Host to) {
        return delayNanos() + (to != null && regions.areApart(from, to) ? regions.regionDelayNanos() : 0);
    }

    private boolean loses() {
        boolean loses = links.loss() > 0 && random.nextDouble() < links.loss();
        if (loses) {
            lastLossNanos = agenda.nanos();
        }
        return loses;
    }

    boolean loses(Host from, @Nullable Host to) {
        if (loses()) {
            return true;
        }
        boolean loses = regions.regionLoss() > 0 && to != null && regions.areApart(from, to) && random.nextDouble() < regions.regionLoss();
        if (loses) {
            lastLossNanos = agenda.nanos();
        }
        return loses;
    }

    /** Counts bytes that leave one host for another, if they cross a long link. */
    void countFar(Host from, @Nullable Host to, int datagrams, int bytes) {
        if (to != null && regions.areApart(from, to)) {
            farDatagrams += datagrams;
            farBytes += bytes;
        }
    }

    void send(ProcessRun from, Datagram datagram) {
        countFar(from.host, hosts.get(datagram.to()), 1, datagram.bytes().length);
        transmit(from, datagram);
        if (links.duplication() > 0 && random.nextDouble() < links.duplication()) {
            duplicated++;
            transmit(from, datagram);
        }
    }

    private void transmit(ProcessRun from, Datagram datagram) {
        Host to = hosts.get(datagram.to());
        if (loses(from.host, to)) {
            lost++;
            return;
        }
        long way = delayNanos(from.host, to);
        if (links.reordering() > 0 && random.nextDouble() < links.reordering()) {
            way += random.nextLong(LinkConditions.HELD_BACK * links.maxDelayNanos() + 1);
        }
        long sentNanos = agenda.nanos();
        agenda.in(way, () -> arrive(from, datagram, sentNanos));
    }

    private void arrive(ProcessRun from, Datagram datagram, long sentNanos) {
        Host host = hosts.get(datagram.to());
        @Nullable ProcessRun to = host == null ? null : host.run;
        if (host == null || to == null || !to.up || blocked(from.host, host)) {
            lost++;
            return;
        }
        long nanos = agenda.nanos();
        if (to.isPaused(nanos)) {
            if (!to.isStandstill()) {
                agenda.at(to.pausedUntilNanos, () -> arrive(from, datagram, sentNanos));
            }
            return;
        }
        delivered++;
        arrival.to(to, from, datagram.bytes(), nanos - sentNanos);
    }
}
