package io.grapevine.compare;

import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs closed-loop load with <a href="https://github.com/wg/wrk">wrk</a>: one thread, 64 connections. */
final class Wrk {

    private static final int CONNECTIONS = 64;
    private static final Pattern RESULT = Pattern.compile("result (\\d+) requests (\\d+) us (\\d+) broken (\\d+) refused");
    /** One of so many requests may stay without an answer: under full load, wrk sometimes reports a connection as broken. */
    private static final long MAX_BROKEN_OF = 10_000;
    /** So many requests are encoded before measuring, and then sent in a loop. Their entries do not fit into a CPU cache. */
    private static final int ENCODED = 320_000;

    private final Path directory;
    private final List<String> command;

    /** @param directory for the scripts */
    Wrk(Path directory) {
        this(directory, List.of());
    }

    /** @param prefix a command that runs wrk, such as {@code taskset} */
    Wrk(Path directory, List<String> prefix) {
        this(directory, prefix, List.of());
    }

    private Wrk(Path directory, List<String> prefix, List<String> options) {
        this.directory = directory;
        List<String> all = new ArrayList<>(prefix);
        all.add("wrk");
        all.addAll(options);
        this.command = List.copyOf(all);
    }

    /** Sends this header with each request. */
    static Wrk withHeader(Path directory, String header) {
        return new Wrk(directory, List.of(), List.of("-H", header));
    }

    /** For a warm-up. A cold JVM under full load can take longer for a response than the 2 s after which wrk counts a timeout. */
    static Wrk forWarmUp(Path directory) {
        return new Wrk(directory, List.of(), List.of("--timeout", "30s"));
    }

    /** The number of answers, the time they took, and how many had a status of 400 or more. */
    record Result(long requests, long nanos, long refused) {

        Result(long requests, long nanos) {
            this(requests, nanos, 0);
        }

        double perSecond() {
            return requests * 1e9 / nanos;
        }
    }

    /**
     * Runs the load for so many seconds.
     *
     * @param depth number of pipelined requests
     */
    Result run(int port, HttpLoad load, int depth, int seconds) {
        return run(port, script(load.keyPrefix() + "%08d", HttpLoad.KEYS, load.getPercent(), depth), seconds);
    }

    /** Reads and writes random keys with a prefix, which have the form of those of {@code redis-benchmark}. */
    Result run(int port, String prefix, int keys, int getPercent, int seconds) {
        return run(port, script(prefix + "%012d", keys, getPercent, 1), seconds);
    }

    /** Reads random keys of {@link Entries}. */
    Result get(int port, int keys, int depth, int seconds) {
        return run(port, script("key-%012d", keys, 100, depth), seconds);
    }

    /** Writes random keys, without pipelining. Fails if a write is refused. */
    Result put(int port, int keys, int seconds) {
        Result result = run(port, script("key-%012d", keys, 0, 1), seconds);
        if (result.refused > 0) {
            throw new IllegalStateException(result.refused + " of " + result.requests + " writes were refused");
        }
        return result;
    }

    private Result run(int port, String text, int seconds) {
        Path script = directory.resolve("load-" + port + ".lua");
        write(script, text);
        List<String> whole = new ArrayList<>(command);
        whole.addAll(List.of("-t", "1", "-c", Integer.toString(CONNECTIONS), "-d", seconds + "s", "-s",
                script.toString(), "http://127.0.0.1:" + port));
        String output = Shell.run(whole.toArray(String[]::new));
        Matcher result = RESULT.matcher(output);
        if (!result.find()) {
            throw new IllegalStateException("wrk printed no result:\n" + output);
        }
        long requests = Long.parseLong(result.group(1));
        if (Long.parseLong(result.group(3)) > requests / MAX_BROKEN_OF) {
            throw new IllegalStateException("connections broke:\n" + output);
        }
        return new Result(requests, Long.parseLong(result.group(2)) * 1_000, Long.parseLong(result.group(4)));
    }

    /** @param keys number of keys in that format */
    private static String script(String format, int keys, int getPercent, int depth) {
        return String.format(Locale.ROOT, """
                local batches = {}
                local at = 0
                function init(args)
                  math.randomseed(1)
                  local value = string.rep("v", %d)
                  for b = 1, %d do
                    local batch = {}
                    for i = 1, %d do
                      local path = string.format("/v1/entries/%s", math.random(0, %d))
                      if math.random(1, 100) <= %d then
                        batch[i] = wrk.format("GET", path)
                      else
                        batch[i] = wrk.format("PUT", path, nil, value)
                      end
                    end
                    batches[b] = table.concat(batch)
                  end
                end
                function request()
                  at = at %% #batches + 1
                  return batches[at]
                end
                function done(summary, latency, requests)
                  local e = summary.errors
                  io.write(string.format("result %%d requests %%d us %%d broken %%d refused\\n",
                    summary.requests, summary.duration, e.connect + e.read + e.write + e.timeout, e.status))
                end
                """, Entries.VALUE_BYTES, ENCODED / depth, depth, format, keys - 1, getPercent);
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
