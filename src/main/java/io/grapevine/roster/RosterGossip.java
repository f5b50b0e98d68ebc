package io.grapevine.roster;

import io.grapevine.base.LruMap;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.RosterMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds this node's roster, saves it, and keeps it equal to those of its peers.
 *
 * <p>Probes and replies carry the digest of the saved roster. A node that has merged the roster behind a digest sends
 * its own newer one. Otherwise it asks for the peer's.
 */
final class RosterGossip {

    /** With up to so many peers, all hear of a change at once. Otherwise {@link #FANOUT} do, and pass it on. */
    static final int MAX_DIRECT = 16;

    private static final int FANOUT = 3;

    /** The least time between two equal messages to a peer. */
    static final long RETRY_NANOS = 100_000_000L;

    /** Further messages are dropped, like datagrams. */
    private static final int MAX_QUEUED = 256;

    /** A roster whose digest is no longer remembered is fetched again. */
    private static final int MAX_MERGED_DIGESTS = 64;

    /** What a peer has last reported, and what it was last sent. */
    private static final class Peer {
        long digest = -1;
        long reportedNanos;
        long syncedDigest = -1;
        long askedDigest = -1;
        long askedNanos;
        long sentDigest = -1;
        long sentNanos;
    }

    private final Membership membership;
    private final Map<Origin, Peer> peers = new LruMap<>(2 * Roster.MAX_SEATS);
    private final Set<Long> mergedDigests = Collections.newSetFromMap(new LruMap<>(MAX_MERGED_DIGESTS));
    /** The peers whose last report is of a roster that this node has not merged. */
    private final Set<Origin> unmerged = new LinkedHashSet<>();

    private final Set<Origin> askers = new LinkedHashSet<>();
    private final ArrayDeque<AddressedMessage<RosterMessage>> outgoing = new ArrayDeque<>();

    private Roster roster = Roster.EMPTY;
    private Roster saved = Roster.EMPTY;
    private @Nullable Roster saving;
    private @Nullable Consumer<Roster> saver;
    private boolean hasOwnChange;
    private boolean isRestored;
    private boolean isLost;

    RosterGossip(Membership membership) {
        this.membership = membership;
        mergedDigests.add(roster.digest());
    }

    // ---- inputs

    void restore(Roster loaded, @Nullable Consumer<Roster> diskSaver) {
        saved = loaded;
        saver = diskSaver;
        isRestored = loaded.isFounded();
        merge(loaded);
    }

    void setLost(boolean lost) {
        isLost = lost;
    }

    void onSaved(Now now) {
        if (saving != null) {
            publish(now, saving);
            saving = null;
        }
    }

    /** Replaces the roster with a version that this node has derived from it. */
    void set(Roster next) {
        hasOwnChange |= !next.equals(roster);
        roster = next;
    }

    void onMessage(Now now, MemberRecord sender, RosterMessage message) throws IOException {
        long digest = message.digest();
        if (message.type() == RosterMessage.Type.STATE && !mergedDigests.contains(digest)) {
            merge(Roster.decode(message.bodyBytes()));
        }
        Peer peer = peer(sender);
        peer.digest = digest;
        peer.reportedNanos = now.nanos();
        if (message.type() == RosterMessage.Type.SYNCED) {
            peer.syncedDigest = digest;
        } else if (message.type() == RosterMessage.Type.QUERY) {
            askers.add(sender.origin());
        }
        if (digest != saved.digest() && !mergedDigests.contains(digest)) {
            unmerged.add(sender.origin());
            ask(now, sender);
            return;
        }
        unmerged.remove(sender.origin());
        if (digest != saved.digest() && isSaved()) {
            sendState(now, sender);
        }
    }

    void onPeerGone(Origin origin) {
        peers.remove(origin);
        unmerged.remove(origin);
    }

    // ---- outputs

    /** Whether this node had a roster, and has none now. */
    boolean isLost() {
        return isLost && !roster.isFounded();
    }

    boolean isRestored() {
        return isRestored;
    }

    /** Asks a peer for its report. */
    void ask(Now now, MemberRecord member) {
        Peer peer = peer(member);
        if (peer.askedDigest != saved.digest() || now.nanos() - peer.askedNanos >= retryNanos(member)) {
            peer.askedDigest = saved.digest();
            peer.askedNanos = now.nanos();
            send(member, RosterMessage.Type.QUERY);
        }
    }

    /** Sends a message without the rows. */
    void send(MemberRecord to, RosterMessage.Type type) {
        enqueue(to, new RosterMessage(type, saved.digest()));
    }

