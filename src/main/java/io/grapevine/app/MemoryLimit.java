package io.grapevine.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The memory limit that Linux sets this process, with which a container or a service is started. A process that exceeds it is killed.
 *
 * <p>Both versions of control groups are read. The files are named below {@code /sys/fs/cgroup}, directly there in a container, otherwise in the group that
 * {@code /proc/self/cgroup} names. (The JVM knows the limit as well, but a run-time without the module {@code jdk.management} does not tell.)
 */
public final class MemoryLimit {

    private MemoryLimit() {}

    /** Returns the lowest limit, or {@code Long.MAX_VALUE} if there is none. */
    public static long bytes() {
        return bytes(Path.of("/"));
    }

    public static long bytes(Path root) {
        Path groups = root.resolve("sys/fs/cgroup");
        List<Path> files = new ArrayList<>(List.of(groups.resolve("memory.max"), groups.resolve("memory/memory.limit_in_bytes")));
        for (String line : lines(root.resolve("proc/self/cgroup"))) {
            // 0::/system.slice/grapevine.service in version 2, 4:memory:/system.slice/grapevine.service in version 1.
            String[] parts = line.split(":", 3);
            if (parts.length == 3 && parts[1].isEmpty()) {
                files.add(groups.resolve(parts[2].substring(1)).resolve("memory.max"));
            } else if (parts.length == 3 && List.of(parts[1].split(",")).contains("memory")) {
                files.add(groups.resolve("memory").resolve(parts[2].substring(1)).resolve("memory.limit_in_bytes"));
            }
        }
        return files.stream().flatMap(file -> lines(file).stream()).filter(line -> line.matches("\\d{1,18}")).mapToLong(Long::parseLong).min().orElse(Long.MAX_VALUE);
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            return List.of();
        }
    }
}
