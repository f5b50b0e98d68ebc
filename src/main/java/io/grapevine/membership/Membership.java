package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.ResolvedSeed;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ByteBudget;
import io.grapevine.protocol.MalformedDatagramException.Reason;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.protocol.MembershipMessage;
import io.grapevine.protocol.MembershipMessage.FullState;
import io.grapevine.protocol.MembershipMessage.Ping;
import io.grapevine.protocol.MembershipMessage.Refusal;
import io.grapevine.protocol.NodeMessage;
import io.grapevine.protocol.WireSizes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One node's view of its cluster, and its part in SWIM with Lifeguard ("Membership" in docs/CONCEPTS.md).
 *
 * <p>The caller passes in what happens, then polls the messages to send, the events to report and the time of the next
 * wake-up. Not thread-safe: reads need the same lock as writes. This class only routes; the rules are in the classes
 * that it calls.
 */
public final class Membership {

    /** How many random members this node tells directly that it leaves. In a smaller cluster it tells all. */
    static final int FAREWELLS = 128;
    /** How many random members this node contacts right after its own pause, or when it connects again. */
    static final int GREETINGS = 3;
    /**
     * The most bytes of one {@link FullState} message. A node reads no longer frame from a peer that it does not know
     * yet.
     */
    private static final int MAX_STATE_BYTES = (1 << 20) - WireSizes.ENVELOPE_BYTES;

    /** Whether this node takes part in the protocol. */
    private enum Mode {
        CONNECTED,
        /** Has announced that it leaves, and answers every ping with that. */
        LEAVING,
        /** Sends nothing, and ignores all messages. */
        SILENT
    }

    private static final Comparator<MemberRecord> BY_NAME =
            Comparator.comparing(MemberRecord::name).thenComparing(MemberRecord::origin);

    private final MembershipSettings settings;
    private final RandomGenerator random;
    private final LocalMember self;
    private final MemberTable table = new MemberTable();
    private final KnownPeers known = new KnownPeers(table);
    private final MembershipOutput outbox;
    private final MembershipParts parts;
    private final MessageHandler messageHandler;
    private Mode mode;
    private boolean isRenamed;

    /**
     * Starts connected if the state of {@code self} is {@code ALIVE}, else disconnected.
     *
     * @param random draws targets, orders and jitter
     * @param sharing returns an equal record to store instead of the given one, to save memory: {@link
     *     RecordInterner#share}, or the identity
     */
    public Membership(MembershipSettings settings, MemberRecord self, RandomGenerator random,
            UnaryOperator<MemberRecord> sharing, Now now) {
        this.settings = settings;
        this.random = random;
        this.self = new LocalMember(self);
        this.mode = self.state() == MemberState.ALIVE ? Mode.CONNECTED : Mode.SILENT;
        this.outbox = new MembershipOutput(random.nextInt());
        this.parts = new MembershipParts(now.nanos(), new MembershipContext(settings, random, this.self, table, outbox, sharing));
        this.messageHandler = new MessageHandler(parts);
    }

    // ---- inputs

    /**
     * Whether the sender of an envelope belongs to this cluster. If not, this method has done all that a {@linkplain
     * Introductions stranger} may cause, and the caller drops the envelope.
     *
     * @param from where its datagram came from; null for a stream
     */
    public boolean admit(Now now, @Nullable Address from, Origin sender, List<? extends NodeMessage> messages) {
        if (parts.introductions.admits(sender, messages)) {
            return true;
        }
        if (from != null && mode == Mode.CONNECTED) {
            detectPause(now);
            messages.forEach(message -> messageHandler.onStrangerMessage(now.nanos(), from, sender, message));
            parts.rounds.schedule(now.nanos());
        }
        return false;
    }

