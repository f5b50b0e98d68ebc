package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.grapevine.driver.NodeClock;
import io.grapevine.testkit.Shell;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Freezes a file system of its own under a node, so that writes to it neither finish nor fail. */
@Slow
final class HangingVolumeTest {

    private static final String MOUNT =
            "truncate -s 64M \"$0.image\" && mkfs.ext4 -q \"$0.image\" && mount -o loop \"$0.image\" \"$0\"";
    /** Thaws the volume when its input is closed. */
    private static final String FREEZE =
            "mountpoint -q \"$0\" && fsfreeze -f \"$0\" && { echo; read -r -t 300; fsfreeze -u \"$0\"; }";

    private static final String[] GAUGES = {"grapevine_snapshot_overdue", "grapevine_log_failing"};

    @Test
    void theLogTheDoctorAndTheMetricsReportItUntilItAnswersAgain(@TempDir Path directory)
            throws IOException, InterruptedException {
        Path volume = Files.createDirectory(directory.resolve("volume"));
        Shell.Outcome mounted = Shell.attempt("", "sh", "-c", MOUNT, volume.toString());
        assumeTrue(mounted.status() == 0, "needs root and a loop device: " + mounted.output());
        try (OperatedCluster cluster = new OperatedCluster(directory, 2, config -> {})) {
            cluster.edit(
                    1,
                    config -> config.log(volume.resolve("log"))
                            .disk()
                            .put("directory", volume.resolve("disk").toString()));
            // An idle node, which must report nothing.
            cluster.edit(2, config -> OperatedCluster.disk(config.log(directory.resolve("log")), directory));
            List<String> events = new CopyOnWriteArrayList<>();
            cluster.startAll().node(1).driver().addEventListener(event -> events.add(event.kind()));

            Process freezer = new ProcessBuilder("bash", "-c", FREEZE, volume.toString()).start();
            try {
                assertThat(freezer.getInputStream().read())
                        .as("the volume is frozen")
                        .isEqualTo('\n');
                assertThat(cluster.http(1).put("key", "value")).isEqualTo(201);
                for (int i = 0; i < 1_000; i++) {
                    assertThat(cluster.http(1).put("key-" + i, "value")).isEqualTo(201);
                }
                soon().until(() -> events.containsAll(List.of("snapshot-overdue", "log-failed")));
                assertThat(cluster.run(1, "doctor")).contains("snapshot-overdue (node-1): ", "log-fails (node-1): ");
                assertThat(cluster.http(1).metrics(GAUGES)).containsExactly(1, 1);
                assertThat(cluster.http(2).metrics(GAUGES)).containsExactly(0, 0);
            } finally {
                freezer.getOutputStream().close();
                freezer.waitFor();
            }

            soon().untilAsserted(() -> assertThat(events)
                    .containsOnlyOnce("snapshot-overdue", "snapshot-again", "log-failed", "log-again"));
            assertThat(cluster.run(1, "doctor")).doesNotContain("snapshot-overdue", "log-fails");
            assertThat(cluster.http(1).metrics(GAUGES)).containsExactly(0, 0);

            long thawedNanos = System.nanoTime();
            soon().until(() ->
                    (System.nanoTime() - thawedNanos) / 1e9 > cluster.http(1).metric("grapevine_snapshot_age_seconds"));
            cluster.crash(1);
            cluster.start(1, NodeClock.ofSystem());
            soon().until(() -> cluster.http(1).metric("grapevine_snapshots_loaded_entries_total") == 1_001);
        } finally {
            Shell.run("umount", "--lazy", volume.toString());
        }
    }
}