    void askForHandover(MemberRecord to, long entriesDigest) {
        enqueue(to, RosterMessage.handoverQuery(saved.digest(), entriesDigest));
    }

    /** Asks again for the rosters that have not arrived. */
    void retry(Now now) {
        unmerged.removeIf(origin -> membership.peer(origin) == null);
        unmerged.stream().limit(FANOUT).map(membership::peer).forEach(member -> ask(now, member));
    }

    /** Saves a change, and answers the queries. */
    void flush(Now now, BooleanSupplier isSynced) {
        if (!isSaved() && saver == null) {
            publish(now, roster);
        } else if (!isSaved() && saver != null && saving == null) {
            saving = roster;
            saver.accept(roster);
        }
        if (askers.isEmpty()) {
            return;
        }
        for (Origin origin : askers) {
            MemberRecord member = membership.member(origin);
            if (member != null && peer(member).digest != saved.digest()) {
                sendState(now, member);
            } else if (member != null) {
                RosterMessage.Type type =
                        isSaved() && isSynced.getAsBoolean() ? RosterMessage.Type.SYNCED : RosterMessage.Type.REPORT;
                send(member, type);
            }
        }
        askers.clear();
    }

    RosterMessage report() {
        return new RosterMessage(RosterMessage.Type.REPORT, saved.digest());
    }

    @Nullable
    AddressedMessage<RosterMessage> poll() {
        return outgoing.poll();
    }

    // ---- state

    Roster roster() {
        return roster;
    }

    boolean hasDisk() {
        return saver != null;
    }

    boolean isSaved() {
        return saved.equals(roster);
    }

    /** False if the peer has reported a roster that this node has not merged yet. */
    boolean hasMerged(Origin origin) {
        return !unmerged.contains(origin);
    }

    boolean hasMergedAll() {
        return unmerged.isEmpty();
    }

    /** Whether the peer has reported any roster, and this node has merged it. */
    boolean hasRosterOf(MemberRecord member) {
        Peer peer = peers.get(member.origin());
        return peer != null && peer.digest >= 0 && hasMerged(member.origin());
    }

    /** Whether the peer has reported this node's roster since a time. */
    boolean agrees(MemberRecord member, long sinceNanos) {
        Peer peer = peers.get(member.origin());
        return peer != null && peer.digest == roster.digest() && peer.reportedNanos - sinceNanos >= 0;
    }

    /** Whether the peer has reported this node's roster with {@link RosterMessage.Type#SYNCED}. */
    boolean isSynced(MemberRecord member) {
        Peer peer = peers.get(member.origin());
        return peer != null && peer.syncedDigest == roster.digest();
    }

    // ---- steps

    private void merge(Roster other) {
        Roster merged = roster.merge(other);
        roster = merged.equals(roster) ? roster : merged;
        mergedDigests.add(other.digest());
        mergedDigests.add(roster.digest());
        unmerged.removeIf(origin -> {
            Peer peer = peers.get(origin);
            return peer != null && mergedDigests.contains(peer.digest);
        });
    }

    private void publish(Now now, Roster next) {
        saved = next;
        mergedDigests.add(next.digest());
        for (MemberRecord member : membership.choosePeers(membership.peerCount() > MAX_DIRECT ? FANOUT : MAX_DIRECT)) {
            if (hasOwnChange) {
                sendState(now, member);
            } else {
                send(member, RosterMessage.Type.REPORT);
            }
        }
        hasOwnChange &= !isSaved();
    }

    private void sendState(Now now, MemberRecord member) {
        Peer peer = peer(member);
        if (peer.sentDigest != saved.digest() || now.nanos() - peer.sentNanos >= retryNanos(member)) {
            peer.sentDigest = saved.digest();
            peer.sentNanos = now.nanos();
            enqueue(
                    member,
                    new RosterMessage(RosterMessage.Type.STATE, saved.digest(), ByteBuffer.wrap(saved.encode())));
        }
    }

    private void enqueue(MemberRecord to, RosterMessage message) {
        if (outgoing.size() < MAX_QUEUED) {
            outgoing.add(new AddressedMessage<>(to.gossip(), message));
        }
    }

    private long retryNanos(MemberRecord member) {
        return RETRY_NANOS + membership.roundTripNanos(member.origin());
    }

    private Peer peer(MemberRecord member) {
        return peers.computeIfAbsent(member.origin(), origin -> new Peer());
    }
}