    /**
     * Handles a message from an {@linkplain #admit admitted} peer. {@code FullState} comes over TCP, all others in
     * datagrams.
     *
     * @param from the address that the message came from; for {@code FullState} this is not where the peer listens
     * @param senderWallMillis the sender's wall clock; 0 or less if the message does not tell it
     */
    public void onMessage(Now now, Address from, Origin sender, long senderWallMillis, MembershipMessage message) {
        detectPause(now);
        if (mode == Mode.SILENT) {
            return;
        }
        if (mode == Mode.LEAVING) {
            if (message instanceof Ping) {
                outbox.sendRecord(from, self.record());
            }
            return;
        }
        MembershipEvent.Refused refused = messageHandler.onMessage(now, from, sender, senderWallMillis, message);
        // Others may not have heard yet that this node has given up the name.
        if (refused != null && !isRenamed) {
            onRefused(refused);
        }
        parts.rounds.schedule(now.nanos());
    }

    /** Takes the addresses that the seeds' names resolve to. They replace those of the call before. */
    public void onSeeds(Now now, List<ResolvedSeed> seeds) {
        parts.seeds.onSeeds(now.nanos(), seeds);
    }

    /** Makes this node check that others reach its advertised address, as soon as one answers. Otherwise it checks only when it is suspected. */
    public void requireAddressCheck() {
        parts.addressCheck.require();
    }

    /** Whether no probe has arrived at the advertised address since the start, or since this node was last suspected. */
    public boolean doubtsAddress() {
        return mode == Mode.CONNECTED && !parts.addressCheck.isConfirmed();
    }

    /** Announces new addresses of this node. */
    public void advertise(Now now, Address gossip, String http) {
        self.move(gossip, http);
        parts.addressCheck.onMoved();
        contactMembers();
        parts.rounds.schedule(now.nanos());
    }

    public void onWakeup(Now now) {
        detectPause(now);
        runDueWork(now.nanos());
    }

    /** Does everything that is due, so that the next wake-up lies in the future. */
    private void runDueWork(long nanos) {
        if (mode == Mode.CONNECTED) {
            parts.conflicts.onWakeup(nanos);
            for (NameConflicts.Verdict v = parts.conflicts.pollSilent(nanos); v != null; v = parts.conflicts.pollSilent(nanos)) {
                parts.merger.onHolderGone(nanos, v);
            }
            parts.detector.onWakeup(nanos);
            for (Origin failed = parts.detector.pollFailed(); failed != null; failed = parts.detector.pollFailed()) {
                parts.merger.onProbeFailed(nanos, failed);
            }
            parts.indirectProbes.onWakeup(nanos);
            onSuspicions(nanos);
            parts.deadMembers.onWakeup(nanos);
            parts.seeds.onWakeup(nanos);
            parts.addressCheck.onWakeup(nanos);
            String refusal = parts.admission.pollRefusal(nanos);
            if (refusal != null) {
                onRefused(new MembershipEvent.Refused(Refusal.Reason.CLOCK_DRIFT, refusal));
            }
        }
        if (mode != Mode.SILENT) {
            parts.rounds.schedule(nanos);
            parts.rounds.onWakeup(nanos);
            parts.rounds.schedule(nanos);
        }
    }

    /**
     * A peer has sent something.
     *
     * @param from where its datagram came from; null for a stream
     */
    public void onEnvelope(Now now, @Nullable Address from, Origin peer) {
        known.onHeard(now.nanos(), from, peer);
        if (mode == Mode.CONNECTED) {
            messageHandler.askForTraits(now.nanos(), peer);
        }
    }

    /**
     * Notes that this node cannot read a datagram.
     *
     * @param from where the datagram came from. Anybody can send one, so only those from seeds count
     */
    public void onUnreadable(Now now, Address from, Reason reason) {
        parts.seeds.onUnreadable(now.nanos(), from, reason);
    }

    /**
     * Notes that the node at an address cannot read this one's datagrams.
     *
     * @param holdsEntries whether it says that it holds entries
     */
    public void onRejected(Now now, Address from, Reason reason, boolean holdsEntries) {
        parts.seeds.onRejected(now.nanos(), from, reason, holdsEntries);
    }

