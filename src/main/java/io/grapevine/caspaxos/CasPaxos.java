package io.grapevine.caspaxos;

import io.grapevine.atomic.Operation;
import io.grapevine.atomic.Operation.Clear;
import io.grapevine.atomic.Outcome;
import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.protocol.VoterMessage;
import io.grapevine.protocol.WireSizes;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * This node's part in the engine of the previous release, until the Raft log has taken over. It tells {@link AtomicKeys} which voters are there, and carries its
 * messages. For callers that hold the node's lock.
 */
public final class CasPaxos {

    /** What it needs of the node. */
    public interface Host {
        /** The last run of each member that has not left. */
        List<MemberRecord> remainingMembers();

        void warn(String kind, String text);

        void alarm(String kind, String text);
    }

    /** Opens and closes TCP connections, for messages that do not fit into a datagram. */
    public interface Connections {
        /** Returns the number of the new connection. */
        long open(Address to);

        void send(long stream, VoterMessage message);

        void close(long stream);
    }

    /**
     * @param voters {@code atomic.voters}, or else {@code atomic.previousVoters}, sorted
     * @param payloadBytes the longest message that fits into a datagram
     */
    public record Settings(String name, List<String> voters, long probeIntervalNanos, long probeTimeoutNanos, int payloadBytes) {}

    private static final long MILLI = 1_000_000L;

    private final String name;
    private final AtomicSettings settings;
    private final KeyedHash hash;
    private final VoterTag tag;
    private final OrMap map;
    private final Membership membership;
    private final RandomGenerator random;
    private final int payloadBytes;
    private final LargeMessages large;
    private final Host host;
    private final ArrayDeque<AddressedMessage<VoterMessage>> datagrams = new ArrayDeque<>();
    /** The other voters that are there, by name. */
    private final Map<String, Voter> present = new TreeMap<>();
    private long nextLookNanos;
    private boolean isReplaced;
    private boolean isRetired;
    private AtomicKeys keys;
    private VoterReadiness readiness = new VoterReadiness();
    /** A member that names other voters; null if there is none. */
    private @Nullable MemberRecord stranger;

    /** @param hash assigns keys to registers */
    public CasPaxos(Now now, Settings node, KeyedHash hash, OrMap map, Membership membership, RandomGenerator random, Connections connections, Host host) {
        this.name = node.name();
        this.settings = settings(node);
        this.hash = hash;
        this.tag = new VoterTag(hash, node.voters());
        this.map = map;
        this.membership = membership;
        this.random = random;
        this.payloadBytes = node.payloadBytes();
        this.large = new LargeMessages(connections);
        this.host = host;
        this.nextLookNanos = now.nanos();
        this.keys = begin(now);
        onWakeup(now);
    }

    /** Near voters answer within half of {@code probeTimeout}. For others, {@link AtomicKeys} measures how long they take. */
    private static AtomicSettings settings(Settings node) {
        return new AtomicSettings(node.voters(), Register.COUNT, clamp(node.probeTimeoutNanos() / 2, 50 * MILLI), clamp(node.probeIntervalNanos(),
                200 * MILLI));
    }

    private static long clamp(long nanos, long least) {
        return Math.max(least, Math.min(1_000 * MILLI, nanos));
    }

    /** Atomic keys belong to one run of a node, and so to its origin. */
    private AtomicKeys begin(Now now) {
        return new AtomicKeys(now, settings, new Voter(name, map.self()), hash, random, map::tick);
    }

    // ---- inputs

    /**
     * Begins an operation of a client, while this engine {@link #isInCharge}.
     *
     * @param onEnd is called once, maybe before this method returns
     */
    public void submit(Now now, Operation operation, long deadlineNanos, Consumer<Outcome> onEnd) {
        if (operation instanceof Clear) {
            onEnd.accept(Outcome.UNAVAILABLE);
        } else {
            keys.submit(now, operation, deadlineNanos, call -> onEnd.accept(Objects.requireNonNull(call.outcome())));
            afterInput(now);
        }
    }

    /**
     * Seals the registers. For the leader of the Raft log, which asks again and again. Returns null until it has all that they held.
     *
     * @param knowsAllMembers whether every seed has answered, so that a voter of which gossip knows nothing does not exist
     */
    public @Nullable Contents handOver(Now now, boolean knowsAllMembers) {
        if (isRetired) {
            return Contents.NONE;
        }
        Contents contents = keys.handOver(now, knowsAllMembers && host.remainingMembers().stream().noneMatch(this::isAbsentVoter));
        afterInput(now);
        return contents;
    }

