package io.grapevine.app;

import io.grapevine.config.MemoryPlan;
import io.grapevine.net.tls.SocketBuffers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints the options of the image's JVM, for {@code k8s/entrypoint.sh}: those of {@code java.options}, and then those
 * that follow from the container's memory limit. Without a limit, the heap is 55 % of the machine's memory.
 *
 * <p>The command line overrides the environment, so an option is left out if the user has set it or a related one.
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

    private static final String COLLECTOR = "-XX:(Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC|AggressiveHeap)";
    private static final String YOUNG = "-Xmn|-XX:(.*NewSize.*|NewRatio|MaxGCPauseMillis)";
    private static final String TENURING = "-XX:.*Tenur.*";
    private static final String FREE_RATIO = "-Xm(in|ax)f|-XX:M..HeapFreeRatio";
    /** Patterns of {@linkplain #name names}: an option of the user, and the defaults that may conflict with it. */
    private static final String[][] CONFLICTS = {
        {COLLECTOR, String.join("|", COLLECTOR, YOUNG, TENURING, FREE_RATIO, "-XX:(GCTimeRatio|G1.*)")},
        {YOUNG, YOUNG},
        {TENURING, TENURING},
        {FREE_RATIO, FREE_RATIO},
        {"-XX:.*Pages", "-XX:UseTransparentHugePages"},
        {"-Xshare.*|-XX:(UseZGC|SharedArchiveFile|AOTCacheOutput|AOTConfiguration)", "-XX:AOTCache"}
    };

    private ContainerOptions() {}

    /** @param args the directory of the jar, the command, and the options that the user has set in the environment */
    public static void main(String[] args) throws IOException {
        long limitBytes = args[1].equals("run") ? MemoryLimit.bytes() : Long.MAX_VALUE;
        System.out.println(String.join("\n", all(Path.of(args[0]), limitBytes, JvmOptions.ofVariable(args[2]))));
    }

    static List<String> all(Path home, long limitBytes, List<String> given) throws IOException {
        List<String> defaults = new ArrayList<>(JvmOptions.ofFile(home.resolve("java.options")));
        defaults.addAll(of(limitBytes, given));
        defaults.add("-XX:AOTCache=" + home.resolve("grapevine.aot"));
        defaults.add("-Djava.library.path=" + home.resolve("native"));
        List<String> options = new ArrayList<>();
        for (String option : defaults) {
            if (!isOverridden(option, given)) {
                options.add(option);
            }
        }
        return options;
    }

    private static boolean isOverridden(String option, List<String> given) {
        // Other defaults depend on the first, and values of the second add up.
        if (option.startsWith("-XX:+Unlock") || option.startsWith("--enable-native-access")) {
            return false;
        }
        for (String own : given) {
            if (name(own).equals(name(option))) {
                return true;
            }
            for (String[] conflict : CONFLICTS) {
                if (name(own).matches(conflict[0]) && name(option).matches(conflict[1])) {
                    return true;
                }
            }
        }
        return false;
    }

    /** An option without its value, such as {@code -Xmn} or {@code -XX:UseG1GC}. */
    private static String name(String option) {
        return option.replaceFirst(option.startsWith("-Xm") ? "[0-9.].*" : "(?<=^-XX:)[+-]|=.*", "");
    }

    /** The options that follow from the limit. */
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
