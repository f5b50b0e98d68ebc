package io.grapevine.replication.send;

import io.grapevine.base.Now;
import io.grapevine.base.OpenAddressingIndex;
import io.grapevine.base.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The peers of this node: all members that are alive or suspect.
 *
 * <p>Only adding and removing a peer takes time that grows with the number of peers. The peers whose digest differs are kept in a
 * list of their own.
 */
public final class PeerTable {

    private final RandomGenerator random;
    private final OpenAddressingIndex<Origin, PeerSummary> byOrigin = new OpenAddressingIndex<>(row -> row.origin);
    private final List<PeerSummary> list = new ArrayList<>();
    private final List<PeerState> differing = new ArrayList<>();
    /** The result of the last call of {@link #ringNeighbours}. */
    private final List<PeerState> ringNeighbours = new ArrayList<>();
    /** The origin for which {@link #ringNeighbours} was computed; null when peers were added or removed since. */
    private @Nullable Origin ringNeighboursOf;
    /** The result of {@link #everybody}; null when peers were added or removed since. */
    private @Nullable List<PeerState> everybody;

    public PeerTable(RandomGenerator random) {
        this.random = random;
    }

    /**
     * Adds a peer, or updates its record.
     *
     * @param stranger whether this node has to compare itself with a new peer before the peer counts as known
     */
    public void add(Now now, PeerRecord peer, boolean stranger) {
        PeerSummary known = byOrigin.get(peer.origin());
        if (known != null) {
            known.follow(peer);
        } else {
            PeerSummary row = new PeerSummary(peer, now.nanos());
            row.needsExchange = stranger;
            byOrigin.put(row);
            list.add(row);
            ringNeighboursOf = null;
            everybody = null;
        }
    }

    /** Removes a peer. Returns its state, or null if it had none. */
    public @Nullable PeerState remove(Origin origin) {
        PeerSummary row = byOrigin.remove(origin);
        if (row == null) {
            return null;
        }
        list.remove(row);
        ringNeighboursOf = null;
        everybody = null;
        PeerState peerState = row.peerStateIfAny();
        if (peerState != null) {
            peerState.gone = true;
        }
        return peerState;
    }

    public void clear() {
        met().forEach(peerState -> peerState.gone = true);
        list.clear();
        byOrigin.clear();
        differing.clear();
        ringNeighboursOf = null;
        everybody = null;
    }

    public @Nullable PeerState get(Origin origin) {
        PeerSummary row = byOrigin.get(origin);
        return row == null ? null : row.peerState();
    }

    public @Nullable PeerSummary summary(Origin origin) {
        return byOrigin.get(origin);
    }

    public boolean contain(Origin origin) {
        return byOrigin.get(origin) != null;
    }

    /** All peers, in no particular order. */
    public Collection<PeerSummary> all() {
        return list;
    }

    /** The peers with which this node has exchanged messages. */
    public Stream<PeerState> met() {
        return list.stream().map(PeerSummary::peerStateIfAny).filter(Objects::nonNull);
    }

    public int size() {
        return list.size();
    }

    /** Notes that the peer's digest differs from this node's digest. */
    public void differs(Now now, PeerState peerState) {
        peerState.differs = true;
        peerState.differsSinceNanos = now.nanos();
        if (!peerState.isListedDiffering) {
            peerState.isListedDiffering = true;
            differing.add(peerState);
        }
    }

    /** The peers whose last known digest differs from this node's digest. */
    public List<PeerState> differing() {
        differing.removeIf(peerState -> {
            peerState.isListedDiffering = peerState.differs && !peerState.gone;
            return !peerState.isListedDiffering;
        });
        return differing;
    }

    /** The peers with these names. */
    public List<PeerState> named(Set<String> names) {
        return all().stream().filter(peer -> names.contains(peer.name())).map(PeerSummary::peerState).toList();
    }

    /** Chooses {@code count} different peers, or all if there are fewer. */
    public List<PeerState> chooseRandom(int count) {
        return count < list.size() ? chooseRandom(list, count) : everybody();
    }

    /** Each write is sent to all of them in a small cluster, so the list is kept. */
    private List<PeerState> everybody() {
        List<PeerState> known = everybody;
        if (known == null) {
            known = list.stream().map(PeerSummary::peerState).toList();
            everybody = known;
        }
        return known;
    }

    /** Chooses {@code count} different peers of a list, or all if there are fewer. Changes the order of the list. */
    public List<PeerState> chooseRandom(List<PeerSummary> from, int count) {
        int size = Math.min(count, from.size());
        if (size < from.size()) {
            for (int i = 0; i < size; i++) {
                Collections.swap(from, i, i + random.nextInt(from.size() - i));
            }
        }
        List<PeerState> chosen = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            chosen.add(from.get(i).peerState());
        }
        return chosen;
    }

    /**
     * The peers that follow {@code of} in the ring of origins at exponentially growing distances, the nearest first:
     * {@code count} of them, or all if there are fewer.
     *
     * <p>If all members know the same members, each of them is chosen by equally many others, so nobody is left out.
     */
    List<PeerState> ringNeighbours(Origin of, int count) {
        if (!of.equals(ringNeighboursOf)) {
            ringNeighboursOf = of;
            ringNeighbours.clear();
            ringNeighbours.addAll(ringNeighbours(list, of, count));
        }
        return ringNeighbours;
    }

    /** As {@link #ringNeighbours(Origin, int)}, in a ring of some peers only. */
    static List<PeerState> ringNeighbours(List<PeerSummary> among, Origin of, int count) {
        List<PeerState> neighbours = new ArrayList<>();
        List<PeerSummary> ring = new ArrayList<>(among);
        ring.sort(Comparator.comparing((PeerSummary row) -> row.origin, of.ring()));
        double step = StrictMath.pow(ring.size() + 1.0, 1.0 / count);
        double distance = 1;
        for (int place = 0; place < ring.size() && neighbours.size() < count; place = Math.max(place + 1, (int) distance - 1)) {
            neighbours.add(ring.get(place).peerState());
            distance *= step;
        }
        return neighbours;
    }
}
