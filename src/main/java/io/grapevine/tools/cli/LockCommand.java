package io.grapevine.tools.cli;

import io.grapevine.base.Reason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "lock",
        headerHeading = "Example: grapevine lock nightly-report -- ./report.sh --all%n%n",
        description = {"Runs a command while it holds a lock.", "Only one client in the whole cluster can hold the lock."},
        footer = {
            "",
            "The command finds the lock's token in GRAPEVINE_LOCK_TOKEN. It gets SIGTERM if",
            "the lock is lost.",
            "",
            "Exit status: that of the command, or 123 somebody else holds the lock, 124 it",
            "was lost, 125 no node could give it, 126 or 127 the command cannot be started."
        })
final class LockCommand extends NodeCommand {

    private static final int HELD = 123;
    private static final int LOST = 124;
    private static final int NOT_GIVEN = 125;
    private static final int NOT_EXECUTABLE = 126;
    private static final int NO_SUCH_COMMAND = 127;
    /** The number of the system's error, which the JDK prints as {@code error=2,} or {@code error: 2 (}. */
    private static final Pattern NO_FILE = Pattern.compile("error(=|: )2\\b");

    /** The longest that a node waits for a lock in one request. */
    private static final long MAX_WAIT_MILLIS = 30_000;
    private static final long MIN_TTL_MILLIS = 1_000;
    private static final long MAX_TTL_MILLIS = 86_400_000;
    private static final int LOOK_MILLIS = 100;

