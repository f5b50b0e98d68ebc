package io.grapevine.strong.leader;

import io.grapevine.base.LargeValue;
import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.node.strong.WriteStaging;
import io.grapevine.strong.raft.RaftMember;
import io.grapevine.strong.state.Ancestry;
import io.grapevine.strong.state.AtomicEffect;
import io.grapevine.strong.state.Effects;
import io.grapevine.strong.state.ReplyTable;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.LogRecord;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Payload;
import io.grapevine.strong.wire.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the leader has written and not committed yet. Commands change the strong entries in place, so that each sees the ones before it. The journal turns
 * their changes into records, holds the answers until those are committed, and undoes the changes if the node loses the lead.
 */
public final class Journal implements StrongEntries.Journal {

    /** Past it, requests wait until records are committed. */
    private static final long MAX_PENDING_BYTES = 8 << 20;
    /** A record is sealed between two requests once its entries weigh so much. */
    static final long MAX_OPEN_BYTES = 1 << 20;
    /** A new leader's numbers begin at the wall clock in these fractions of a millisecond, if that is higher than the last one. */
    private static final int NUMBER_BITS = 14;
    private static final long MAX_WALL_MILLIS = 1L << 44;

    /** What has happened to one key since the record began. */
    private static final class Change {
        final @Nullable Entry before;
        @Nullable Entry after;
        RemovalCause cause = RemovalCause.REMOVED;
        /** The last savepoint after which it has changed. */
        long savepoint = -1;

        Change(@Nullable Entry before) {
            this.before = before;
        }
    }

    /** The fields that a change had before the running command first altered it after a savepoint. */
    private record Undo(Change change, @Nullable Entry saved, RemovalCause cause, long savepoint) {}

    /** A point in the running command to which all its effects can be rolled back. */
    record Savepoint(int undoCount, int changeCount, long openBytes, int uncommittedCount, Runnable dropStaged) {}

    /** The commands that become one record. */
    private static final class Batch {
        final List<Change> changes = new ArrayList<>();
        final List<AtomicEffect> atomic = new ArrayList<>();
        final List<ReplyTable.Row> rows = new ArrayList<>();
        final List<Runnable> answers = new ArrayList<>();
        boolean renewsLease;
        boolean needsQuorum;
        /** Whether the leader applies the record on commit, as a follower does. */
        boolean isDeferred;
        @Nullable Ancestry ancestry;
        long lastNumber;
        /** The position behind the side effects of its commands, and the heap that they take. */
        long stagedPosition;
        long stagedBytes;
        @Nullable LogRecord record;

        boolean isEmpty() {
            return changes.isEmpty() && atomic.isEmpty() && rows.isEmpty() && ancestry == null && !renewsLease;
        }
    }

    private final StrongState state;
    private final RaftMember raft;
    private final int term;
    private final WatchedAbsences absences;
    private final SideEffects sideEffects;
    /** Sealed and not committed, oldest first. */
    private final Deque<Batch> pending = new ArrayDeque<>();
    /** The records of those that Raft has not taken yet. */
    private final Deque<LogRecord> unsent = new ArrayDeque<>();
    private long pendingBytes;
    private Batch open = new Batch();
    /** The change of each entry that was written since the open batch began, in the order of their numbers. */
    private final List<Change> openByNumber = new ArrayList<>();
    private long openBytes;
    private long savepoint;
    private long commandSavepoint;
    private final List<Undo> undoLog = new ArrayList<>();
    /** {@link WriteStaging#uncommittedBytes} when the open batch began. */
    private long stagedBytes;
    private long lastNumber;
    private long changeCount;
    private long leaseEndNanos;
    private boolean mayLease = true;

    Journal(Now now, StrongState state, RaftMember raft, WatchedAbsences absences, SideEffects sideEffects) {
        this.state = state;
        this.raft = raft;
        this.term = raft.term();
        this.absences = absences;
        this.sideEffects = sideEffects;
        this.stagedBytes = sideEffects.staging().uncommittedBytes();
        this.lastNumber = Math.max(state.lastNumber(), Math.min(now.wallMillis(), MAX_WALL_MILLIS) << NUMBER_BITS);
        this.leaseEndNanos = now.nanos();
    }