    private boolean isAbsentVoter(MemberRecord member) {
        return settings.voters().contains(member.name()) && !member.name().equals(name) && !present.containsKey(member.name())
                && (member.traits() == null || tag.isSame(member));
    }

    /** The Raft log has all atomic keys. Drops the registers, and votes no more. */
    public void retire(Now now) {
        if (!isRetired) {
            isRetired = true;
            forget(now);
        }
    }

    public void onWakeup(Now now) {
        if (isRetired) {
            return;
        }
        if (Deadlines.isDue(now.nanos(), nextLookNanos) && !isComplete()) {
            findVoters(now);
        }
        keys.onWakeup(now);
        large.onWakeup(now);
        afterInput(now);
    }

    /** Something has changed about a member. */
    public void onMember(Now now, String member) {
        if (isRetired) {
            findStranger();
        } else if (settings.voters().contains(member)) {
            findVoters(now);
            afterInput(now);
        }
    }

    /** Another node has this one's name, and votes in its place. */
    public void onReplaced(Now now) {
        isReplaced = true;
        onConnection(now);
    }

    private boolean isConnected() {
        return membership.connected() && !isReplaced;
    }

    /** This node has connected to the others, or is on its own from here on. */
    public void onConnection(Now now) {
        findVoters(now);
        if (!isConnected()) {
            datagrams.clear();
            large.closeAll();
        }
        afterInput(now);
    }

    /** This node goes on under a new origin. It has to be taken in like one that was restarted. */
    public void onNewOrigin(Now now) {
        forget(now);
        readiness = new VoterReadiness();
        onWakeup(now);
    }

    private void forget(Now now) {
        keys.close(now);
        afterInput(now);
        datagrams.clear();
        large.closeAll();
        present.clear();
        keys = begin(now);
    }

    public void onPause() {
        keys.onPause();
    }

    /** Ends all operations, because the node runs no more. */
    public void end(Now now) {
        keys.close(now);
        afterInput(now);
    }

    /** @throws IllegalArgumentException if the message is malformed */
    public void onMessage(Now now, Origin sender, VoterMessage encoded) {
        MemberRecord from = membership.member(sender);
        if (from == null || !tag.isSame(from) || isReplaced) {
            return;
        }
        AtomicMessage message = AtomicCodec.decode(encoded);
        if (isRetired) {
            if (message instanceof AtomicMessage.VotersQuery) {
                send(now, from, new AtomicMessage.NewestVoters(message.request(), isOutdated(from) ? setWithoutMajority() : null, false));
            }
        } else if (!keys.isSealing() || !isOutdated(from)) {
            // The previous release does not know the seal, and would go on with a register whose copy is in the log.
            keys.onMessage(now, new Voter(from.name(), sender), message);
            afterInput(now);
        }
    }

    private static boolean isOutdated(MemberRecord member) {
        return !member.can(MemberTraits.STRONG_LOG) || member.can(MemberTraits.ONE_WRITER);
    }

    /**
     * A set of which only this node is left. A voter that was rolled back to the previous release concludes from it that atomic keys are lost until all voters are
     * rolled back. Otherwise it would try for a minute to found a set, and not be ready meanwhile.
     */
    private VoterSet setWithoutMajority() {
        return new VoterSet(1, 0, settings.voters().stream().map(voter -> new Voter(voter, voter.equals(name) ? map.self() : new Origin(0, 0))).toList(), null);
    }

    /** Returns whether the connection is one for messages between voters. */
    public boolean onStreamWritable(Now now, long stream) {
        return large.onWritable(now, stream);
    }

    /** As {@link #onStreamWritable}. */
    public boolean onStreamClosed(long stream) {
        return large.onClosed(stream);
    }

    /** Whether nobody is missing. If somebody is, a member may have told its traits meanwhile, of which there is no event. */
    private boolean isComplete() {
        return keys.canDecide() && keys.live().size() == settings.voters().size();
    }