    @Parameters(index = "0", paramLabel = "NAME", description = "of the lock")
    private String name = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "the command and its arguments, after --")
    private List<String> command = List.of();

    @Option(names = "--ttl", paramLabel = "TIME", description = "how long the lock stays held if this machine fails; default 30s")
    private @Nullable String ttl;

    @Option(names = "--wait", paramLabel = "TIME", description = "how long to wait for the lock, or none; default: until it is free")
    private @Nullable String wait;

    @Option(names = "--holder", paramLabel = "TEXT", description = "what others see as the holder; default: user, machine and process")
    private @Nullable String holder;

    LockCommand(CommandContext context) {
        super(context);
    }

    @Override
    int run(ClusterClient client) throws InterruptedException {
        long ttlMillis = ttl == null ? 30_000 : NodeOptions.millis("--ttl", ttl);
        if (ttlMillis < MIN_TTL_MILLIS || ttlMillis > MAX_TTL_MILLIS) {
            throw new CommandFailure(ExitStatus.USAGE, "--ttl: found '" + ttl + "'; allowed: 1s to 24h");
        }
        long waitMillis = wait == null ? Long.MAX_VALUE : wait.equals("none") ? 0 : NodeOptions.millis("--wait", wait);
        AcquiredLock lock;
        try {
            lock = acquire(client, ttlMillis, waitMillis);
        } catch (CommandFailure e) {
            say(e.text());
            return NOT_GIVEN;
        }
        if (lock == null) {
            say("did not get the lock " + name + ", which " + holderOf(client) + " holds");
            return HELD;
        }
        return run(lock);
    }

    // ---- get the lock

    /**
     * Returns null if somebody else holds it for the whole time. It is safe to repeat a request whose outcome is unknown, because a grant that nobody uses
     * expires.
     *
     * @throws CommandFailure if a node rejects the request, or all nodes fail one after the other
     */
    private @Nullable AcquiredLock acquire(ClusterClient client, long ttlMillis, long waitMillis) throws InterruptedException {
        long beganNanos = System.nanoTime();
        boolean isWaiting = false;
        int failureCount = 0;
        while (true) {
            NodeRequest call = new NodeRequest("POST", path()).query("ttl", ttlMillis + "ms").query("holder", holder == null ? self() : holder);
            long nextMillis = Math.min(waitLeftMillis(waitMillis, beganNanos), MAX_WAIT_MILLIS);
            if (isWaiting && nextMillis > 0) {
                call.header("Grapevine-Wait", nextMillis + "ms").waits((int) nextMillis);
            }
            long askedNanos = System.nanoTime();
            try (Answer answer = client.send(call)) {
                boolean keepsWaiting = answer.status() == 409 || answer.status() == 504 && waitLeftMillis(waitMillis, beganNanos) > 0;
                if (answer.status() == 201) {
                    AcquiredLock lock = new AcquiredLock(client, path(), ClusterClient.json(ClusterClient.text(answer)).text("token"), ttlMillis, askedNanos);
                    if (lock.confirm()) {
                        return lock;
                    }
                } else if (!keepsWaiting) {
                    client.preferNext();
                    throw ClusterClient.refusal(answer);
                }
            } catch (CommandFailure e) {
                if (e.status() != ExitStatus.NO_ANSWER || ++failureCount >= client.nodes().size()) {
                    throw e;
                }
                continue;
            }
            failureCount = 0;
            if (waitLeftMillis(waitMillis, beganNanos) <= 0) {
                return null;
            }
            if (!isWaiting) {
                say("waiting for the lock " + name + ", which " + holderOf(client) + " holds");
                isWaiting = true;
            }
        }
    }

    private static long waitLeftMillis(long waitMillis, long beganNanos) {
        return waitMillis == Long.MAX_VALUE ? waitMillis : waitMillis - (System.nanoTime() - beganNanos) / 1_000_000;
    }

    private String path() {
        return "/v1/locks/" + NodeRequest.encode(name, true);
    }

    private static String self() {
        String host;
        try {
            host = InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            host = "unknown";
        }
        return System.getProperty("user.name", "") + "@" + host + ", process " + ProcessHandle.current().pid();
    }

    private String holderOf(ClusterClient client) {
        try (Answer answer = client.send(new NodeRequest("GET", path()))) {
            String found = answer.status() == 200 ? ClusterClient.json(ClusterClient.text(answer)).text("holder") : "";
            return found.isEmpty() ? "somebody else" : found;
        } catch (CommandFailure e) {
            return "somebody else";
        }
    }

    // ---- run the command

    private int run(AcquiredLock lock) throws InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("GRAPEVINE_LOCK_TOKEN", lock.token());
        // A signal ends the command first, and the lock is free after that. It can come as soon as the command runs.
        CompletableFuture<Optional<ProcessTree>> started = new CompletableFuture<>();
        Thread hook = new Thread(() -> started.join().ifPresent(running -> endFirst(running, lock)), "end-command");
        Runtime.getRuntime().addShutdownHook(hook);
        Process process;
        try {
            process = builder.start();
        } catch (IOException | RuntimeException e) {
            started.complete(Optional.empty());
            release(lock);
            say(Reason.of(e));
            return NO_FILE.matcher(String.valueOf(e.getMessage())).find() ? NO_SUCH_COMMAND : NOT_EXECUTABLE;
        }
        ProcessTree tree = new ProcessTree(process);
        started.complete(Optional.of(tree));
        boolean wasStopped = supervise(tree, lock);
        boolean isLost = wasStopped || lock.leftMillis() == 0;
        isLost |= !release(lock);
        if (isLost && !wasStopped) {
            say("the lock " + name + " was lost before the command ended");
        }
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            hook.join();
        }
        return isLost ? LOST : process.exitValue();
    }

    /** Renews the lock until the command has ended. Returns whether it had to stop the command, because the lock was lost. */
    private boolean supervise(ProcessTree tree, AcquiredLock lock) throws InterruptedException {
        Thread renewal = new Thread(lock::keep, "renew-lock");
        renewal.setDaemon(true);
        renewal.start();
        boolean isStopped = false;
        while (tree.isRunning()) {
            long leftMillis = lock.leftMillis();
            if (leftMillis == 0 && !isStopped) {
                tree.stop();
                say("the lock " + name + " is lost; stopping the command");
                isStopped = true;
            }
            tree.await(isStopped ? LOOK_MILLIS : Math.min(LOOK_MILLIS, leftMillis));
        }
        renewal.interrupt();
        return isStopped;
    }

    /** Returns false if another client had taken the lock away. */
    private boolean release(AcquiredLock lock) throws InterruptedException {
        AcquiredLock.Release release = lock.release();
        if (release == AcquiredLock.Release.UNCONFIRMED) {
            say("no node confirmed the release of the lock " + name + ", so others may have to wait until its ttl is over");
        }
        return release != AcquiredLock.Release.LOST;
    }

    private static void endFirst(ProcessTree tree, AcquiredLock lock) {
        tree.stop();
        try {
            lock.awaitRelease();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
