package io.grapevine.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The memory limit that Linux sets this process, with which a container or a service is started. A process that exceeds it is killed.
 *
 * <p>Both versions of control groups are read, from the group that {@code /proc/self/cgroup} names up to
 * {@code /sys/fs/cgroup}. The JVM is not asked: it needs the module {@code jdk.management} to tell, and counts the page
 * cache as used.
 */
public final class MemoryLimit {

    private static final long NONE = Long.MAX_VALUE;

    private MemoryLimit() {}

    /** Returns the lowest limit, or {@code Long.MAX_VALUE} if there is none. */
    public static long bytes() {
        return bytes(Path.of("/"));
    }

    public static long bytes(Path root) {
        // Kubernetes limits all pods together to nearly the whole machine, which is not for one process to fill.
        long machineKib = number(root.resolve("proc/meminfo"), "MemTotal:");
        long maxInheritedBytes = machineKib == NONE ? NONE : machineKib * 1_024 / 2;
        long bytes = NONE;
        for (Path group : ownGroups(root)) {
            // A container cannot see its parents, but version 1 reports their limit.
            long inherited = number(group.resolve("memory.stat"), "hierarchical_memory_limit ");
            for (Path parent : withParents(root, group)) {
                inherited = Math.min(inherited, limitOf(parent));
            }
            bytes = Math.min(bytes, inherited <= maxInheritedBytes ? inherited : limitOf(group));
        }
        return bytes;
    }

    /**
     * Returns how much more the processes under the limit can take together, or {@code Long.MAX_VALUE} without a limit.
     * Cached files and inodes count as free, because the kernel reclaims them.
     */
    public static long freeBytes(Path root) {
        long free = NONE;
        for (Path own : ownGroups(root)) {
            for (Path group : withParents(root, own)) {
                Path stat = group.resolve("memory.stat");
                long limit = Math.min(limitOf(group), number(stat, "hierarchical_memory_limit "));
                boolean isVersion2 = Files.exists(group.resolve("memory.current"));
                long used = number(group.resolve(isVersion2 ? "memory.current" : "memory.usage_in_bytes"), "");
                long active = number(stat, isVersion2 ? "active_file " : "total_active_file ");
                long inactive = number(stat, isVersion2 ? "inactive_file " : "total_inactive_file ");
                long inodes = isVersion2 ? number(stat, "slab_reclaimable ")
                        : number(group.resolve("memory.kmem.usage_in_bytes"), "");
                if (limit != NONE && used != NONE && active != NONE && inactive != NONE) {
                    free = Math.min(free, limit - used + active + inactive + (inodes == NONE ? 0 : inodes));
                }
            }
        }
        return free;
    }

    /** The directories that may be this process's group. In a container, it is the mount point itself. */
    private static List<Path> ownGroups(Path root) {
        Path mount = root.resolve("sys/fs/cgroup");
        List<Path> groups = new ArrayList<>(List.of(mount, mount.resolve("memory")));
        for (String line : lines(root.resolve("proc/self/cgroup"))) {
            // 0::/system.slice/grapevine.service in version 2, 4:memory:/system.slice/grapevine.service in version 1.
            String[] parts = line.split(":", 3);
            if (parts.length == 3 && parts[1].isEmpty()) {
                groups.add(mount.resolve(parts[2].substring(1)));
            } else if (parts.length == 3 && List.of(parts[1].split(",")).contains("memory")) {
                groups.add(mount.resolve("memory").resolve(parts[2].substring(1)));
            }
        }
        return groups;
    }

    private static List<Path> withParents(Path root, Path group) {
        List<Path> groups = new ArrayList<>();
        for (Path at = group; at != null && at.startsWith(root.resolve("sys/fs/cgroup")); at = at.getParent()) {
            groups.add(at);
        }
        return groups;
    }

    private static long limitOf(Path group) {
        return Math.min(number(group.resolve("memory.max"), ""), number(group.resolve("memory.limit_in_bytes"), ""));
    }

    /** Reads the number after a label. No limit is written as {@code max}, or with 19 digits. */
    private static long number(Path file, String label) {
        for (String line : lines(file)) {
            if (line.startsWith(label)) {
                String digits = line.substring(label.length()).replace("kB", "").strip();
                return digits.matches("\\d{1,18}") ? Long.parseLong(digits) : NONE;
            }
        }
        return NONE;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            return List.of();
        }
    }
}
