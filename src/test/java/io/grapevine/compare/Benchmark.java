package io.grapevine.compare;

import io.grapevine.testkit.Shell;
import java.util.ArrayList;
import java.util.List;

/**
 * A run of redis-benchmark with one command.
 *
 * @param numbers how many different ones it puts in the place of {@code __rand_int__}
 */
record Benchmark(int port, int clients, int depth, long requests, int numbers, List<String> command) implements Runnable {

    Benchmark(int port, int clients, int depth, long requests, List<String> command) {
        this(port, clients, depth, requests, HttpLoad.KEYS, command);
    }

    /** How many requests a second there were, and how long half of the requests took at most. */
    record Result(double perSecond, double p50Millis) {}

    @Override
    public void run() {
        measure();
    }

    Result measure() {
        List<String> all = new ArrayList<>(List.of("redis-benchmark", "-p", Integer.toString(port), "-c", Integer.toString(clients), "-P",
                Integer.toString(depth), "-n", Long.toString(requests), "-r", Integer.toString(numbers), "--csv"));
        all.addAll(command);
        // "test","rps","avg_latency_ms","min_latency_ms","p50_latency_ms" and others, below a line with these names.
        String[] output = Shell.run(all.toArray(String[]::new)).strip().split("\n");
        String[] values = output[output.length - 1].replace("\"", "").split(",");
        int last = values.length - 1;
        return new Result(Double.parseDouble(values[last - 6]), Double.parseDouble(values[last - 3]));
    }
}
