package io.grapevine.membership;

import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.protocol.MembershipMessage.Refusal;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Merges the member records that arrive into the member table, and broadcasts and reports what is new (SWIM §4.2). */
final class RecordMerger {

    /** How many members, on average, probe a suspect at once when they hear of a suspicion. */
    static final int CHECKERS = 10;
    /** How many changes from one full state are broadcast. Larger differences spread by further state exchanges. */
    static final int MAX_SPREAD_FROM_STATE = 32;
    /** The shortest time between two refusals. */
    static final long REFUSAL_GAP_NANOS = 50_000_000L;

    private final MembershipSettings settings;
    private final RandomGenerator random;
    private final LocalMember self;
    private final MemberTable table;
    private final BroadcastQueue broadcasts;
    private final Suspicions suspicions;
    private final FailureDetector detector;
    private final DeadMembers deadMembers;
    private final NameConflicts conflicts;
    private final LocalHealth health;
    private final AddressCheck addressCheck;
    private final StateSync sync;
    private final MembershipOutput outbox;
    private final UnaryOperator<MemberRecord> sharing;
    private int spreadFromState;
    private long refusedNanos;

    RecordMerger(long nowNanos, MembershipParts parts) {
        this.settings = parts.common.settings();
        this.random = parts.common.random();
        this.self = parts.common.self();
        this.table = parts.common.table();
        this.outbox = parts.common.outbox();
        this.sharing = parts.common.sharing();
        this.broadcasts = parts.broadcasts;
        this.suspicions = parts.suspicions;
        this.detector = parts.detector;
        this.deadMembers = parts.deadMembers;
        this.conflicts = parts.conflicts;
        this.health = parts.health;
        addressCheck = parts.addressCheck;
        this.sync = parts.sync;
        this.refusedNanos = nowNanos - REFUSAL_GAP_NANOS;
    }

    // ---- records from other members

    /** Merges records. Dead and left members come first, so that a restarted node finds its name free. */
    void onRecords(long nowNanos, List<MemberRecord> records, RecordSource heard) {
        spreadFromState = 0;
        for (MemberRecord record : records) {
            if (!record.state().isLiving()) {
                onRecord(nowNanos, record, heard);
            }
        }
        for (MemberRecord record : records) {
            if (record.state().isLiving()) {
                onRecord(nowNanos, record, heard);
            }
        }
    }

    private void onRecord(long nowNanos, MemberRecord record, RecordSource heard) {
        if (record.origin().equals(self.origin())) {
            onSelf(record, heard);
            return;
        }
        MemberRow held = table.get(record.origin());
        if (!Precedence.isBelievable(held == null ? 0 : held.record().incarnation(), record.incarnation())) {
            return;
        }
        if (held == null) {
            // A dead member is kept only by nodes that knew it alive. Otherwise nodes would tell each other of it for
            // ever.
            if (record.state().isLiving() && mayJoin(nowNanos, record, heard, false)) {
                addMember(nowNanos, record, heard);
            }
        } else {
            learnTraits(nowNanos, held, record);
            onKnown(nowNanos, held, asSuspicion(nowNanos, held, withKnownTraits(held.record(), record), heard), heard);
        }
    }

    /** A newer record in plain text inherits no standby: its member may have returned, and would not say so again. */
    private static MemberRecord withKnownTraits(MemberRecord held, MemberRecord record) {
        MemberTraits known = held.traits();
        if (record.traits() != null || known == null) {
            return record;
        }
        boolean isNewer = record.incarnation() > held.incarnation();
        long outdated = isNewer ? MemberTraits.OUT_OF_SERVICE | MemberTraits.ON_STANDBY : 0;
        return record.withTraits(new MemberTraits(known.capabilities() & ~outdated, known.labels()));
    }

    /**
     * Takes the traits of a member whose record had none. They change only when it stops, disconnects or goes on
     * standby, so for a live member it hardly matters which record is newer. Records
     * in plain text come without them, which takes nothing away.
     */
    private void learnTraits(long nowNanos, MemberRow held, MemberRecord record) {
        if (held.isLive() && held.record().traits() == null && record.traits() != null) {
            table.set(nowNanos, held, sharing.apply(held.record().withTraits(record.traits())));
        }
    }

    private void onKnown(long nowNanos, MemberRow held, MemberRecord record, RecordSource heard) {
        if (Precedence.overrides(held.record(), record)) {
            boolean returning = !held.isLive() && record.state().isLiving();
            if (returning ? mayJoin(nowNanos, record, heard, true) : mayHaveName(held, record)) {
                change(nowNanos, held, record, heard);
            }
        } else {
            onNothingNew(record, held);
        }
    }