    /** Compares a peer's {@link #stateHash} with this node's, to find out whether their member tables differ. */
    public void onPeerHash(Now now, Origin peer, int membersHash) {
        MemberRow member = table.get(peer);
        if (mode == Mode.CONNECTED && member != null && member.isLive()) {
            parts.sync.onPeerHash(now.nanos(), self.origin(), peer, member.address(), membersHash == stateHash());
        }
    }

    /** Handles a pause of the whole process: declares no member dead for a while, and contacts others at once. */
    public void onPause(Now now, long pausedNanos) {
        if (mode != Mode.CONNECTED) {
            return;
        }
        long nanos = now.nanos();
        parts.health.onPause(nanos, settings.probeIntervalNanos());
        restartDetection(nanos);
    }

    /** Probes the peer with this name out of turn, unless it is a suspect already or was heard since a time. */
    public void probeIfSilent(Now now, String name, long sinceNanos) {
        MemberRow member = mode == Mode.CONNECTED ? table.liveByName(name) : null;
        if (member != null && member.state() == MemberState.ALIVE && member.heardNanos() - sinceNanos < 0) {
            parts.detector.probeNow(now.nanos(), member);
        }
    }

    /** Handles a late event loop: gives running probes more time, and lowers this node's trust in its own probes. */
    public void onLoopLag(Now now, long lagNanos) {
        if (lagNanos > settings.probeTimeoutNanos() / LocalHealth.LAG_PART) {
            parts.health.onLag(now.nanos(), settings.probeIntervalNanos());
            parts.detector.extend(lagNanos);
        }
    }

    /**
     * Announces whether this node is ready.
     *
     * @return whether that is a change
     */
    public boolean setReady(Now now, boolean ready) {
        if (self.record().ready() == ready) {
            return false;
        }
        self.announce(ready);
        parts.broadcasts.add(self.record());
        parts.rounds.schedule(now.nanos());
        return true;
    }

    /** Takes part again, and overrides the {@code LEFT} that this node announced. */
    public void connect(Now now) {
        if (mode == Mode.CONNECTED) {
            return;
        }
        long nanos = now.nanos();
        mode = Mode.CONNECTED;
        self.setDisconnected(false);
        self.announce(MemberState.ALIVE);
        parts.broadcasts.clear();
        parts.admission.restart(nanos);
        restartDetection(nanos);
    }

    /** Announces {@code LEFT}, then sends nothing until {@link #connect}. The others still count this member. */
    public void disconnect(Now now) {
        if (mode == Mode.CONNECTED) {
            self.setDisconnected(true);
        }
        withdraw(now);
    }

    /** Announces {@code LEFT} like a node that stops, and then sends nothing. */
    public void withdraw(Now now) {
        leave(now);
        mode = Mode.SILENT;
    }

    /** Goes on under another name after a refusal, so that the others take this node's last writes. It has to leave soon. */
    public void rename(Now now) {
        isRenamed = true;
        mode = Mode.CONNECTED;
        self.rename(NameConflictRule.replacedName(self.record().name(), self.origin()));
        parts.broadcasts.clear();
        contactMembers();
        parts.rounds.schedule(now.nanos());
    }

    /** This node will leave soon. Until then it looks for dead members, which may only have been cut off. */
    public void findDeadMembers(Now now) {
        if (mode == Mode.CONNECTED) {
            parts.deadMembers.findSoon(now.nanos());
        }
    }

    /** Removes the dead and left runs of a member at once, instead of after a day. If the member comes back, it joins like a new one. */
    public void forget(String name) {
        parts.deadMembers.forget(name);
    }

    /** Adds a bit to this node's record. The others learn of it with the next announcement. */
    public void addCapability(long bit) {
        self.addCapability(bit);
    }

