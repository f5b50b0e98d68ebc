package io.grapevine.strong.log;

import io.grapevine.node.NodeEvent;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.EngineHost;
import java.io.IOException;
import java.util.concurrent.Executor;

/**
 * Opens the log on disk: when the node starts, and again whenever the engine has stopped. If intact files cannot be loaded, it leaves them untouched and tries again
 * later. Used under the node's lock, except for {@link #open}.
 */
public final class LogOpener {

    private static final long FIRST_DELAY_NANOS = 100_000_000L;
    private static final long MAX_DELAY_NANOS = 30_000_000_000L;
    private static final long NOT_DUE = Long.MAX_VALUE;

    /** Takes the result, under the node's lock. */
    public interface Listener extends DurableLog.Source {

        void onOpened(LogStore log, LogRecovery.Result found);
    }

    private final EngineHost host;
    private final StrongState state;
    private final LogDisk disk;
    private final RaftLogSettings settings;
    private final Listener listener;
    private final Executor underLock;

    private long dueNanos = NOT_DUE;
    private long delayNanos = FIRST_DELAY_NANOS;
    private long attemptNanos;

    /** @param underLock runs a task under the node's lock, and makes the service run soon after */
    public LogOpener(EngineHost host, StrongState state, LogDisk disk, RaftLogSettings settings, Listener listener, Executor underLock) {
        this.host = host;
        this.state = state;
        this.disk = disk;
        this.settings = settings;
        this.listener = listener;
        this.underLock = underLock;
    }

    /**
     * Restores the state from the files. Blocks.
     *
     * @return whether the node has files
     * @throws IOException if the directory cannot be listed
     */
    public boolean open() throws IOException {
        try {
            LogRecovery.Result found =
                    new LogRecovery(host, state, disk, settings.cluster(), listener.downtime()).run();
            SpaceGauge gauge = new SpaceGauge(disk, SpaceGauge.measure(disk), underLock);
            underLock.execute(() -> listener.onOpened(new DurableLog(host, state, disk, gauge, settings, found, listener, underLock), found));
            return found.hasFiles();
        } catch (RuntimeException | Error e) {
            onFailure(e);
            return true;
        }
    }

    /** Opens the log again soon. The delay grows while failures follow each other. The previous log must be closed. */
    public void schedule() {
        long nanos = host.clock().nanos();
        delayNanos = nanos - attemptNanos > MAX_DELAY_NANOS ? FIRST_DELAY_NANOS : Math.min(MAX_DELAY_NANOS, 2 * delayNanos);
        dueNanos = nanos + delayNanos;
    }

    /** Called ten times a second. */
    public void tick() {
        if (host.clock().nanos() >= dueNanos) {
            // On this thread, it runs after the last step of a checkpoint that the previous log was writing.
            disk.checkpointThread().execute(this::reopen);
            attemptNanos = host.clock().nanos();
            dueNanos = NOT_DUE;
        }
    }

    private void reopen() {
        try {
            open();
        } catch (IOException e) {
            onFailure(e);
        }
    }

    private void onFailure(Throwable cause) {
        underLock.execute(() -> {
            state.invalidate();
            schedule();
            host.report(NodeEvent.Level.ALARM, "strong-failed", "the log of strong keys in " + disk.location() + " cannot be loaded (" + cause
                    + "). This node keeps the files and tries again. If the other voters have a leader, you can instead stop it, move that directory away and"
                    + " start it, so that it fetches the keys from them");
        });
    }
}
