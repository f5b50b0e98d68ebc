package io.grapevine.ops.admin;

import io.grapevine.disk.SnapshotSection;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.PeerServices;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.OutputStream;
import java.util.concurrent.CompletionStage;

/**
 * The operations of an operator, for the HTTP port. Thread-safe.
 *
 * <p>Methods that return a {@link Future} are to be called on an event loop. Results fail with a {@link RefusedOperationException} if the operation is not
 * possible.
 */
public final class Administration {

    private final ClusterReload reload;
    private final Backups backups;
    private final MemberRemoval removal;
    private final ClusterRecovery recovery;
    private final Doctor doctor;

    /** Also answers the requests that other nodes pass on. */
    public Administration(Vertx vertx, NodeDriver driver, String cluster, RaftGroup strong, SnapshotSection section,
            PeerServices peers, LocalNode local) {
        MemberCalls calls = new MemberCalls(vertx, driver, peers);
        this.reload = new ClusterReload(driver, calls, local);
        this.backups = new Backups(driver, strong, section, new FreshnessCheck(driver, calls), cluster);
        this.removal = new MemberRemoval(vertx, driver, calls, strong, local);
        this.recovery = new ClusterRecovery(vertx, driver, calls, strong);
        this.doctor = new Doctor(driver, calls, strong, local);
        peers.onLinks(calls::answerOn);
    }

    /** Makes this node, or all members, read their config files again. No node changes if any file has an error. */
    public Future<ReloadResult> reload(boolean isForAll, boolean isDryRun) {
        return isForAll ? reload.reloadAll(isDryRun) : reload.reloadSelf(isDryRun);
    }

    /**
     * Writes a snapshot of all merged, strong and atomic keys to a stream, from another thread. The stream is complete only if the result succeeds.
     * To be called on an event loop.
     *
     * @param allowsStale whether to go on if this node may lack acknowledged writes, because it is not ready, is cut
     *     off or lags
     */
    public CompletionStage<Void> backUp(OutputStream out, boolean allowsStale) {
        return backups.start(out, allowsStale);
    }

    /**
     * Makes all members forget one that is dead or has left.
     *
     * @param isForced whether to go on although this node reaches fewer than half of the members
     */
    public Future<ForgetResult> forget(String name, boolean isForced) {
        return removal.forget(name, isForced);
    }

    /** Says what it costs to continue without a lost majority, and does so if that is confirmed. */
    public Future<RecoveryResult> recover(boolean isConfirmed) {
        return recovery.recover(isConfirmed);
    }

    public Future<Diagnosis> examine() {
        return doctor.examine();
    }
}
