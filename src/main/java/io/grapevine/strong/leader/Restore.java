package io.grapevine.strong.leader;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.state.Ancestry;
import io.grapevine.strong.state.AtomicEffect;
import io.grapevine.strong.state.Backup;
import io.grapevine.strong.state.BackupPart;
import io.grapevine.strong.state.Effects;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.EngineHost;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Mailbox;
import org.jspecify.annotations.Nullable;

/**
 * Writes the parts of a {@link Backup} to the log, on the leader. A record has the keys of one part and the new cursor of the {@link Ancestry}, so each key is
 * restored once, whichever node fails in between. Keys that exist stay as they are. Requests wait meanwhile, so that clients do not see half a backup.
 */
public final class Restore {

    /** Requests wait no longer for a restore that makes no progress. */
    private static final long STALL_NANOS = 10_000_000_000L;

    private final EngineHost host;
    private final StrongSettings settings;
    private final StrongState state;
    private final Journal journal;
    private final AtomicOverlay atomic;
    private @Nullable BackupPart queued;
    /** The ancestry that was last written to the journal; null once it is committed. */
    private @Nullable Ancestry uncommitted;
    private boolean isOffered;
    private long offeredNanos;
    private long progressNanos;

    Restore(EngineHost host, StrongSettings settings, StrongState state, Journal journal, AtomicOverlay atomic) {
        this.host = host;
        this.settings = settings;
        this.state = state;
        this.journal = journal;
        this.atomic = atomic;
        // The node with the file needs a moment to find a new leader.
        this.isOffered = state.ancestry().hasIncompleteRestore();
        this.offeredNanos = host.clock().nanos();
        this.progressNanos = offeredNanos;
    }

    /** Returns the part if all its entries can be decoded, and throws a {@link RuntimeException} otherwise. It needs no lock. */
    public static BackupPart checked(BackupPart part, StrongEntries entries) {
        for (Input in = new Input(part.entries().bytes()); in.hasMore();) {
            int kind = in.u8();
            if (kind == AtomicEffect.KIND) {
                AtomicEffect.read(in);
            } else {
                Effects.readPut(kind, in, entries, 0);
            }
        }
        return part;
    }

    public void onPart(BackupPart part) {
        if (state.ancestry().progressOf(part.ancestry(), part.position()) == null) {
            return;
        }
        progressNanos = isOffered ? progressNanos : host.clock().nanos();
        offeredNanos = host.clock().nanos();
        isOffered = true;
        queued = part.isAnnouncement() ? queued : part;
    }

    /** Whether the requests of clients have to wait. */
    boolean holdsRequests() {
        long nanos = host.clock().nanos();
        isOffered &= nanos - offeredNanos < Mailbox.SILENCE_NANOS;
        return isOffered && nanos - progressNanos < STALL_NANOS;
    }

    boolean hasWork() {
        if (uncommitted != null && uncommitted.equals(state.ancestry())) {
            uncommitted = null;
        }
        // Keys whose prefix is about to be in force would be left out.
        return queued != null && uncommitted == null && state.prefixes().frozen().isEmpty()
                && state.prefixes().active().containsAll(settings.prefixes());
    }

    /** Writes the queued part, if it is the next one. The entries have to be writable. */
    void run(Now now) {
        BackupPart part = queued;
        queued = null;
        Ancestry.Source progress = part == null ? null : state.ancestry().progressOf(part.ancestry(), part.position());
        if (part == null || progress == null || progress.cursor() != part.after()) {
            return;
        }
        journal.skipNumbers(now, part.lastNumber());
        Ancestry.Source advanced = new Ancestry.Source(progress.id(), progress.position(), part.upTo(), progress.skippedCount() + write(now, part));
        Ancestry changed = state.ancestry().with(advanced);
        for (Ancestry.Source earlier : part.ancestry().sources()) {
            changed = changed.source(earlier.id()) != null ? changed : changed.with(new Ancestry.Source(earlier.id(), earlier.position(), Ancestry.Source.COMPLETE, 0));
        }
        journal.setAncestry(changed);
        uncommitted = changed;
        progressNanos = host.clock().nanos();
        isOffered &= !advanced.isComplete();
    }

    /** Returns how many keys were left out. */
    private long write(Now now, BackupPart part) {
        StrongEntries entries = state.entries();
        long skippedCount = 0;
        for (Input in = new Input(part.entries().bytes()); in.hasMore();) {
            int kind = in.u8();
            boolean isRestored = kind == AtomicEffect.KIND ? atomic.restore(now, AtomicEffect.read(in)) : restore(now, Effects.readEntry(kind, in, entries, now.nanos()));
            skippedCount += isRestored ? 0 : 1;
        }
        return skippedCount;
    }

    /** Returns false if the entry was left out, although it has not expired. */
    private boolean restore(Now now, Entry saved) {
        StrongEntries entries = state.entries();
        return saved.leftNanos(now.nanos()) <= 0 || entries.isActive(saved.head()) && entries.restore(now, saved);
    }
}
