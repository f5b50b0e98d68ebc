package io.grapevine.redis.clients;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Programs whose Redis clients send a command every 50 ms, and print its outcome. */
final class CountingClients implements AutoCloseable {

    private static final Pattern ATTEMPT = Pattern.compile("(?m)^(\\S+) (ok|failed) (\\d{13})(.*)\n");
    /** How many commands show that a client works again: about a second of them. */
    private static final int CALM_COUNT = 20;

    private final List<ClientProgram> programs = new ArrayList<>();
    private final Map<ClientProgram, Integer> parsedLengths = new HashMap<>();
    private final List<Attempt> attempts = new ArrayList<>();
    /** The names of those that have to work. */
    private final List<String> clients = new ArrayList<>();

    record Attempt(String client, boolean isOk, long millis, String error) {}

    /** @param addresses ports on loopback, or {@code host:port} */
    void start(Path directory, List<String> program, List<String> mode, List<?> addresses) {
        programs.add(ClientProgram.start(directory, Map.of(), Stream.of(program, mode, addresses).flatMap(List::stream).map(String::valueOf).toList()));
    }

    /** From now on these clients have to work, too. */
    void await(String... names) {
        clients.addAll(List.of(names));
        report("start", System.currentTimeMillis());
    }

    void ignore(String name) {
        clients.remove(name);
    }

    synchronized List<Attempt> attempts() {
        for (ClientProgram program : programs) {
            String output = program.output();
            Matcher line = ATTEMPT.matcher(output).region(parsedLengths.getOrDefault(program, 0), output.length());
            while (line.find()) {
                boolean isOk = line.group(2).equals("ok");
                attempts.add(new Attempt(line.group(1), isOk, Long.parseLong(line.group(3)), line.group(4)));
                parsedLengths.put(program, line.end());
            }
        }
        return List.copyOf(attempts);
    }

    /** Waits until each client works. */
    void awaitCalm(String what) {
        long nowMillis = System.currentTimeMillis();
        soon().untilAsserted(() -> {
            Map<String, List<Attempt>> all = attempts().stream().collect(Collectors.groupingBy(Attempt::client));
            List<String> lagging = new ArrayList<>();
            for (String client : clients) {
                List<Attempt> own = all.getOrDefault(client, List.of());
                if (own.stream().filter(one -> one.isOk && one.millis > nowMillis).count() < CALM_COUNT) {
                    lagging.add(client + ": " + (own.isEmpty() ? programs : own.get(own.size() - 1)));
                }
            }
            assertThat(lagging).as(what).isEmpty();
        });
    }

    /** Waits until each client works, and prints its longest pause and its errors since the given time. */
    void report(String what, long beganMillis) {
        awaitCalm(what);
        List<Attempt> all = attempts();
        for (String client : clients) {
            long longestMillis = 0;
            long lastMillis = beganMillis;
            List<String> errors = new ArrayList<>();
            for (Attempt attempt : all.stream().filter(one -> one.client.equals(client) && one.millis > beganMillis).toList()) {
                if (attempt.isOk) {
                    longestMillis = Math.max(longestMillis, attempt.millis - lastMillis);
                    lastMillis = attempt.millis;
                } else {
                    errors.add(attempt.error);
                }
            }
            System.out.printf("%-16s %-19s waited %5d ms, %d errors%s%n", what, client, longestMillis, errors.size(), errors.isEmpty() ? "" : ":" + errors.get(0));
        }
    }

    @Override
    public void close() {
        programs.forEach(ClientProgram::close);
    }
}
