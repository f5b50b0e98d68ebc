package io.grapevine.strong;

import io.grapevine.base.Now;
import io.grapevine.caspaxos.CasPaxos;
import io.grapevine.caspaxos.Contents;
import io.grapevine.node.NodeEvent;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.strong.AtomicEffect.KeyRow;
import io.grapevine.strong.AtomicEffect.LockRow;
import io.grapevine.strong.AtomicEffect.Summary;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the {@link AtomicTable} for clients, on the leader: once for each generation of the log, and once to take over the registers of the previous release.
 *
 * <p>A generation after the first may lack writes that were answered, so clients may hold locks of which the table knows nothing. No lock is granted until those have
 * expired. Their ttls are lost with them, so the longest ttl that the table has seen stands in.
 */
final class AtomicSetup {

    /** The default ttl of a lock. */
    private static final long MIN_HOLD_MILLIS = 30_000;
    /** A single lock with a ttl of a day must not stop all others for a day. */
    private static final long MAX_HOLD_MILLIS = 300_000;

    private final StrongContext context;
    private final Group group;
    private final Journal journal;
    /** What is left to write of the registers; null until they are read. */
    private @Nullable Deque<AtomicEffect> imported;
    private boolean isCommitting;

    AtomicSetup(StrongContext context, Group group, Journal journal) {
        this.context = context;
        this.group = group;
        this.journal = journal;
    }

    /** Takes the next step, unless the last one is still being committed. */
    void run(Now now) {
        AtomicTable table = context.state().atomic();
        Summary summary = table.summary();
        if (isCommitting) {
            return;
        } else if (!summary.isImported()) {
            importSome(now, summary);
        } else if (summary.generation() != group.generation()) {
            write(now, List.of(begin(summary, 0, true)));
        } else if (summary.holdMillis() > 0 && !table.isOnHold(now)) {
            write(now, List.of(new Summary(summary.generation(), true, summary.lastVersion(), summary.longestTtlMillis(), 0)));
        }
    }

    /** The summary with which this generation begins to serve. */
    private Summary begin(Summary before, long importedVersion, boolean mayHaveLost) {
        long lastVersion = Math.max(before.lastVersion(), importedVersion);
        long holdMillis = Math.min(MAX_HOLD_MILLIS, Math.max(MIN_HOLD_MILLIS, before.longestTtlMillis()));
        return new Summary(group.generation(), true, mayHaveLost ? AtomicTable.skipLostVersions(lastVersion) : lastVersion, before.longestTtlMillis(),
                mayHaveLost ? holdMillis : 0);
    }

    private void importSome(Now now, Summary summary) {
        if (imported == null) {
            imported = readRegisters(summary);
        }
        List<AtomicEffect> some = new ArrayList<>();
        for (long bytes = 0; imported != null && !imported.isEmpty() && bytes < Journal.MAX_OPEN_BYTES; bytes += some.get(some.size() - 1).bytes()) {
            some.add(imported.remove());
        }
        if (!some.isEmpty()) {
            write(now, some);
        }
    }

    /** Returns the rows, and last the summary that marks the end; null if the registers are not sealed yet. */
    private @Nullable Deque<AtomicEffect> readRegisters(Summary summary) {
        Contents contents = context.driver().<@Nullable Contents>call((node, now) -> {
            CasPaxos previous = node.casPaxos();
            if (previous != null) {
                return previous.handOver(now, context.peers().unknownSeeds(now).isEmpty());
            }
            // Only a leader that knows the names of their voters can read registers.
            boolean mayExist = context.peers().living().stream().anyMatch(member -> member.can(MemberTraits.NAMED_VOTER) && member.can(MemberTraits.ATOMIC_KEYS));
            return mayExist ? null : Contents.NONE;
        });
        if (contents == null) {
            return null;
        }
        Deque<AtomicEffect> effects = new ArrayDeque<>();
        contents.entries().forEach((key, entry) -> effects.add(new KeyRow(key, entry)));
        contents.locks().forEach((name, lock) -> effects.add(new LockRow(name, lock)));
        if (contents.isLost()) {
            context.report(NodeEvent.Level.ALARM, "strong-import", "the atomic keys and locks of the previous release are lost, because a majority of their voters"
                    + " has restarted at once");
        } else if (!effects.isEmpty()) {
            context.report(NodeEvent.Level.INFO, "strong-import", "the log takes over " + contents.entries().size() + " atomic keys and " + contents.locks().size()
                    + " locks of the previous release");
        }
        effects.add(begin(summary, contents.lastVersion(), contents.isLost() || group.generation() > 1));
        return effects;
    }

    private void write(Now now, List<AtomicEffect> effects) {
        isCommitting = true;
        effects.forEach(journal::write);
        journal.whenCommitted(now, () -> {
            isCommitting = false;
            context.hooks().review();
        });
    }
}