    public int term() {
        return term;
    }

    // ---- writes

    @Override
    public long nextNumber() {
        return ++lastNumber;
    }

    @Override
    public void onChange(@Nullable Entry before, @Nullable Entry after, RemovalCause cause) {
        // The number of the entry after the change has been issued already.
        long firstNumber = lastNumber - openByNumber.size() + (after == null ? 1 : 0);
        Change change = before != null && before.number() >= firstNumber ? openByNumber.get((int) (before.number() - firstNumber)) : null;
        if (change == null) {
            change = new Change(before);
            open.changes.add(change);
        }
        if (change.savepoint != savepoint) {
            undoLog.add(new Undo(change, before, change.cause, change.savepoint));
            change.savepoint = savepoint;
        }
        change.after = after;
        change.cause = cause;
        if (after != null) {
            openByNumber.add(change);
            // An edit of a large value takes little room in the record.
            openBytes += before == null ? after.wholeBytes() : after.blockLength();
            if (before == null) {
                absences.onCreated(after.keyHash());
            }
        }
        changeCount++;
    }

    /** Begins a command. No earlier savepoint can be used after that. */
    Savepoint beginCommand() {
        undoLog.clear();
        commandSavepoint = savepoint + 1;
        return setSavepoint();
    }

    Savepoint setSavepoint() {
        savepoint++;
        return new Savepoint(undoLog.size(), open.changes.size(), openBytes, state.entries().uncommitted().setSavepoint(), sideEffects.staging().setSavepoint());
    }

    /** Undoes all that the running command has done since a savepoint. The record will have no trace of it. */
    void rollBack(Now now, Savepoint to) {
        while (undoLog.size() > to.undoCount) {
            Undo undo = undoLog.remove(undoLog.size() - 1);
            restore(now, undo.change.after, undo.saved);
            undo.change.after = undo.saved;
            undo.change.cause = undo.cause;
            undo.change.savepoint = undo.savepoint;
        }
        open.changes.subList(to.changeCount, open.changes.size()).clear();
        openBytes = to.openBytes;
        state.entries().uncommitted().rollBack(to.uncommittedCount);
        to.dropStaged.run();
    }

    private void restore(Now now, @Nullable Entry written, @Nullable Entry saved) {
        StrongEntries entries = state.entries();
        Entry present = written == null ? null : entries.get(written.number());
        if (saved != null) {
            entries.reinstall(now, saved);
        } else if (present != null) {
            entries.remove(now, present, RemovalCause.REMOVED);
        }
    }

    /** Whether the running command adds more than so many bytes to the log. */
    boolean commandExceeds(long maxBytes) {
        // The first sum is an upper bound that needs no encoding.
        return exceeds(maxBytes, (saved, after) -> after.wholeBytes()) && exceeds(maxBytes, Effects::changeBytes);
    }

    private boolean exceeds(long maxBytes, ToLongBiFunction<@Nullable Entry, Entry> size) {
        long bytes = 0;
        for (int i = 0; i < undoLog.size() && bytes <= maxBytes; i++) {
            Undo undo = undoLog.get(i);
            Entry after = undo.change.after;
            bytes += after == null || undo.savepoint >= commandSavepoint ? 0 : size.applyAsLong(undo.saved, after);
        }
        return bytes > maxBytes;
    }

    /** Rises with each write. */
    long changeCount() {
        return changeCount;
    }

    /** Makes all further numbers higher than this one. */
    void skipNumbers(Now now, long last) {
        sealOpen(now);
        lastNumber = Math.max(lastNumber, last);
    }

    /** Adds a change of the ancestry to the open record. */
    void setAncestry(Ancestry changed) {
        open.ancestry = changed;
    }

    /** Adds a change of atomic keys or locks. It is applied when it is committed, so there is nothing to undo. */
    void write(AtomicEffect effect) {
        open.atomic.add(effect);
        openBytes += effect.bytes();
    }

