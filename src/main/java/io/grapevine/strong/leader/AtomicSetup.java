package io.grapevine.strong.leader;

import io.grapevine.base.Now;
import io.grapevine.strong.state.AtomicEffect.Summary;
import io.grapevine.strong.state.AtomicTable;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.EngineHost;
import io.grapevine.strong.wire.Group;

/**
 * Prepares the {@link AtomicTable} for clients, on the leader, once for each generation of the log.
 *
 * <p>A generation after the first may lack writes that were answered, so clients may hold locks of which the table knows nothing. No lock is granted until those have
 * expired. Their ttls are lost with them, so the longest ttl that the table has seen stands in.
 */
final class AtomicSetup {

    /** The default ttl of a lock. */
    private static final long MIN_HOLD_MILLIS = 30_000;
    /** A single lock with a ttl of a day must not stop all others for a day. */
    private static final long MAX_HOLD_MILLIS = 300_000;

    private final EngineHost host;
    private final StrongState state;
    private final Group group;
    private final Journal journal;
    private boolean isCommitting;

    AtomicSetup(EngineHost host, StrongState state, Group group, Journal journal) {
        this.host = host;
        this.state = state;
        this.group = group;
        this.journal = journal;
    }

    /** Takes the next step, unless the last one is still being committed. */
    void run(Now now) {
        AtomicTable table = state.atomic();
        Summary summary = table.summary();
        if (isCommitting) {
            return;
        } else if (!summary.isImported()) {
            write(now, begin(summary, group.generation() > 1));
        } else if (summary.generation() != group.generation()) {
            write(now, begin(summary, true));
        } else if (summary.holdMillis() > 0 && !table.isOnHold(now)) {
            write(now, new Summary(summary.generation(), true, summary.lastVersion(), summary.longestTtlMillis(), 0));
        }
    }

    /** The summary with which this generation begins to serve. */
    private Summary begin(Summary before, boolean mayHaveLost) {
        long lastVersion = before.lastVersion();
        long holdMillis = Math.min(MAX_HOLD_MILLIS, Math.max(MIN_HOLD_MILLIS, before.longestTtlMillis()));
        return new Summary(group.generation(), true, mayHaveLost ? AtomicTable.skipLostVersions(lastVersion) : lastVersion, before.longestTtlMillis(),
                mayHaveLost ? holdMillis : 0);
    }

    private void write(Now now, Summary summary) {
        isCommitting = true;
        journal.write(summary);
        journal.whenCommitted(now, () -> {
            isCommitting = false;
            host.requestReview();
        });
    }
}