    /** The node that holds the name is alive, so the newcomer cannot have it. */
    void onHolderLives(long nowNanos, NameConflicts.Verdict verdict) {
        MemberRow holder = table.get(verdict.holder());
        // Another node may have refused the holder meanwhile.
        if (verdict.refusable() && holder != null && holder.isLive() && holder.name().equals(verdict.newcomer().name())) {
            refuse(nowNanos, verdict.newcomer(), holder.record());
        }
    }

    /**
     * The node that held the name did not answer, or another origin answered at its address: the newcomer gets the
     * name.
     */
    void onHolderGone(long nowNanos, NameConflicts.Verdict verdict) {
        MemberRow holder = table.get(verdict.holder());
        if (holder != null) {
            markDead(nowNanos, holder);
        }
        onRecord(nowNanos, verdict.newcomer(), new RecordSource(verdict.newcomer().gossip(), self.origin(), false, RecordSource.Clock.NOT_SHOWN));
    }

    // ---- this node's own findings

    /** Marks a member suspect after this node's own probe has failed. */
    void onProbeFailed(long nowNanos, Origin origin) {
        MemberRow member = table.get(origin);
        if (member == null || !member.isLive()) {
            return;
        }
        MemberRecord accusation = MemberRecords.suspect(member.record(), self.origin());
        if (member.state() == MemberState.ALIVE) {
            change(nowNanos, member, accusation, null);
            outbox.sendRecord(member.address(), accusation);
        } else if (suspicions.confirm(origin, accusation.incarnation(), self.origin())) {
            broadcasts.add(accusation);
        }
    }

    /** Marks a member dead: its suspicion timeout has passed, or another node has taken its address or name. */
    void markDead(long nowNanos, MemberRow member) {
        if (member.isLive()) {
            change(nowNanos, member, MemberRecords.with(member.record(), MemberState.DEAD), null);
        }
    }

    // ---- private steps

    private void onSelf(MemberRecord record, RecordSource heard) {
        if (self.refute(record)) {
            health.onRefuted();
            addressCheck.onSuspected();
            broadcasts.add(self.record());
            outbox.report(new MembershipEvent.SelfRefuted(self.record(), record));
        }
        if (record.state() != MemberState.ALIVE) {
            // Tell the sender even if this was refuted before: it has missed that.
            outbox.sendRecord(heard.from(), self.record());
        }
    }

    private void onNothingNew(MemberRecord record, MemberRow held) {
        Origin accuser = record.accuser();
        if (accuser != null
                && held.state() == MemberState.SUSPECT
                && suspicions.confirm(record.origin(), record.incarnation(), accuser)) {
            broadcasts.add(record);
        }
    }

    /**
     * Turns a death that others tell of into a suspicion if it is doubtful: it may be old, and refuted long ago, or whoever tells of it was cut off itself, as the member has just
     * been heard from.
     */
    private MemberRecord asSuspicion(long nowNanos, MemberRow held, MemberRecord record, RecordSource heard) {
        boolean hasJustAnswered = held.answeredProbes() > 0 && nowNanos - held.heardNanos() < settings.probeIntervalNanos();
        boolean isDoubtful = heard.fromState() || hasJustAnswered && !heard.isFromMember(record);
        return isDoubtful && held.isLive() && record.state() == MemberState.DEAD ? MemberRecords.suspect(record, heard.sender()) : record;
    }

    private boolean mayJoin(long nowNanos, MemberRecord record, RecordSource heard, boolean returning) {
        boolean admitted = returning || !heard.isFromMember(record) || heard.clock() == RecordSource.Clock.RIGHT;
        if (table.isFull() || !admitted) {
            return false;
        }
        if (record.name().equals(self.record().name())) {
            onOwnName(nowNanos, record, heard, returning);
            return false;
        }
        MemberRow holder = table.liveByName(record.name());
        if (holder != null && !holder.origin().equals(record.origin())) {
            MemberRecord held = holder.record();
            NameConflictRule.Outcome outcome =
                    NameConflictRule.judge(held, record, heard, returning, settings.maxClockDriftMillis());
            boolean enters = switch (outcome) {
                case REPLACE -> true;
                case IGNORE -> false;
                case ASK, ASK_AND_REFUSE -> {
                    conflicts.open(nowNanos, record, held, outcome == NameConflictRule.Outcome.ASK_AND_REFUSE);
                    yield false;
                }
            };
            if (!enters) {
                return false;
            }
            markDead(nowNanos, holder);
        }
        MemberRow there = table.liveByAddress(record.gossip());
        if (there != null && !there.origin().equals(record.origin()) && heard.isFromItsAddress(record)) {
            markDead(nowNanos, there);
        }
        return true;
    }

