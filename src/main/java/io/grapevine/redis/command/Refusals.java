package io.grapevine.redis.command;

import io.grapevine.base.LogThrottle;
import io.grapevine.redis.resp.Request;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes note of each command that is answered with an error: for the metrics, for INFO, and for the log if Grapevine lacks it or it is past a limit. For
 * one event loop.
 */
public final class Refusals {

    /** What clients ask to find out what a server has. They go on without it, so the metric for errors leaves these out. */
    private static final Set<String> QUESTIONS =
            Set.of("client|maint_notifications", "client|no-touch", "client|setinfo", "cluster|info", "cluster|nodes", "cluster|shards",
                    "cluster|slots", "module|list", "sentinel");
    private static final Set<String> ANSWERS = Set.of("LOADING", "NOPROTO", "NOSCRIPT");
    /** Others may be a part of a value, from a client that does not speak the protocol. The log must not show them. */
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9._-]{1,31}(\\|[a-z][a-z0-9._-]{1,31})?");
    /** Errors that name a setting, or say how much is allowed. */
    private static final Pattern LIMIT = Pattern.compile("cache\\.max[A-Z]|allowed: (at most )?\\d|more than \\d+ (bytes|MiB)|MiB of client buffers");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    /** Longer errors quote what a client has sent. */
    private static final int MAX_REASON = 300;
    /** For how many kinds of errors the time of the last line in the log is kept. Further kinds share one. */
    private static final int MAX_KINDS = 64;
    private static final long LOG_EVERY_NANOS = 60_000_000_000L;
    private static final int MAX_SHOWN = 64;
    private static final String NO_COMMAND = "there is no such command";

    private final LoopContext loop;
    private final CommandStats stats;
    private final CommandTable commands;
    private final Map<String, LogThrottle> pastLimit = new HashMap<>();

    public Refusals(LoopContext loop, CommandStats stats, CommandTable commands) {
        this.loop = loop;
        this.stats = stats;
        this.commands = commands;
    }

    /** An answer that is an error, and belongs to no command that is known any more. */
    void onError(String line) {
        stats.onError(line);
        loop.counters().onError();
        reportLimit("", line);
    }

    /**
     * A command was answered with an error.
     *
     * @param began whether the command itself gave the error
     * @param line the answer
     */
    void onError(Request request, boolean began, String line) {
        Command named = commands.find(request);
        Command command = named == null ? null : commands.subcommand(named, request);
        if (command != null) {
            onError(command, began, line);
        } else {
            String name = name(request, named);
            // Some clients only probe for SENTINEL, but one that is set up for it finds no server.
            onMissing(name, NO_COMMAND, count(name, line) && named != null);
        }
    }

    /** As {@link #onError(Request, boolean, String)}, for a command that exists. */
    void onError(Command command, boolean began, String line) {
        boolean question = count(command.name(), line);
        if (!command.isSupported()) {
            onMissing(command.name(), line, question);
        } else if (began) {
            command.counts().onFailed();
            reportLimit(command.name(), line);
        } else {
            command.counts().onRejected();
            reportLimit(command.name(), line);
        }
    }

    /** Counts an error, and returns whether it only answers a question of the client. */
    private boolean count(String name, String line) {
        stats.onError(line);
        boolean question = QUESTIONS.contains(name) || ANSWERS.contains(line.split(" ", 2)[0]);
        if (!question) {
            loop.counters().onError();
        }
        return question;
    }

    /** A command of a script has failed. The script may go on, so only the absence of the command counts. */
    public void onErrorInScript(Request request, String line) {
        Command named = commands.find(request);
        Command command = named == null ? null : commands.subcommand(named, request);
        if (command == null) {
            onMissing(name(request, named), NO_COMMAND, false);
        } else if (!command.isSupported()) {
            onMissing(command.name(), line, false);
        } else {
            reportLimit(command.name(), line);
        }
    }

    /** Logs a refusal because of a limit: the program that got it may crash, and its operator has to find out why. */
    private void reportLimit(String name, String line) {
        if (line.length() > MAX_REASON || !LIMIT.matcher(line).find()) {
            return;
        }
        String kind = NUMBER.matcher(line).replaceAll("");
        boolean hasOwn = pastLimit.size() < MAX_KINDS || pastLimit.containsKey(kind);
        long times = pastLimit.computeIfAbsent(hasOwn ? kind : "", absent -> new LogThrottle(LOG_EVERY_NANOS)).count(System.nanoTime());
        if (times > 0) {
            String setting = line.startsWith("ERR the command has more than")
                    ? ", and a value may have " + loop.cache().maxValueBytes() + " (cache.maxValueBytes)" : "";
            loop.reportRefused(name.isEmpty() ? "a command" : shown(name), line.substring(line.indexOf(' ') + 1) + setting, times);
        }
    }

    private static String shown(String name) {
        return name.replace('|', ' ').toUpperCase(Locale.ROOT);
    }

    private void onMissing(String name, String line, boolean question) {
        long times = stats.onMissing(name, System.nanoTime());
        if (times > 0 && !question) {
            String reason = line.substring(line.indexOf(": ") + 1).strip();
            loop.reportRefused(shown(name), reason, times);
        }
    }

    private static String name(Request request, @Nullable Command container) {
        String name = container == null ? request.text(0, MAX_SHOWN) : container.name() + "|" + request.text(1, MAX_SHOWN);
        String lower = name.toLowerCase(Locale.ROOT);
        return NAME.matcher(lower).matches() ? lower : CommandStats.OTHERS;
    }
}
