package io.grapevine.tools.trial;

import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * What a process has.
 *
 * @param files open ones, connections included
 * @param heapBytes of objects that are in use
 */
record Footprint(long files, long threads, long heapBytes) {

    /** Connections between nodes, of which strong keys have six for each peer, and threads of pools that begin when they are needed. */
    private static final int MORE_FILES = 37;
    private static final int MORE_THREADS = 30;
    /** What a node remembers of keys that ended, and code that was not needed before. */
    private static final long MORE_BYTES = 24L << 20;
    /** The buffer of the change feed, which stays for five minutes after its last client. */
    private static final long FEED_BYTES = 16L << 20;

    private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");

    static Footprint of(NodeProcess process) {
        return new Footprint(count(process, "fd"), count(process, "task"), heapBytes(process));
    }

    /** The JVM collects its garbage for this. The last line is: Total, objects, bytes. */
    private static long heapBytes(NodeProcess process) {
        String[] total = Shell.run(JCMD.toString(), Long.toString(process.pid()), "GC.class_histogram").strip().split("\\s+");
        return Long.parseLong(total[total.length - 1]);
    }

    private static long count(NodeProcess process, String what) {
        try (Stream<Path> all = Files.list(Path.of("/proc", Long.toString(process.pid()), what))) {
            return all.count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether another one is no more than this, but for what each node may need later. */
    boolean covers(Footprint later) {
        return later.files <= files + MORE_FILES && later.threads <= threads + MORE_THREADS
                && later.heapBytes <= heapBytes + MORE_BYTES + FEED_BYTES;
    }
}
