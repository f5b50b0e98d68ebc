package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.Quorum;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.NodeMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Announcement;
import io.grapevine.protocol.ReplicationMessage.KeyVersions;
import io.grapevine.protocol.ReplicationMessage.RangeState;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.eviction.Evictor;
import io.grapevine.replication.receive.DeltaReceiver;
import io.grapevine.replication.receive.EntryFetcher;
import io.grapevine.replication.receive.PullClient;
import io.grapevine.replication.send.CopyQueries;
import io.grapevine.replication.send.CopyQuery;
import io.grapevine.replication.send.Disseminator;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerTable;
import io.grapevine.store.block.EntryBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Asks other members about single writes for clients: what they know of one, how many hold it, and whether a majority agrees on a key.
 *
 * <p>Callers hold the node's lock, and have to pass each query to {@code end}.
 */
public final class MemberQueries {

    /** Past it, callers get a 503. */
    private static final int MAX_DOT_QUERIES = 16;

    private final ReplicationSettings settings;
    private final OrMap map;
    private final PeerTable peerTable;
    private final PullClient pulls;
    private final EntryFetcher entryFetcher;
    private final Evictor evictor;
    private final BooleanSupplier isReady;
    private final IntSupplier membersHash;
    private final List<DotQuery> dotQueries = new ArrayList<>();
    private final CopyQueries copies;
    private final MajorityReads majorityReads;

    MemberQueries(CopyQueries copies, ReplicationSettings settings, OrMap map, PeerTable peerTable, ReplicationOutput wire, PullClient pulls, EntryFetcher entryFetcher,
            Evictor evictor, BooleanSupplier isReady, IntSupplier membersHash, ToLongFunction<Origin> roundTrips,
            DeltaReceiver receiver) {
        this.settings = settings;
        this.map = map;
        this.peerTable = peerTable;
        this.pulls = pulls;
        this.entryFetcher = entryFetcher;
        this.evictor = evictor;
        this.isReady = isReady;
        this.membersHash = membersHash;
        this.copies = copies;
        majorityReads = new MajorityReads(map, peerTable, wire, receiver, this::fetch, roundTrips);
    }

    /** Asks members what they know of a dot. Null if too many such queries are running. */
    public @Nullable DotQuery inquire(Dot dot) {
        if (dotQueries.size() >= MAX_DOT_QUERIES) {
            return null;
        }
        DotQuery query = new DotQuery(dot, peerTable.chooseRandom(DotQuery.MAX_ASKED), peerTable.size(), pulls);
        dotQueries.add(query);
        return query;
    }

    /** Ends a query: later answers are ignored. */
    public void end(DotQuery query) {
        if (dotQueries.remove(query)) {
            query.forget();
        }
    }

    /**
     * Begins to count the members that hold a write. Null if too many such queries are running. The parameters are those of {@link CopyQuery}.
     */
    public @Nullable CopyQuery countCopies(Now now, Dot dot, boolean ended, int needed, Runnable onReached) {
        return countCopies(now, dot, ended, Quorum.of(needed), onReached);
    }

    /** As {@link #countCopies(Now, Dot, boolean, int, Runnable)}, until a quorum holds the write. */
    public @Nullable CopyQuery countCopies(Now now, Dot dot, boolean ended, Quorum quorum, Runnable onReached) {
        CopyQuery query = new CopyQuery(dot, ended, quorum, onReached);
        return copies.begin(now, query) ? query : null;
    }

    /** As {@link #countCopies}, for all members that are alive or suspect. Null also if this node is alone. */
    public @Nullable CopyQuery countLivingCopies(Now now, Dot dot, boolean ended, Runnable onReached) {
        CopyQuery query = CopyQuery.ofLiving(dot, ended, peerTable, onReached);
        return peerTable.size() > 0 && copies.begin(now, query) ? query : null;
    }

    /** How many members are alive or suspect, this node included. */
    public int livingCount() {
        return 1 + peerTable.size();
    }

    /** Whether a message answers one of these queries, and so may count towards a majority. */
    public static boolean isAnswer(NodeMessage message) {
        return message instanceof RangeState range && range.exchange() == CopyQueries.EXCHANGE
                || message instanceof KeyVersions versions && versions.isAnswer();
    }

    /** Ends a query: its members are not asked any more. */
    public void end(CopyQuery query) {
        copies.end(query);
    }

    /** Whether all members that are alive or suspect have answered a query. */
    public boolean isAnswered(CopyQuery query) {
        return peerTable.all().stream().allMatch(peer -> query.hasAnswered(peer.origin));
    }

    /**
     * Asks members about a read, and returns whether enough of them have confirmed it. To be called until it is true, or the time has run out.
     * Always false while this node is not ready: it must not count towards a majority with what it lacks.
     */
    public boolean isConfirmed(Now now, MajorityRead read) {
        if (!isReady.getAsBoolean()) {
            return false;
        }
        return majorityReads.advance(now, read);
    }

    /** Ends a read: later answers are ignored. */
    public void end(MajorityRead read) {
        majorityReads.end(read);
    }

    /**
     * The earliest of the wall clocks that the other members had when they last said that they hold just what this node holds. 0 if one has not said so, or knows other
     * members than this node, which may have just joined. Always 0 in clusters of more than 16 members, where digests are seldom heard.
     */
    public long everywhereMillis() {
        if (!settings.direct(livingCount())) {
            return 0;
        }
        return peerTable.all().stream()
                .mapToLong(peer -> peer.peerStateIfAny() == null ? 0 : everywhereMillis(peer.peerState()))
                .min().orElse(Long.MAX_VALUE);
    }

    private long everywhereMillis(PeerState peer) {
        return peer.hasDigest(map.digest()) && peer.membersHash() == membersHash.getAsInt() ? peer.digestWallMillis() : 0;
    }

    /** Fetches an entry that other members have and this node should have by now. */
    public void fetch(Now now, Dot dot) {
        if (map.dots().state(dot) != OrMap.State.UNKNOWN) {
            return;
        }
        PeerState writer = peerTable.get(dot.origin());
        for (PeerState holder : writer == null ? peerTable.chooseRandom(1) : List.of(writer)) {
            fetch(now, holder, dot);
        }
    }

    private boolean fetch(Now now, PeerState holder, Dot dot) {
        if (!evictor.isFull()) {
            entryFetcher.onAnnouncement(now, holder.address(), new Announcement(dot, EntryBlock.HEADER_BYTES + 1, List.of(), Disseminator.NOT_FORWARDED));
            entryFetcher.flush(now);
        }
        return !evictor.isFull();
    }

    void onPeerGone() {
        copies.onPeerGone();
    }

    void onState(PeerState from, RangeState state) {
        copies.onState(from, state);
    }

    void onVersions(Now now, PeerState from, KeyVersions versions) {
        majorityReads.onVersions(now, from, versions, isReady.getAsBoolean());
    }

    /** The next question, or null. To be called when there is nothing else to send. */
    @Nullable AddressedMessage<ReplicationMessage> poll(Now now) {
        return copies.poll(now);
    }

    /** When {@link #poll} has questions again. */
    long nextWakeupNanos() {
        return copies.nextWakeupNanos();
    }
}
