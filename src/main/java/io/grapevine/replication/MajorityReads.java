package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.protocol.ReplicationMessage.KeyState;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Compares single keys with other members, for reads that a majority confirms, and answers such comparisons.
 *
 * <p>A member agrees if it shows nothing that this node has not heard of, and does not know of the end of what this node shows. Then this node's
 * state of the key contains that member's. Whatever a majority held when the read began is known to one of those that agree.
 *
 * <p>A member that knows more brings this node up to date: its entry is fetched, or the end of the old one is merged. Then the members are asked
 * anew.
 */
final class MajorityReads {

    /** The most reads that wait at a time. */
    static final int MAX_RUNNING = 4_096;
    private static final long SHORTEST_PAUSE_NANOS = 2_000_000L;
    private static final long LONGEST_PAUSE_NANOS = 100_000_000L;

    /** Fetches an entry that a member has. */
    interface Fetch {
        void from(Now now, PeerState holder, Dot dot);
    }

    private final OrMap map;
    private final PeerTable peerTable;
    private final ReplicationOutput wire;
    private final Fetch fetch;
    private final ToLongFunction<Origin> roundTrips;
    private final Map<Integer, MajorityRead> running = new LinkedHashMap<>();
    private int lastRound;

    /** @param roundTrips how long a question to a member and its answer take; 0 if that is not known */
    MajorityReads(OrMap map, PeerTable peerTable, ReplicationOutput wire, Fetch fetch, ToLongFunction<Origin> roundTrips) {
        this.map = map;
        this.peerTable = peerTable;
        this.wire = wire;
        this.fetch = fetch;
        this.roundTrips = roundTrips;
    }

    /** Asks the members that have not agreed yet, if it is time to. */
    void advance(Now now, MajorityRead read) {
        if (read.isConfirmed() || read.round == 0 && running.size() >= MAX_RUNNING) {
            return;
        }
        if (read.round == 0 || read.isOutdated) {
            end(read);
            lastRound = lastRound == Integer.MAX_VALUE ? 1 : lastRound + 1;
            read.beginRound(lastRound, map.live(read.keyHash, now.nanos()));
            read.pauseNanos = SHORTEST_PAUSE_NANOS;
            running.put(lastRound, read);
        } else if (now.nanos() - read.triedNanos < read.pauseNanos) {
            return;
        } else {
            read.pauseNanos = Math.min(LONGEST_PAUSE_NANOS, 2 * read.pauseNanos);
        }
        read.triedNanos = now.nanos();
        for (PeerState member : members(read)) {
            if (!read.agreeing.contains(member.peer().name()) && isDue(now, read, member.origin)) {
                read.askedNanos.put(member.origin, now.nanos());
                wire.send(member.address(), new KeyState(read.round, false, read.keyHash, read.dot(), false));
            }
        }
    }

    /** A near member is asked again soon, and a far one not before its answer can be here. */
    private boolean isDue(Now now, MajorityRead read, Origin member) {
        Long askedNanos = read.askedNanos.get(member);
        return askedNanos == null || now.nanos() - askedNanos >= roundTrips.applyAsLong(member) / 4 * 5;
    }

    private List<PeerState> members(MajorityRead read) {
        Set<String> among = read.quorum.among();
        return among == null ? peerTable.chooseRandom(peerTable.size()) : peerTable.named(among);
    }

    void end(MajorityRead read) {
        running.remove(read.round);
    }

    /** @param ready whether this node holds what the cluster held when it started. If not, it must not count towards a majority */
    void onState(Now now, PeerState from, KeyState said, boolean ready) {
        if (said.answer()) {
            onAnswer(now, from, said);
        } else if (ready) {
            Entry entry = map.live(said.keyHash(), now.nanos());
            Dot theirs = said.shown();
            boolean ended = theirs != null && map.dots().state(theirs) == OrMap.State.DEAD;
            wire.send(from.address(), new KeyState(said.request(), true, said.keyHash(), entry == null ? null : entry.dot(), ended));
        }
    }

    private void onAnswer(Now now, PeerState from, KeyState said) {
        MajorityRead read = running.get(said.request());
        if (read == null || read.keyHash != said.keyHash()) {
            return;
        }
        Dot theirs = said.shown();
        Dot mine = read.dot();
        if (theirs != null && map.dots().state(theirs) == OrMap.State.UNKNOWN) {
            read.isOutdated = true;
            fetch.from(now, from, theirs);
        } else if (said.ended() && mine != null) {
            // What the member shows instead, if anything, is known here. So no value is given up for one that is missing.
            read.isOutdated = true;
            map.mergeDead(now, List.of(mine), RemovalCause.UNKNOWN);
        } else if (theirs == null || theirs.equals(mine) || isShown(now, read)) {
            read.agreeing.add(from.peer().name());
        } else {
            // Their entry may have arrived here after the round began.
            read.isOutdated = true;
        }
    }

    private boolean isShown(Now now, MajorityRead read) {
        Entry entry = map.live(read.keyHash, now.nanos());
        return Objects.equals(entry == null ? null : entry.dot(), read.dot());
    }
}