    /** Sets or clears a bit of this node's record, and announces that. */
    public void setCapability(Now now, long bit, boolean isSet) {
        if (self.record().can(bit) == isSet) {
            return;
        } else if (isSet) {
            self.addCapability(bit);
        } else {
            self.removeCapability(bit);
        }
        if (connected()) {
            parts.broadcasts.add(self.record());
            parts.rounds.schedule(now.nanos());
        }
    }

    /** Tells the others that this node will stop soon. */
    public void announceStop(Now now) {
        if (!self.record().can(MemberTraits.STOPPING)) {
            self.addCapability(MemberTraits.STOPPING);
            if (mode == Mode.CONNECTED) {
                contactMembers();
                parts.rounds.schedule(now.nanos());
            }
        }
    }

    /**
     * Takes the address book of the previous run.
     *
     * @param hasRoster whether that run's roster was loaded. Otherwise the book is discarded
     * @param saver gets each later version
     */
    public void restoreAddressBook(@Nullable AddressBook loaded, boolean hasRoster, Consumer<AddressBook> saver) {
        parts.remembered.restore(loaded, hasRoster, saver);
    }

    /** Updates the address book, which lists the members with these names. */
    public void rememberSeats(List<String> names) {
        parts.remembered.update(names);
    }

    /** Looks for new processes at the addresses of these members, if that is due. To be called after each input. */
    public void watchForRestarts(Now now, Supplier<List<String>> names) {
        if (mode == Mode.CONNECTED) {
            parts.restarts.advance(now.nanos(), names);
        }
    }

    /** Announces {@code LEFT}, and repeats it until the process ends. */
    public void leave(Now now) {
        if (mode != Mode.CONNECTED) {
            return;
        }
        mode = Mode.LEAVING;
        self.announce(MemberState.LEFT);
        parts.broadcasts.add(self.record());
        for (MemberRow member : table.chooseLive(random, FAREWELLS, any -> true)) {
            outbox.sendRecord(member.address(), self.record());
        }
        parts.rounds.schedule(now.nanos());
    }

    /** Goes on under a new origin, and announces that the old one has left ("Self-fencing" in the package crdt). */
    public void changeOrigin(Now now, Origin fresh) {
        boolean connected = mode == Mode.CONNECTED;
        MemberRecord before = self.record();
        self.renew(fresh, now.wallMillis());
        if (connected) {
            parts.broadcasts.add(MemberRecords.with(before, MemberState.LEFT, before.incarnation() + 1, false));
            parts.broadcasts.add(self.record());
            contactMembers();
            parts.rounds.schedule(now.nanos());
        }
    }

    // ---- outputs

    /** When {@link #onWakeup} is due: absolute monotonic nanoseconds, {@code Long.MAX_VALUE} for never. */
    public long nextWakeupNanos() {
        return switch (mode) {
            case CONNECTED -> parts.nextNanos();
            case LEAVING -> parts.rounds.nextNanos();
            case SILENT -> Deadlines.NEVER;
        };
    }

    /** Messages and events that were dropped because too many waited. */
    public long droppedCount() {
        return outbox.droppedCount();
    }

    /** The next message to send. {@code Updates} without records only ask for a datagram that carries {@link #updates}. */
    public @Nullable AddressedMessage<MembershipMessage> pollOutgoing() {
        return outbox.pollOutgoing();
    }

    public @Nullable MembershipEvent pollEvent() {
        return outbox.pollEvent();
    }

    public @Nullable SyncRequest pollSync() {
        return mode == Mode.CONNECTED ? parts.sync.poll() : null;
    }

    /**
     * Takes member updates to piggyback on a datagram that is about to be sent.
     *
     * @param budgetBytes the most bytes of the {@code Updates} message that will hold them
     */
    public List<MemberRecord> updates(int budgetBytes) {
        return mode == Mode.SILENT ? List.of() : parts.broadcasts.take(budgetBytes, table.live().size() + 1);
    }

