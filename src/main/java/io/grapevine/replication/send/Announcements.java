package io.grapevine.replication.send;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ByteBudget;
import io.grapevine.protocol.ReplicationMessage.Announce;
import io.grapevine.protocol.ReplicationMessage.Announcement;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.common.ReplicationSettings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Announces dots, so that members which lack the entry can fetch it. They go to members at fixed distances in the ring of
 * origins, so each member hears of a dot from equally many others. With random members, ln n announcements each would be needed
 * to reach everybody (Karp et al., "Randomized Rumor Spreading", 2000).
 *
 * <p>The size of a round is limited, whatever the rate of writes. What does not fit leaves in the next round, before dots that
 * are announced a second time.
 */
final class Announcements {

    static final int MAX_ANNOUNCED = 16_384;
    /** The most datagrams to one member in a round. */
    static final int MAX_DATAGRAMS_PER_ROUND = 64;
    private static final int MAX_ANNOUNCED_KILLS = 16;
    /** How long a dot waits, so that others can share its datagram and pushed entries can arrive. */
    static final long WAIT_NANOS = 20_000_000L;
    /** A dot is announced to {@code fanout} members and this many more. */
    static final int MORE_THAN_FANOUT = 1;
    /** How many members get the announcement again after an interval, because the first one may be lost. */
    static final int TOLD_AGAIN = 1;

    private final ReplicationSettings settings;
    private final OrMap map;
    private final Regions regions;
    private final ReplicationOutput wire;
    private final ArrayDeque<AnnouncedDot> fresh = new ArrayDeque<>();
    /** Dots to announce at the next interval: those that were announced once, and those that were pushed. */
    private final ArrayDeque<AnnouncedDot> again = new ArrayDeque<>();
    private long flushNanos = Deadlines.NEVER;

    private record AnnouncedDot(Dot dot, List<Dot> kills, int hops) {}

    Announcements(ReplicationSettings settings, OrMap map, Regions regions, ReplicationOutput wire) {
        this.settings = settings;
        this.map = map;
        this.regions = regions;
        this.wire = wire;
    }

    /** Adds a dot to announce. Returns false if there are too many. */
    boolean add(Dot dot, List<Dot> kills, int hops) {
        return !isFull() && fresh.add(new AnnouncedDot(dot, few(kills), hops));
    }

    /**
     * Adds a dot whose entry is pushed to some members. It is announced at the next interval, for members that the push did not
     * reach.
     */
    boolean addPushed(Dot dot, List<Dot> kills, int hops) {
        return !isFull() && again.add(new AnnouncedDot(dot, few(kills), hops));
    }

    /** More of them are left to an exchange. */
    private static List<Dot> few(List<Dot> kills) {
        return kills.size() <= MAX_ANNOUNCED_KILLS ? kills : List.of();
    }

    private boolean isFull() {
        return again.size() + fresh.size() >= MAX_ANNOUNCED;
    }

    /** Announces the dots that have waited long enough. */
    void flush(Now now) {
        if (fresh.isEmpty()) {
            return;
        }
        if (flushNanos == Deadlines.NEVER) {
            flushNanos = now.nanos() + WAIT_NANOS;
        } else if (Deadlines.isDue(now.nanos(), flushNanos)) {
            Round round = new Round();
            again.addAll(round.take(fresh));
            round.send(settings.fanout() + MORE_THAN_FANOUT);
            flushNanos = fresh.isEmpty() ? Deadlines.NEVER : now.nanos() + settings.intervalNanos();
        }
    }

    /** When {@link #flush} is due. */
    long nextWakeupNanos() {
        return flushNanos;
    }

    /** Announces dots for the second time. Called once per interval. */
    void onTick() {
        Round round = new Round();
        round.take(again);
        round.send(TOLD_AGAIN);
    }

    /** The datagrams of one round, the same for each receiver. */
    private final class Round {
        private final List<Announce> datagrams = new ArrayList<>();
        private List<Announcement> batch = new ArrayList<>();
        private ByteBudget budget = budget();

        private ByteBudget budget() {
            return new ByteBudget(map.self(), new Announce(List.of()), settings.payloadBytes());
        }

        /** Takes as many dots from the head of the queue as fit, and drops those whose entry has ended. */
        List<AnnouncedDot> take(ArrayDeque<AnnouncedDot> queue) {
            List<AnnouncedDot> taken = new ArrayList<>();
            for (AnnouncedDot next = queue.peek(); next != null; next = queue.peek()) {
                Entry entry = map.dots().entry(next.dot);
                if (entry != null) {
                    if (!fits(next, entry.wholeBytes())) {
                        return taken;
                    }
                    taken.add(next);
                }
                queue.remove();
            }
            return taken;
        }

        private boolean fits(AnnouncedDot next, int blockBytes) {
            Announcement whole = new Announcement(next.dot, blockBytes, next.kills, next.hops);
            return tryTake(whole) || turn() && (tryTake(whole)
                    || tryTake(new Announcement(next.dot, blockBytes, List.of(), next.hops)));
        }

        private boolean tryTake(Announcement announcement) {
            return budget.tryTake(announcement) && batch.add(announcement);
        }

        /** Begins another datagram. Returns false if the round has as many as it may. */
        private boolean turn() {
            if (datagrams.size() + 1 >= MAX_DATAGRAMS_PER_ROUND) {
                return false;
            }
            close();
            return true;
        }

        private void close() {
            if (!batch.isEmpty()) {
                datagrams.add(new Announce(batch));
                batch = new ArrayList<>();
                budget = budget();
            }
        }

        void send(int members) {
            close();
            if (datagrams.isEmpty()) {
                return;
            }
            List<PeerState> fingers = regions.ringNeighbours(settings.fanout() + MORE_THAN_FANOUT);
            for (PeerState peerState : fingers.subList(0, Math.min(members, fingers.size()))) {
                datagrams.forEach(announce -> wire.send(peerState.address(), announce));
            }
        }
    }
}
