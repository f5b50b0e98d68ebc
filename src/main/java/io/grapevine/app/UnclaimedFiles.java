package io.grapevine.app;

import io.grapevine.disk.DiskSurvey;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import io.grapevine.ops.admin.Check;
import io.grapevine.ops.admin.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Reports snapshots and Raft logs in {@code disk.directory} that no running node holds, as after a change of the node names. They
 * are no reason to refuse the start: nodes may share a directory, and the owner may be about to start. Thread-safe; blocks.
 */
final class UnclaimedFiles {

    /** How long the other nodes of a shared directory have to start. */
    static final long GRACE_MILLIS = 60_000;

    private static final int MAX_NAMES = 10;
    private static final String ADVICE = "To adopt the files, run a node of that name on this directory. If they are obsolete, move them away.";

    private final Path directory;
    private final NodeDriver driver;
    private final AtomicBoolean hasAlarmed = new AtomicBoolean();

    UnclaimedFiles(Path directory, NodeDriver driver) {
        this.directory = directory;
        this.driver = driver;
    }

    /** Raises the alarm without a grace period if this node has no files of its own. */
    void alarmIfStartingEmpty() {
        try {
            if (!DiskSurvey.nodes(directory).contains(driver.name())) {
                alarm();
            }
        } catch (IOException e) {
            // Snapshots report a directory that cannot be listed.
        }
    }

    /** Raises the alarm if there are such files, at most once. */
    void alarm() {
        finding().filter(finding -> !hasAlarmed.getAndSet(true)).ifPresent(finding ->
                driver.report(new NodeEvent(NodeEvent.Level.ALARM, "unclaimed-files", finding.problem() + " " + finding.advice())));
    }

    Optional<Finding> finding() {
        List<String> absent;
        try {
            absent = DiskSurvey.absentNodes(directory, driver.name());
        } catch (IOException e) {
            return Optional.empty();
        }
        String names = absent.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (absent.size() > MAX_NAMES ? " and " + (absent.size() - MAX_NAMES) + " more" : "");
        String problem = "The directory " + directory + " has data that no running node has loaded: the files of " + names + ".";
        return absent.isEmpty() ? Optional.empty() : Optional.of(new Finding(Check.UNCLAIMED_FILES, List.of(driver.name()), problem, ADVICE));
    }
}