    // ---- state

    public boolean connected() {
        return mode == Mode.CONNECTED;
    }

    public AddressBook addressBook() {
        return parts.remembered.book();
    }

    /** This node's own record. */
    public MemberRecord self() {
        return self.record();
    }

    /** This node and all members that it knows, sorted by name, then origin. */
    public List<MemberRecord> members() {
        List<MemberRecord> members = known();
        members.sort(BY_NAME);
        return members;
    }

    /**
     * Whether the first of two runs of a member is the later one. A wall clock may be set back between two starts, so
     * their times decide only if this node has not received messages from both runs.
     */
    public boolean isLaterRun(MemberRecord run, MemberRecord other) {
        MemberRow row = table.get(run.origin());
        MemberRow otherRow = table.get(other.origin());
        return row != null && otherRow != null && row.wasHeard() && otherRow.wasHeard()
                ? row.heardNanos() - otherRow.heardNanos() > 0
                : MemberRecords.isLaterStart(run, other);
    }

    private List<MemberRecord> known() {
        List<MemberRecord> members = new ArrayList<>();
        members.add(self.record());
        table.live().forEach(member -> members.add(member.record()));
        table.gone().forEach(member -> members.add(member.record()));
        return members;
    }

    /** The other members that are alive or suspect, in no particular order. Empty while disconnected. */
    public List<MemberRecord> peers() {
        return mode == Mode.SILENT ? List.of() : table.live().stream().map(MemberRow::record).toList();
    }

    /** This node and its {@link #peers}, sorted by name. */
    public List<MemberRecord> living() {
        List<MemberRecord> living = new ArrayList<>(peers());
        living.add(self.record());
        living.sort(BY_NAME);
        return living;
    }

    public int peerCount() {
        return mode == Mode.SILENT ? 0 : table.live().size();
    }

    /** So many random peers, or all if there are no more. */
    public List<MemberRecord> choosePeers(int count) {
        return peerCount() <= count
                ? peers()
                : table.chooseLive(random, count, any -> true).stream().map(MemberRow::record).toList();
    }

    /** Whether this node or a peer has this name. */
    public boolean isLiving(String name) {
        return name.equals(self.record().name()) || peerNamed(name) != null;
    }

    /** Whether the last run with this name has announced the end of its process. */
    public boolean hasStopped(String name) {
        MemberRow last = isLiving(name) ? null : table.lastGone(name);
        return last != null && last.record().hasStopped();
    }

    /** The record of the peer with this name, or null. */
    public @Nullable MemberRecord peerNamed(String name) {
        MemberRow member = mode == Mode.SILENT ? null : table.liveByName(name);
        return member == null ? null : member.record();
    }

    /** The record of a peer that is alive or suspect; null for any other origin. */
    public @Nullable MemberRecord peer(Origin origin) {
        MemberRow member = mode == Mode.SILENT ? null : table.get(origin);
        return member == null || !member.isLive() ? null : member.record();
    }

    /** How many probes of this node a member has answered, itself or through others. Nothing is decided by it. */
    public int answeredProbes(Origin origin) {
        MemberRow member = table.get(origin);
        return member == null ? 0 : member.answeredProbes();
    }

    /** How long a ping to a member and its answer take; 0 if it has not answered a probe. */
    public long roundTripNanos(Origin origin) {
        MemberRow member = table.get(origin);
        return member == null ? 0 : member.roundTripNanos();
    }

    /** How long a ping to each other member and its answer take. Those that have not answered a probe are missing. Nothing is decided by it. */
    public Map<Origin, Long> roundTripNanos() {
        Map<Origin, Long> measured = new LinkedHashMap<>();
        for (MemberRow member : table.live()) {
            if (member.roundTripNanos() > 0) {
                measured.put(member.origin(), member.roundTripNanos());
            }
        }
        return measured;
    }

