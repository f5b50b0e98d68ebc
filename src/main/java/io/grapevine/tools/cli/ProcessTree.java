package io.grapevine.tools.cli;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A command and the processes that it has started. Thread-safe. */
final class ProcessTree {

    private final Process command;
    private volatile List<ProcessHandle> stopping = List.of();

    ProcessTree(Process command) {
        this.command = command;
    }

    /** Sends SIGTERM to the command and its descendants, because a shell does not pass it on to its children. */
    synchronized void stop() {
        if (stopping.isEmpty()) {
            stopping = Stream.concat(Stream.of(command.toHandle()), command.descendants()).toList();
            stopping.forEach(ProcessHandle::destroy);
        }
    }

    /** Whether the command is still running, or one of the processes that were told to stop. */
    boolean isRunning() {
        return command.isAlive() || stopping.stream().anyMatch(ProcessTree::isRunning);
    }

    /** {@code isAlive} is also true of a zombie, which a container without an init process never reaps. A zombie has no command line. */
    private static boolean isRunning(ProcessHandle process) {
        ProcessHandle.Info info = process.info();
        return process.isAlive() && (info.command().isPresent() || info.commandLine().isPresent());
    }

    /** Waits for at most this time, and returns earlier if the command ends. */
    void await(long millis) throws InterruptedException {
        if (command.isAlive()) {
            command.waitFor(millis, TimeUnit.MILLISECONDS);
        } else {
            Thread.sleep(millis);
        }
    }
}
