package io.grapevine.replication.send;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.Quorum;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers that wait for entries which were only announced, because they are too long for datagrams. A peer acknowledges an announcement before it has fetched the entry, so it is
 * asked whether it has ({@link CopyQuery}). It is also asked for each message, which must not be evicted before.
 */
public final class FetchedEntries {

    private final CopyQueries queries;
    private final PeerTable peerTable;
    private final List<FetchQuery> asked = new ArrayList<>();

    private static final class FetchQuery {
        final Origin peer;
        final PendingChange change;

        @Nullable
        CopyQuery query;

        boolean isDone;
        boolean isResent;

        FetchQuery(Origin peer, PendingChange change) {
            this.peer = peer;
            this.change = change;
        }
    }

    public FetchedEntries(CopyQueries queries, PeerTable peerTable) {
        this.queries = queries;
        this.peerTable = peerTable;
    }

    /**
     * A peer has acknowledged the announcement of this entry. Releases the change when the peer has the entry.
     *
     * @return false if the peer is full and fetches nothing, or too many queries are running
     */
    boolean tryAwait(Now now, Origin peer, PendingChange change, Dot entry) {
        PeerState peerState = peerTable.get(peer);
        if (peerState == null || peerState.isFull()) {
            return false;
        }
        FetchQuery next = new FetchQuery(peer, change);
        Quorum receiver = Quorum.of(2, Collections.singleton(peerState.peer().name()));
        CopyQuery query = new CopyQuery(entry, false, receiver, () -> next.isDone = true);
        if (!queries.begin(now, query)) {
            return false;
        }
        next.query = query;
        return asked.add(next);
    }

    /** Whether the answer waits until the peer has fetched an entry. */
    boolean holdsBack(Origin peer, PendingReply answer) {
        return asked.stream().anyMatch(each -> each.peer.equals(peer) && each.change.holdsBack(answer));
    }

    /** No answer waits any more until the peer has fetched something. */
    void release(Origin peer) {
        asked.forEach(each -> {
            if (each.peer.equals(peer)) {
                each.change.release();
            }
        });
    }

    /** Visits the changes whose entries the peer has not confirmed. */
    void forEach(Origin peer, Consumer<PendingChange> action) {
        for (FetchQuery each : asked) {
            if (!each.isDone && each.peer.equals(peer)) {
                action.accept(each.change);
            }
        }
    }

    /** If a put is removed before the peer has fetched it, the peer needs the removal to end its older value. */
    private static boolean isRemovedPut(OrMap map, PendingChange change) {
        return change.endsBefore != 0
                && change.isAwaited()
                && change.entry != null
                && map.dots().state(change.entry) == OrMap.State.DEAD
                && map.live(change.key) == null;
    }

    /**
     * A plain entry that has died cannot be fetched any more, and a concurrent write or removal does not name it. So
     * its change is sent again, as after a loss: that carries the key's current state and the dead dot, which the peer
     * can then confirm.
     */
    private void resendIfDead(Now now, OrMap map, ActivePeers peers, FetchQuery query) {
        PendingChange dead = query.change;
        if (dead.isTyped() || dead.told == null || map.dots().state(dead.told) != OrMap.State.DEAD) {
            return;
        }
        query.isResent = true;
        PeerState peer = peerTable.get(query.peer);
        DeltaQueue queue = peer == null ? null : peer.deltaQueue;
        if (peer != null
                && queue != null
                && !queue.unacknowledgedKills(dead.key).contains(dead.told)) {
            PendingChange again = new PendingChange(dead.key, dead.told, dead.kills, dead.cause, dead.hops);
            again.addDead(dead.told);
            Entry current = map.live(dead.key);
            // The peer probably has the current entry, so a long one is only announced.
            again.told = current == null ? null : current.dot();
            again.sinceNanos = now.nanos();
            peers.resend(peer, queue, again);
        }
    }

    /** Ends the questions that are answered, or for which nothing waits any more. */
    public void advance(Now now, OrMap map, ActivePeers peers) {
        if (asked.isEmpty()) {
            return;
        }
        for (FetchQuery each : asked) {
            PeerState peer = each.isDone && isRemovedPut(map, each.change) ? peerTable.get(each.peer) : null;
            if (peer != null) {
                peers.offer(now, peer, each.change.part());
            } else if (!each.isDone && !each.isResent) {
                resendIfDead(now, map, peers, each);
            }
        }
        asked.removeIf(each -> {
            boolean isOver = each.isDone || !(each.change.isAwaited() || each.change.isLiveMessage(map));
            if (isOver && each.query != null) {
                each.change.release();
                queries.end(each.query);
            }
            return isOver;
        });
    }
}