    /** Adds the replies of a request to the record that has its effects. */
    void remember(Slot slot, long number, @Nullable Payload replies) {
        open.rows.add(new ReplyTable.Row(slot, number, lastNumber, replies));
        openBytes += replies == null ? 0 : replies.size();
    }

    /** Makes the next answers wait for a new record, whose commit proves without a lease that this node leads. */
    void requireRecord() {
        open.needsQuorum = true;
    }

    /** Runs an answer when all writes so far are committed, and it is certain that no other node was the leader at this time. That may be at once. */
    void whenCommitted(Now now, Runnable answer) {
        long leaseNanos = mayLease ? leaseEndNanos - now.nanos() : 0;
        if (leaseNanos > 0) {
            // Only for the first half of the lease. Later reads come here, and renew it.
            state.entries().readLease().grant(leaseEndNanos - RaftMember.LEASE_NANOS / 2);
        }
        if (leaseNanos <= 0 || open.needsQuorum || !open.changes.isEmpty() || !open.rows.isEmpty()
                || !open.atomic.isEmpty()) {
            open.renewsLease = true;
            open.answers.add(answer);
        } else if (pending.isEmpty()) {
            open.renewsLease |= leaseNanos < RaftMember.LEASE_NANOS / 2;
            answer.run();
        } else {
            pending.getLast().answers.add(answer);
        }
    }

    /** Whether it is certain that no other node is the leader at this time. If so, it keeps the lease alive. */
    boolean useLease(Now now) {
        long leaseNanos = mayLease ? leaseEndNanos - now.nanos() : 0;
        open.renewsLease |= leaseNanos > 0 && leaseNanos < RaftMember.LEASE_NANOS / 2 && pending.isEmpty();
        return leaseNanos > 0;
    }

    /** Called before the lead is transferred: voters then elect the successor without waiting for the lease to end. */
    void giveUpLease() {
        mayLease = false;
        state.entries().readLease().revoke();
    }

    // ---- records

    /** Whether the leader may run further requests. */
    boolean hasRoom() {
        return pendingBytes < MAX_PENDING_BYTES && pending.size() < RaftMember.MAX_PENDING_RECORDS;
    }

    boolean isOpenBatchFull() {
        return openBytes + sideEffects.staging().uncommittedBytes() - stagedBytes >= MAX_OPEN_BYTES;
    }

    boolean needsFlush() {
        return !open.isEmpty();
    }

    /** Whether everything is committed. */
    boolean isEmpty() {
        return open.isEmpty() && pending.isEmpty();
    }

    /** Seals what was written as one record, and appends it to the log. */
    void flush(Now now) {
        sealOpen(now);
        while (!unsent.isEmpty() && raft.append(unsent.element())) {
            unsent.remove();
        }
    }

    /** Appends effects that this node applies only when they are committed. The writer may take numbers, but must change no entry. */
    void appendDeferred(Now now, Consumer<Output> writer, Runnable onCommitted) {
        sealOpen(now);
        Batch batch = new Batch();
        batch.isDeferred = true;
        batch.answers.add(onCommitted);
        Output out = new Output(256);
        writer.accept(out);
        seal(now, batch, out);
        flush(now);
    }

    private void sealOpen(Now now) {
        if (open.isEmpty()) {
            // The numbers of a command that was rolled back.
            openByNumber.clear();
            return;
        }
        IdentityHashMap<LargeValue, Entry> removed = removedLargeValues();
        Output out = new Output((removed.isEmpty() ? (int) Math.min(Output.PART_BYTES, openBytes) : 0) + 128);
        for (Change change : open.changes) {
            if (change.after != null) {
                Entry source = removed.isEmpty() ? null : removed.get(change.after.largeValue());
                Effects.writeChange(out, source == null ? change.before : source, change.after, now.nanos());
            } else if (change.before != null) {
                Effects.writeRemoval(out, change.before, change.cause);
                removed.remove(change.before.largeValue());
            }
        }
        if (open.ancestry != null) {
            open.ancestry.write(out.u8(Effects.ANCESTRY));
        }
        open.atomic.forEach(effect -> effect.write(out));
        open.rows.forEach(row -> row.write(out.u8(Effects.REPLY)));
        open.stagedPosition = sideEffects.staging().position();
        open.stagedBytes = sideEffects.staging().uncommittedBytes() - stagedBytes;
        stagedBytes += open.stagedBytes;
        seal(now, open, out);
        state.entries().uncommitted().seal();
        open = new Batch();
        openByNumber.clear();
        undoLog.clear();
        openBytes = 0;
    }

