package io.grapevine.tools.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.tools.cli.CommandContext;
import io.grapevine.tools.cli.NodeCommands;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Reloads the configs and takes backups through random nodes while a trial runs, whatever happens to the nodes meanwhile. The judges of the trial show that
 * clients do not notice. The command line verifies each backup.
 */
final class TrialOperator implements AutoCloseable {

    /** Longer beside many sessions, or the backups would take all the CPU time. */
    private static final long PAUSE_MILLIS = 2_000L + TrialSessions.COUNT / 25;
    /** The exit status for a node that is down, not ready or without a leader. */
    private static final int UNAVAILABLE = 5;

    private final TrialNodes nodes;
    private final Path backup;
    private final Random random;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<Void> running;
    private final List<String> faults = new ArrayList<>();
    private final Map<String, Integer> successCounts = new TreeMap<>();

    TrialOperator(TrialNodes nodes, Path directory, long seed) {
        this.nodes = nodes;
        this.backup = directory.resolve("backup.snapshot");
        this.random = new Random(seed);
        this.running = CompletableFuture.runAsync(this::operate, task -> new Thread(task, "trial-operator").start());
    }

    private void operate() {
        try {
            do {
                nodes.changeReloadableSettings();
                run("reload", "--all");
                run("backup", backup.toString());
            } while (!ended.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void run(String... arguments) {
        StringWriter err = new StringWriter();
        Map<String, String> environment = Map.of("GRAPEVINE_URL", nodes.url(random.nextInt(TrialNodes.COUNT)));
        int status = NodeCommands.execute(
                new CommandContext(environment, InputStream.nullInputStream(), OutputStream.nullOutputStream(), false, new PrintWriter(err)), arguments);
        if (status == 0) {
            successCounts.merge(arguments[0], 1, Integer::sum);
        } else if (status != UNAVAILABLE || err.toString().matches("(?s).*(checksum|HTTP 500).*")) {
            faults.add(arguments[0] + " ended with " + status + ": " + err);
        }
    }

    /** Waits for the current command, and fails if any has ended in another way than by success or an unavailable node. */
    @Override
    public void close() {
        ended.countDown();
        running.join();
        System.err.println("trial: successful commands of the operator: " + successCounts);
        assertThat(faults).isEmpty();
    }
}