    /** For how long this node has known each member to be dead, or to have left. */
    public Map<Origin, Long> goneNanos(long nowNanos) {
        Map<Origin, Long> gone = new LinkedHashMap<>();
        table.gone().forEach(member -> gone.put(member.origin(), nowNanos - member.sinceNanos()));
        return gone;
    }

    /** Whether a member is at an address that this node has heard, or whose traits it has. */
    public boolean isKnownAt(Address address) {
        return known.isAt(address);
    }

    /** The peer that is alive or suspect at an address, or null. */
    public @Nullable Origin peerAt(Address address) {
        MemberRow member = table.liveByAddress(address);
        return member == null ? null : member.origin();
    }

    /** The record of any member, this node included; null if the origin is unknown. */
    public @Nullable MemberRecord member(Origin origin) {
        if (origin.equals(self.origin())) {
            return self.record();
        }
        MemberRow member = table.get(origin);
        return member == null ? null : member.record();
    }

    /**
     * A hash over origin and incarnation of all live members, this node included. Nodes that agree have equal hashes.
     */
    public int stateHash() {
        return table.hash() + MemberTable.hashOf(self.record());
    }

    /** When the next probe will have timed out, if no peer answers; {@code NEVER} while there is no peer. */
    public long nextProbeTimeoutNanos() {
        long start = parts.detector.nextProbeNanos();
        return start == Deadlines.NEVER ? start : Deadlines.after(start, settings.probeTimeoutNanos());
    }

    /** How many records of other members there are, former runs included. */
    public int recordCount() {
        return table.live().size() + table.gone().size();
    }

    /**
     * All known members, for a state exchange over TCP, split into one message per frame.
     *
     * @param answer true for the reply, which ends the state exchange; false for the request
     */
    public List<FullState> fullState(boolean answer) {
        List<FullState> parts = new ArrayList<>();
        FullState empty = new FullState(List.of(), answer);
        List<MemberRecord> part = new ArrayList<>();
        ByteBudget budget = new ByteBudget(self.origin(), empty, MAX_STATE_BYTES);
        for (MemberRecord member : known()) {
            if (!budget.tryTake(member)) {
                parts.add(new FullState(part, !answer));
                part = new ArrayList<>();
                budget = new ByteBudget(self.origin(), empty, MAX_STATE_BYTES);
                budget.tryTake(member);
            }
            part.add(member);
        }
        parts.add(new FullState(part, answer));
        return parts;
    }

    /** Whether nodes that answer this one have failed to reach its advertised address, and no node has succeeded. */
    public boolean isUnreachable() {
        return mode == Mode.CONNECTED && parts.addressCheck.isUnreachable();
    }

    /** Whether this node starts, and waits for another one to reach its advertised address. */
    public boolean awaitsAddressCheck() {
        return mode == Mode.CONNECTED && parts.addressCheck.isPending();
    }

    /** Whether a seed has not answered yet, and no member has sent its member list either. */
    public boolean awaitsMemberList() {
        return !parts.sync.hasFullState() && !seedsAnswered();
    }

    /** Whether each seed has answered since the start, is a live member, or is this node itself. */
    public boolean seedsAnswered() {
        return parts.seeds.areAnswered();
    }

    /** Whether the addresses of the seeds have been looked up, if only in vain. */
    public boolean seedsAreKnown() {
        return parts.seeds.areKnown();
    }

    /** The seeds on this machine at which this node knows no live member. */
    public List<Address> silentLocalSeeds(Now now) {
        return parts.seeds.withoutMember(now.nanos(), true);
    }

    /** The seeds on other machines at which this node knows no live member, though one may run there. */
    public List<Address> missingSeeds(Now now) {
        return parts.seeds.missing(now.nanos());
    }