    /**
     * The entries with large values that the open batch removes. Until its removal is written, such an entry is the base for another key that gets its value, so the
     * record of a rename is short.
     */
    private IdentityHashMap<LargeValue, Entry> removedLargeValues() {
        IdentityHashMap<LargeValue, Entry> removed = new IdentityHashMap<>(0);
        for (Change change : open.changes) {
            if (change.after == null && change.before != null && change.before.largeValue() != null) {
                removed.put(change.before.largeValue(), change.before);
            }
        }
        return removed;
    }

    private void seal(Now now, Batch batch, Output out) {
        // Each record advances the last number. A gap between the numbers of entries would cost memory in their index.
        batch.lastNumber = openByNumber.isEmpty() ? ++lastNumber : lastNumber;
        LogRecord record = new LogRecord(term, now.nanos(), out.u8(Effects.LAST_NUMBER).i64(lastNumber).toBytes());
        batch.record = record;
        pending.add(batch);
        unsent.add(record);
        pendingBytes += record.size() + batch.stagedBytes;
    }

    /** The oldest pending record is committed. */
    public void onCommitted(Now now, long index, LogRecord record) {
        Batch batch = pending.remove();
        if (batch.record != record) {
            throw new IllegalStateException("the log has committed another record than the next one of its leader, at index " + index);
        }
        pendingBytes -= record.size() + batch.stagedBytes;
        // Each follower of the quorum got the record after this time.
        leaseEndNanos = record.bornNanos() + RaftMember.LEASE_NANOS;
        if (batch.isDeferred) {
            state.apply(now, index, record);
        } else {
            if (batch.ancestry != null) {
                state.setAncestry(batch.ancestry);
            }
            batch.atomic.forEach(effect -> state.apply(now, effect));
            state.commit(now, index, record, batch.lastNumber, batch.changes.size(), batch.rows);
            state.entries().uncommitted().commit(now);
            sideEffects.onCommitted(now, batch.stagedPosition);
        }
        batch.answers.forEach(Runnable::run);
    }

    // ---- the committed state

    /** The committed entries that uncommitted writes have replaced or removed. */
    List<Entry> replacedEntries() {
        List<Entry> replaced = new ArrayList<>();
        for (Batch batch : uncommitted()) {
            for (Change change : batch.changes) {
                if (change.before != null && change.before.number() <= state.lastNumber()) {
                    replaced.add(change.before);
                }
            }
        }
        return replaced;
    }

    /** For each record that is not committed yet, oldest first, the position behind its side effects. */
    List<Long> pendingStagedPositions() {
        return pending.stream().map(batch -> batch.stagedPosition).toList();
    }

    /** Undoes all uncommitted writes, and drops their answers. Those that the next leader commits are applied again from the log. */
    void rollBack(Now now) {
        giveUpLease();
        try {
            undo(now);
        } catch (RuntimeException | Error e) {
            state.invalidate();
            throw e;
        } finally {
            state.entries().uncommitted().clear(now);
        }
    }

    private void undo(Now now) {
        List<Batch> batches = uncommitted();
        for (int b = batches.size() - 1; b >= 0; b--) {
            List<Change> changes = batches.get(b).changes;
            for (int c = changes.size() - 1; c >= 0; c--) {
                Change change = changes.get(c);
                restore(now, change.after, change.before);
                state.abortScans();
            }
        }
    }

    private List<Batch> uncommitted() {
        List<Batch> batches = new ArrayList<>(pending);
        batches.add(open);
        return batches;
    }
}