    private void findVoters(Now now) {
        nextLookNanos = Deadlines.after(now.nanos(), settings.checkNanos());
        Map<String, Voter> found = new TreeMap<>();
        for (MemberRecord peer : isConnected() && !isRetired ? membership.peers() : List.<MemberRecord>of()) {
            if (settings.voters().contains(peer.name()) && !peer.name().equals(name) && tag.isSame(peer)) {
                found.put(peer.name(), new Voter(peer.name(), peer.origin()));
            }
        }
        for (String voter : settings.voters()) {
            Voter before = present.get(voter);
            Voter after = found.get(voter);
            if (before != null && !before.equals(after)) {
                keys.onPeerGone(before.origin());
            }
            if (after != null && !after.equals(before)) {
                keys.onPeer(after);
            }
        }
        present.clear();
        present.putAll(found);
        findStranger();
    }

    /** A member that is dead counts too: it may live on the other side of a partition. */
    private void findStranger() {
        MemberRecord before = stranger;
        stranger = host.remainingMembers().stream().filter(tag::differs).findFirst().orElse(null);
        if (stranger != null && (before == null || !before.name().equals(stranger.name()))) {
            String text = "atomic.voters, or gossip.salt, differs from that of " + stranger.name() + " (" + stranger.gossip()
                    + "); allowed: the same on every node, except while a change is rolled out";
            if (isOutdated(stranger)) {
                host.alarm("voters-differ", text + ". Do not change it during an upgrade");
            } else {
                host.warn("voters-differ", text);
            }
        }
    }

    /** The node holds all entries. It is ready once it votes again, or has waited for long enough. */
    public void onEntriesReady(Now now) {
        String warning = isRetired ? null : readiness.check(now, keys, this::mayHaveRegisters);
        if (warning != null) {
            host.warn("voter-late", warning);
        }
    }

    // ---- after each input

    private void afterInput(Now now) {
        for (Outgoing next = keys.pollMessage(); next != null; next = keys.pollMessage()) {
            MemberRecord to = isConnected() ? membership.member(next.to().origin()) : null;
            if (to != null) {
                send(now, to, next.message());
            }
        }
        for (Call ended = keys.pollEnded(); ended != null; ended = keys.pollEnded()) {
            ended.wake();
        }
    }

    private void send(Now now, MemberRecord to, AtomicMessage content) {
        VoterMessage message = AtomicCodec.encode(content);
        if (WireSizes.of(message) <= payloadBytes) {
            datagrams.add(new AddressedMessage<>(to.gossip(), message));
        } else {
            large.send(now, to.gossip(), content.request(), message);
        }
    }

    // ---- outputs

    public @Nullable AddressedMessage<VoterMessage> pollDatagram() {
        return datagrams.poll();
    }

    public long nextWakeupNanos() {
        return isRetired ? Deadlines.NEVER : Deadlines.earlier(keys.nextWakeupNanos(), large.nextWakeupNanos());
    }

    // ---- state

    /** Why a node that holds all entries is not ready yet, or null. */
    public @Nullable String unreadyReason() {
        return isRetired || readiness.isReady() ? null : "joining the voters: atomic keys are not carried over yet";
    }

    /** Whether its voters are not there yet, but probably soon. */
    public boolean awaitsVoters(Now now) {
        return !isRetired && mayHaveRegisters() && readiness.isDecisionNear(now, keys);
    }

    /** Whether there are voters of the previous release, whose registers the Raft log has not taken over yet. */
    public boolean knowsRegisters() {
        return !isRetired && keys.voters() != null;
    }

    /** False in a cluster that has never run the previous release. */
    private boolean mayHaveRegisters() {
        return keys.voters() != null || membership.peers().stream().anyMatch(peer -> peer.traits() == null || tag.isSame(peer) && isOutdated(peer));
    }

    /** Whether clients' operations still belong to this engine: it has voters, or may have, and they have not begun to hand over. */
    public boolean isInCharge() {
        return !isRetired && !keys.isSealing() && (keys.voters() != null || membership.peers().stream().anyMatch(peer -> tag.isSame(peer) && isOutdated(peer)));
    }

    /** Whether a majority of its voters is there. */
    public boolean canDecide() {
        return keys.canDecide();
    }

    /** Whether they hold all registers as well, so that one of them may restart. */
    public boolean hasAllRegisters() {
        return keys.canDecide() && keys.isComplete();
    }

    /** The names of its voters. */
    public List<String> voters() {
        return settings.voters();
    }

    public boolean votes() {
        return keys.votes();
    }
}
