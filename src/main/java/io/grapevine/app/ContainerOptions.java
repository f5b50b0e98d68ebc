package io.grapevine.app;

import io.grapevine.config.MemoryPlan;
import io.grapevine.net.tls.SocketBuffers;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints the JVM options that follow from the container's memory limit, for {@code k8s/entrypoint.sh}. They come after
 * {@code java.options} and override it. Without a limit there are none, and the heap is 55 % of the machine's memory.
 * This runs before each start of a node, so it loads few classes.
 */
public final class ContainerOptions {

    private static final String DIRECT_MEMORY = "-XX:MaxDirectMemorySize=";
    private static final String RAM_PERCENTAGE = "-XX:MaxRAMPercentage=";
    private static final String SOCKET_BUFFER = "-D" + SocketBuffers.FIXED_BYTES_PROPERTY + "=";
    /**
     * For a small container. The serial collector needs fewer tables than G1, and no whole regions for large values.
     * The AOT cache stays at its recorded address, so that its pages remain those of the file, and what the compilers
     * have freed soon returns to the system. The optimizing compiler stays, because AES is far slower without it.
     */
    private static final List<String> SMALL_CONTAINER_OPTIONS = List.of(
            "-XX:-UseG1GC",
            "-XX:+UseSerialGC",
            "-XX:MaxNewSize=16m",
            "-XX:-UseTransparentHugePages",
            "-XX:CICompilerCount=2",
            "-XX:TrimNativeHeapInterval=5000",
            "-XX:ArchiveRelocationMode=0");

    private ContainerOptions() {}

    /** @param given the options that the user has set in the environment */
    public static void main(String[] given) {
        System.out.println(String.join(" ", of(MemoryLimit.bytes(), List.of(given))));
    }

    static List<String> of(long limitBytes, List<String> given) {
        List<String> options = new ArrayList<>();
        if (limitBytes != Long.MAX_VALUE) {
            if (!has(given, "-Xmx", "-XX:MaxHeapSize=", "-XX:MaxRAM")) {
                // The JVM refuses an -Xmx below the user's -Xms, but raises a heap that is given as a percentage.
                options.add(
                        has(given, "-Xms", "-XX:InitialHeapSize=")
                                ? RAM_PERCENTAGE + 100 * MemoryPlan.heapBytes(limitBytes) / limitBytes
                                : "-Xmx" + (MemoryPlan.heapBytes(limitBytes) >> 20) + "m");
            }
            options.add(DIRECT_MEMORY + (MemoryPlan.bufferBytes(limitBytes) >> 20) + "m");
            if (MemoryPlan.isSmall(limitBytes)) {
                options.addAll(SMALL_CONTAINER_OPTIONS);
                options.add(SOCKET_BUFFER + MemoryPlan.SMALL_SOCKET_BUFFER_BYTES);
            }
        }
        // The JVM reads the environment before the command line, and the last value wins.
        for (String option : given) {
            if (has(List.of(option), DIRECT_MEMORY, RAM_PERCENTAGE, SOCKET_BUFFER)) {
                options.add(option);
            }
        }
        return options;
    }

    private static boolean has(List<String> options, String... prefixes) {
        for (String option : options) {
            for (String prefix : prefixes) {
                if (option.startsWith(prefix)) {
                    return true;
                }
            }
        }
        return false;
    }
}