    /**
     * Whether a record may change the name that is held for its origin. A node that was replaced takes a name that nobody
     * has ({@link Membership#rename}). Otherwise one of the two records was corrupted. In the end the higher incarnation is
     * right, as a node that hears wrong things about itself refutes them. Until then no other member may lose its name or be
     * refused for it.
     */
    private boolean mayHaveName(MemberRow held, MemberRecord record) {
        String name = record.name();
        return name.equals(held.name()) || !name.equals(self.record().name()) && table.liveByName(name) == null;
    }

    /** Handles another origin with this node's name: an earlier run of this node, or a node that must be refused. */
    private void onOwnName(long nowNanos, MemberRecord record, RecordSource heard, boolean returning) {
        if (record.gossip().equals(self.record().gossip())) {
            MemberRecord ended = MemberRecords.with(record, MemberState.DEAD);
            broadcasts.add(ended);
            outbox.sendRecord(heard.from(), ended);
            return;
        }
        NameConflictRule.Outcome outcome =
                NameConflictRule.judge(self.record(), record, heard, returning, settings.maxClockDriftMillis());
        if (outcome == NameConflictRule.Outcome.ASK_AND_REFUSE) {
            refuse(nowNanos, record, self.record());
        }
    }

    private void refuse(long nowNanos, MemberRecord newcomer, MemberRecord holder) {
        if (!conflicts.mayRefuse(nowNanos, newcomer, holder) || nowNanos - refusedNanos < REFUSAL_GAP_NANOS) {
            return;
        }
        refusedNanos = nowNanos;
        String by = "the living member at " + holder.gossip();
        outbox.send(
                newcomer.gossip(),
                new Refusal(
                        newcomer.origin(),
                        Refusal.Reason.NAME_TAKEN,
                        "the name '" + newcomer.name() + "' is held by " + by));
    }

    private void addMember(long nowNanos, MemberRecord entering, RecordSource heard) {
        MemberRecord record = sharing.apply(entering);
        MemberRow member = table.add(nowNanos, record);
        detector.onJoined(nowNanos, member);
        outbox.report(new MembershipEvent.Joined(record));
        if (record.state() == MemberState.SUSPECT) {
            onSuspect(nowNanos, member, record.accuser(), true);
        }
        broadcast(record, heard);
    }

    /**
     * @param heard where the record came from; null if this node found out by itself
     */
    private void change(long nowNanos, MemberRow member, MemberRecord newer, @Nullable RecordSource heard) {
        MemberRecord record = sharing.apply(newer);
        MemberState before = member.state();
        boolean wasLive = member.isLive();
        table.set(nowNanos, member, record);
        suspicions.end(member.origin());
        if (!wasLive && member.isLive()) {
            detector.onJoined(nowNanos, member);
            sync.onReturned(nowNanos, member.origin(), member.address());
        }
        switch (record.state()) {
            case ALIVE -> outbox.report(
                    before == MemberState.ALIVE ? new MembershipEvent.Updated(record) : new MembershipEvent.Recovered(record));
            case SUSPECT -> {
                outbox.report(new MembershipEvent.Suspected(record));
                onSuspect(nowNanos, member, record.accuser(), heard != null);
            }
            case DEAD -> {
                deadMembers.onDied(nowNanos);
                if (before != MemberState.DEAD) {
                    outbox.report(new MembershipEvent.Died(record));
                }
            }
            case LEFT -> {
                deadMembers.onDied(nowNanos);
                if (before != MemberState.LEFT) {
                    outbox.report(new MembershipEvent.Left(record));
                }
            }
        }
        broadcast(record, heard);
    }

    private void onSuspect(long nowNanos, MemberRow suspect, @Nullable Origin accuser, boolean byOthers) {
        int members = table.live().size() + 1;
        suspicions.start(nowNanos, suspect, accuser, members);
        if (byOthers && random.nextInt(Math.max(1, members - 2)) < CHECKERS) {
            detector.probeNow(nowNanos, suspect);
        }
    }

    private void broadcast(MemberRecord record, @Nullable RecordSource heard) {
        if (heard == null || !heard.fromState() || spreadFromState++ < MAX_SPREAD_FROM_STATE) {
            broadcasts.add(record);
        }
    }
}
