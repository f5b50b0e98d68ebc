package io.grapevine.tools.commands;

import io.grapevine.app.ExitCodes;
import io.grapevine.app.ProcessOutput;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles SIGTERM and SIGINT: the running command ends properly, nodes leave their cluster, and the process exits with 0.
 *
 * <p>The shutdown hook calls {@code halt}, because a JVM that a signal ends otherwise exits with 128 plus the signal's number, which
 * supervisors take for a failure.
 */
final class ShutdownSignals {

    private static final int SECOND_INTERRUPT = 130;

    /** The hook that is active before {@link #install}; null if there is none. Hooks belong to the whole process, so this is static. */
    private static final AtomicReference<@Nullable Thread> BEFORE = new AtomicReference<>();

    private final Thread hook;

    private ShutdownSignals(Thread hook) {
        this.hook = hook;
    }

    /** Makes signals end the process at once, with 0, until {@link #install} is called. A start takes seconds. */
    static void endAtOnceUntilInstalled() {
        Thread hook = new Thread(() -> halt(ExitCodes.OK), "stop-at-once");
        if (BEFORE.compareAndSet(null, hook)) {
            Runtime.getRuntime().addShutdownHook(hook);
        }
    }

    /** Removes the hook of {@link #endAtOnceUntilInstalled}, for a process that ends by itself. */
    static void removeEarlyHook() {
        Thread hook = BEFORE.getAndSet(null);
        if (hook != null) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // A signal has come already.
            }
        }
    }

    /**
     * Runs {@code end} when a signal arrives.
     *
     * @param end ends the running command, and returns whether that went well
     */
    static ShutdownSignals install(BooleanSupplier end) {
        Thread hook = new Thread(() -> stop(end), "stop");
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            // A signal has already arrived, and ends the process soon.
        }
        removeEarlyHook();
        return new ShutdownSignals(hook);
    }

    /** Removes the hook, for a process that ends by itself. If a signal is already ending the process, this never returns. */
    void remove() throws InterruptedException {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            hook.join();
        }
    }

    private static void stop(BooleanSupplier end) {
        haltOnNextInterrupt();
        boolean clean = end.getAsBoolean();
        halt(clean ? ExitCodes.OK : ExitCodes.FAILED);
    }

    private static void halt(int status) {
        ProcessOutput.drain();
        Runtime.getRuntime().halt(status);
    }

    /**
     * Makes a second Ctrl-C end the process at once. The JVM ignores signals while its hooks run, so this needs a handler of its own.
     */
    private static void haltOnNextInterrupt() {
        try {
            Signals.handle("INT", () -> Runtime.getRuntime().halt(SECOND_INTERRUPT));
        } catch (ReflectiveOperationException | RuntimeException e) {
            System.err.println("grapevine: a second Ctrl-C will be ignored: " + e);
        }
    }
}
