package io.grapevine.app.audit;

import io.grapevine.app.DataDirectory;
import io.grapevine.app.NodeCore;
import io.grapevine.app.NodePart;
import io.grapevine.app.StartException;
import io.grapevine.base.Watchdog;
import io.grapevine.cache.admin.Cluster;
import io.grapevine.config.FullLogPolicy;
import io.grapevine.config.LogConfig;
import io.grapevine.config.NodeConfig;
import io.grapevine.driver.NodeDriver;
import io.grapevine.http.audit.AuditRoutes;
import io.grapevine.ops.admin.Check;
import io.grapevine.ops.admin.Finding;
import io.grapevine.ops.history.ClusterHistory;
import io.grapevine.ops.history.LogSettings;
import io.grapevine.ops.history.WriteLog;
import io.grapevine.ops.metrics.NodeMetrics;
import io.grapevine.ops.verify.Verifier;
import io.grapevine.protocol.MemberTraits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The audit log of a node's writes, if it has a {@code log.directory}, and the verification of its entries. */
@SuppressWarnings("NullAway.Init")
public final class AuditPart implements NodePart {

    private final NodeConfig config;
    private @Nullable WriteLog log;
    private @Nullable ClusterHistory history;
    private Verifier verifier;
    private NodeDriver driver;
    private Vertx vertx;
    private volatile long watchdogTimer = -1;

    public AuditPart(NodeConfig config) {
        this.config = config;
    }

    private LogSettings settings(LogConfig kept) {
        return new LogSettings(
                Path.of(kept.directory()),
                LogSettings.name(config.cluster(), config.name()),
                kept.keep().toMillis(),
                kept.onFull() == FullLogPolicy.REFUSE);
    }

    @Override
    public List<DataDirectory> directories() {
        LogConfig kept = config.log();
        return kept == null
                ? List.of()
                : List.of(new DataDirectory(
                        "log.directory",
                        kept.directory(),
                        WriteLog::identify,
                        directory -> WriteLog.check(settings(kept))));
    }

    @Override
    public void open() throws StartException {
        LogConfig kept = config.log();
        if (kept == null) {
            return;
        }
        try {
            log = WriteLog.open(settings(kept));
        } catch (IOException | InvalidPathException e) {
            throw StartException.cannotUse(config.name(), "log.directory", kept.directory(), e);
        }
    }

    @Override
    public void discard() {
        if (log != null) {
            log.close();
        }
    }

    @Override
    public long traits() {
        return log == null ? 0 : MemberTraits.WRITE_LOG;
    }

    @Override
    public void attach(NodeCore core) {
        driver = core.driver();
        vertx = core.vertx();
        if (log != null) {
            history = new ClusterHistory(core.vertx(), driver, log, config.cluster(), core.keyring());
            core.peers().serve(ClusterHistory.PROTOCOL, history::accept);
        }
        verifier = new Verifier(core.vertx(), driver, log, config.cluster(), core.keyring());
        core.peers().serve(Verifier.PROTOCOL, verifier::accept);
        core.routes().add(new AuditRoutes(history, verifier));
    }

    @Override
    public void serve(Cluster cluster) {
        WriteLog opened = log;
        if (opened != null) {
            opened.start(driver);
            watchdogTimer =
                    vertx.setPeriodic(Watchdog.TICK_MILLIS, timer -> opened.checkProgress(driver.latestNanos()));
        }
    }

    @Override
    public void examine(List<Finding> findings) {
        if (log != null && log.counters().isFailing()) {
            findings.add(new Finding(
                    Check.LOG_FAILS,
                    List.of(config.name()),
                    "The audit log cannot be written.",
                    "Free or repair the disk of log.directory. A restart before that loses the buffered records."));
        }
    }

    @Override
    public void bindMetrics(NodeMetrics metrics) {
        LogMetrics.bind(metrics, log);
    }

    @Override
    public Future<?> close() {
        vertx.cancelTimer(watchdogTimer);
        return verifier.close().eventually(() -> history == null ? Future.succeededFuture() : history.close());
    }
}
