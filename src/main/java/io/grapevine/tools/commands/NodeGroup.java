package io.grapevine.tools.commands;

import io.grapevine.app.ConfigFile;
import io.grapevine.app.RunningNode;
import io.grapevine.app.StartException;
import io.grapevine.config.NodeConfig;
import io.grapevine.driver.LogContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The nodes of this process. They start one after the other and leave together. */
public final class NodeGroup {

    /** How long all nodes together may take to leave, after their drain. Service managers often allow 30 s. */
    private static final long MAX_LEAVE_SECONDS = 20;

    /** How long {@link #leave} waits for a node that is just starting. */
    private static final long MAX_START_NANOS = 2_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(NodeGroup.class);

    private final Launcher launcher;
    private final long maxLeaveSeconds;
    private final List<RunningNode> nodes = new ArrayList<>();
    private final CompletableFuture<Refusal> refusal = new CompletableFuture<>();
    private boolean starting;
    private boolean left;
    private boolean allLeft = true;

    NodeGroup(Launcher launcher) {
        this(launcher, MAX_LEAVE_SECONDS);
    }

    NodeGroup(Launcher launcher, long maxLeaveSeconds) {
        this.launcher = launcher;
        this.maxLeaveSeconds = maxLeaveSeconds;
    }

    /**
     * Starts a node. Called by one thread only.
     *
     * @throws StartException also if the group has left already
     */
    RunningNode start(NodeConfig config, @Nullable ConfigFile file) throws StartException {
        synchronized (this) {
            if (left) {
                throw new StartException(config.name() + ": not started, because the process is stopping");
            }
            starting = true;
        }
        RunningNode node = null;
        try {
            node = launcher.start(config, file);
            return node;
        } finally {
            onStarted(node);
        }
    }

    /** @param node null if the start failed */
    private synchronized void onStarted(@Nullable RunningNode node) {
        if (node != null) {
            nodes.add(node);
            node.refusal().thenAccept(reason -> refusal.complete(
                    new Refusal(node.name() + ": " + reason, node.refusalStatus().getAsInt())));
        }
        starting = false;
        notifyAll();
    }

    /**
     * Waits until the current start has ended. Usually that takes milliseconds. If a name server does not answer, it can hang, but only
     * before the node serves anybody, and such a node need not leave.
     */
    private void awaitStart() throws InterruptedException {
        long untilNanos = System.nanoTime() + MAX_START_NANOS;
        for (long left = MAX_START_NANOS; starting && left > 0; left = untilNanos - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    synchronized List<RunningNode> nodes() {
        return List.copyOf(nodes);
    }

    /** @param text the name of the node, and the reason */
    record Refusal(String text, int exitStatus) {}

    /** Waits until one of the nodes cannot continue, usually because the cluster refuses it. */
    Refusal awaitRefusal() throws InterruptedException {
        try {
            return refusal.get();
        } catch (ExecutionException e) {
            throw new AssertionError("a refusal never fails", e);
        }
    }

    /** Makes all nodes leave at the same time, and waits for them. Returns false if one failed. Later calls do nothing. */
    synchronized boolean leave() {
        if (left) {
            return allLeft;
        }
        left = true;
        try {
            awaitStart();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        List<CompletableFuture<Void>> leaving = new ArrayList<>();
        for (RunningNode node : nodes) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            Thread thread = new Thread(() -> leave(node, done), "leave-" + node.name());
            thread.setDaemon(true);
            thread.start();
            leaving.add(done);
        }
        long drainNanos = nodes.stream().mapToLong(RunningNode::drainNanos).max().orElse(0);
        try {
            CompletableFuture.allOf(leaving.toArray(CompletableFuture<?>[]::new))
                    .get(drainNanos + TimeUnit.SECONDS.toNanos(maxLeaveSeconds), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            LOG.atError().addKeyValue(LogContext.EVENT, "leave-failed").log(
                    "a node has not stopped within {} s, so the process exits without waiting for it. Its peers may"
                            + " take that for a crash. Check whether the process lacks CPU time, or its disk is slow",
                    maxLeaveSeconds);
            allLeft = false;
        } catch (ExecutionException e) {
            LOG.atError().addKeyValue(LogContext.EVENT, "leave-failed").setCause(e).log("a node could not leave its cluster properly");
            allLeft = false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            allLeft = false;
        }
        return allLeft;
    }

    private static void leave(RunningNode node, CompletableFuture<Void> done) {
        try {
            node.leave().run();
            done.complete(null);
        } catch (RuntimeException | Error e) {
            done.completeExceptionally(e);
        }
    }
}
