package io.grapevine.app;

import io.grapevine.driver.LogContext;
import io.grapevine.ops.metrics.NodeMetrics;
import java.io.PrintStream;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Puts an {@link OutputQueue} before the standard output and error of a process that runs nodes. Unlike an asynchronous
 * appender, that also covers a user's own Logback file, uncaught exceptions and whatever a library prints. The streams
 * belong to the whole process, so this is static. Thread-safe.
 */
public final class ProcessOutput {

    /** Several thousand lines. */
    private static final int MAX_QUEUED_BYTES = 1 << 20;
    /** How long an exit waits for a reader. */
    private static final long DRAIN_MILLIS = 5_000;

    private static volatile @Nullable OutputQueue queue;

    private ProcessOutput() {}

    /** From here on, no thread blocks in {@code System.out} or {@code System.err}. */
    public static void install() {
        OutputQueue started = OutputQueue.start(MAX_QUEUED_BYTES, ProcessOutput::logDropped);
        queue = started;
        System.setOut(new PrintStream(started.streamTo(System.out), false, Charset.defaultCharset()));
        System.setErr(new PrintStream(started.streamTo(System.err), false, Charset.defaultCharset()));
        Runtime.getRuntime().addShutdownHook(new Thread(ProcessOutput::drain, "drain-output"));
    }

    /** Waits a limited time until all output is written. To be called before {@link Runtime#halt}. */
    public static void drain() {
        System.out.flush();
        System.err.flush();
        OutputQueue installed = queue;
        if (installed != null) {
            installed.drain(DRAIN_MILLIS);
        }
    }

    static void bindMetrics(NodeMetrics metrics) {
        metrics.counter(
                "grapevine.output.dropped",
                "Log lines that were dropped because standard error was read too slowly. Check the log collector.",
                ProcessOutput.class,
                process -> droppedCount());
    }

    private static long droppedCount() {
        OutputQueue installed = queue;
        return installed == null ? 0 : installed.droppedCount();
    }

    private static void logDropped(long count) {
        LoggerFactory.getLogger(ProcessOutput.class)
                .atWarn()
                .addKeyValue(LogContext.EVENT, "output-dropped")
                .log("dropped {} log lines, because the output of the process was read too slowly", count);
    }
}