    /**
     * The seeds that have never answered this node, and at whose address it has never known a member.
     *
     * @param onThisMachine whether to list those on this machine, or those on others
     */
    public List<Address> unknownSeeds(Now now, boolean onThisMachine) {
        List<Address> unknown = parts.seeds.unanswered(now.nanos(), onThisMachine);
        members().forEach(member -> unknown.remove(member.gossip()));
        return unknown;
    }

    /** Whether the seeds are known, and none of them is another node. */
    public boolean seedsAreOnlySelf() {
        return parts.seeds.areOnlySelf();
    }

    /**
     * Whether a node of another cluster was a member of this one: a member of its name is gone, does not answer, or had its address. Two clusters may
     * use the same names, so a member that is alive elsewhere is another node.
     */
    public boolean wasMember(MemberRecord stranger) {
        MemberRow live = table.liveByName(stranger.name());
        if (live != null) {
            return live.state() == MemberState.SUSPECT || live.address().equals(stranger.gossip());
        }
        return table.gone().stream().anyMatch(member -> member.name().equals(stranger.name()));
    }

    /**
     * The seeds with nodes that this node cannot talk to, if it must not be ready without them. That is so if one of them holds entries, or if they are
     * at least as many as the members that it can talk to, itself included. Else null: a single node with a wrong secret must not keep a whole cluster
     * from starting. Nor must another cluster at the same seeds: several nodes of one name are no mistake if none of them was a member there.
     */
    public @Nullable Separation separation(Now now) {
        Separation separation = mode == Mode.CONNECTED ? parts.seeds.unreadable(now.nanos()) : null;
        if (separation == null || separation.holdsEntries()) {
            return separation;
        }
        long apart = separation.seeds().stream().filter(seed -> table.liveByAddress(seed) != null).count();
        long members = table.live().size() + 1 - apart;
        boolean isClusterOfItsOwn = separation.reason() == Reason.FOREIGN && members > 1;
        return separation.seeds().size() >= members && !isClusterOfItsOwn ? separation : null;
    }

    // ---- private steps

    private void onSuspicions(long nowNanos) {
        int members = table.live().size() + 1;
        Origin called = parts.suspicions.pollPing(nowNanos, members);
        while (called != null) {
            MemberRow suspect = table.get(called);
            if (suspect != null) {
                outbox.ping(suspect, outbox.nextSequence());
            }
            called = parts.suspicions.pollPing(nowNanos, members);
        }
        Origin over = parts.suspicions.pollExpired(nowNanos);
        while (over != null) {
            MemberRow suspect = table.get(over);
            if (suspect != null) {
                parts.merger.markDead(nowNanos, suspect);
            }
            over = parts.suspicions.pollExpired(nowNanos);
        }
    }

    private void onRefused(MembershipEvent.Refused refused) {
        mode = Mode.SILENT;
        outbox.report(refused);
    }

    /**
     * Begins again after a pause or a disconnection. Answers may have been lost meanwhile, so running probes are
     * dropped and each suspect gets the full timeout again.
     */
    private void restartDetection(long nowNanos) {
        parts.indirectProbes.clear();
        parts.conflicts.clear();
        parts.sync.restart();
        parts.suspicions.restart(nowNanos);
        parts.detector.restart(nowNanos);
        parts.seeds.restart(nowNanos);
        contactMembers();
        runDueWork(nowNanos);
    }

    /** Sends this node's record to a few members and pings them. */
    private void contactMembers() {
        parts.broadcasts.add(self.record());
        for (MemberRow member : table.chooseLive(random, GREETINGS, any -> true)) {
            outbox.sendRecord(member.address(), self.record());
            outbox.ping(member, outbox.nextSequence());
        }
    }

    /** Treats a late wake-up as a process pause, in case the driver has not noticed it. */
    private void detectPause(Now now) {
        long next = nextWakeupNanos();
        if (next != Deadlines.NEVER && now.nanos() - next > settings.probeIntervalNanos()) {
            onPause(now, now.nanos() - next);
        }
    }
}
