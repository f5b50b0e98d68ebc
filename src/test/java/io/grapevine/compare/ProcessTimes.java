package io.grapevine.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** CPU time and memory of a process, from {@code /proc} (proc(5)). */
final class ProcessTimes {

    /** The kernel reports times in hundredths of a second (USER_HZ). */
    static final long TICK_NANOS = 10_000_000;
    private static final int USER_TIME = 11;
    private static final int SYSTEM_TIME = 12;
    private static final int CHILDREN_USER_TIME = 13;
    private static final int CHILDREN_SYSTEM_TIME = 14;

    private ProcessTimes() {}

    /**
     * CPU time of all threads, in user and kernel mode, to 10 ms. The JIT compiler threads of a JVM are left out, because
     * their work does not belong to the requests.
     */
    static long cpuNanos(long pid) {
        return nanos(Long.toString(pid), USER_TIME, SYSTEM_TIME) - compilerNanos(pid);
    }

    /** CPU time of the JIT compiler threads of a JVM. */
    static long compilerNanos(long pid) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.map(thread -> pid + "/task/" + thread.getFileName())
                    .filter(ProcessTimes::isCompiler)
                    .mapToLong(thread -> nanos(thread, USER_TIME, SYSTEM_TIME))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** CPU time of all threads, those of the JVM too, and of children that have ended. */
    static long wholeCpuNanos(long pid) {
        return nanos(Long.toString(pid), USER_TIME, SYSTEM_TIME) + nanos(Long.toString(pid), CHILDREN_USER_TIME, CHILDREN_SYSTEM_TIME);
    }

    private static boolean isCompiler(String thread) {
        try {
            return Files.readString(Path.of("/proc", thread, "comm")).contains("CompilerThre");
        } catch (IOException e) {
            return false; // the thread has ended; compiler threads do not end
        }
    }

    /** CPU time of all child processes that have ended, such as a load generator. */
    static long endedChildrenCpuNanos() {
        return nanos("self", CHILDREN_USER_TIME, CHILDREN_SYSTEM_TIME);
    }

    private static long nanos(String process, int user, int system) {
        String stat = read(process, "stat");
        // The second field is a name in parentheses, which may contain spaces and parentheses.
        String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(afterName[user]) + Long.parseLong(afterName[system])) * TICK_NANOS;
    }

    /** Physical memory of the process. */
    static long residentBytes(long pid) {
        return memory(pid, "VmRSS:");
    }

    /** The most physical memory that the process has had. */
    static long peakResidentBytes(long pid) {
        return memory(pid, "VmHWM:");
    }

    private static long memory(long pid, String field) {
        return read(Long.toString(pid), "status").lines()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                .findFirst()
                .orElseThrow();
    }

    private static String read(String process, String file) {
        try {
            return Files.readString(Path.of("/proc", process, file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
