package io.grapevine.tools.trial;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Uses the HTTP routes for batches, counters and TTLs on keys of its own. Each step reads all its keys in a batch,
 * with their values and TTLs, and then changes some of them at the same node.
 */
final class HttpEntries implements Workload {

    private static final int TEXT_KEYS = 3;
    /** The counter reaches this maximum, is refused once, and is then replaced by a new one. */
    private static final int MAX_SUM = 20;
    /** They are whole days, so that the remaining TTL tells which one a key has, also after a long trial. */
    private static final List<String> TTLS = List.of("1d", "2d", "none");

    private static final double DAY_SECONDS = 86_400;

    /** A key, with the value and the TTL that it has to show. An empty value stands for a missing key. */
    private static final class Expected {
        final OwnedKey key;
        String value = "";
        String ttl = "";

        Expected(OwnedKey key) {
            this.key = key;
        }

        String shown() {
            return value.isEmpty() ? "" : value + " with the TTL " + ttl;
        }
    }

    private final ClientContext client;
    private final String space;
    /** The text keys, and then the counter. */
    private final List<Expected> entries = new ArrayList<>();

    private long createdCount;
    private boolean isCounterSpent;

    /** @param space the prefix of the keys */
    HttpEntries(ClientContext client, String space) {
        this.client = client;
        this.space = space;
        IntStream.rangeClosed(0, TEXT_KEYS).forEach(i -> entries.add(newEntry()));
    }

    private Expected newEntry() {
        return new Expected(new OwnedKey(space + "entry/" + client.name() + "." + ++createdCount));
    }

    @Override
    public boolean isFor(Form form) {
        return form == Form.HTTP;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        for (int i = 0; i <= TEXT_KEYS; i++) {
            if (entries.get(i).key.isLost() || i == TEXT_KEYS && isCounterSpent) {
                client.lost().add(entries.set(i, newEntry()).key.name());
            }
        }
        isCounterSpent = false;
        readAll(pipeline);
        int first = random.nextInt(TEXT_KEYS);
        List<Expected> some = List.copyOf(entries.subList(first, random.nextInt(first, TEXT_KEYS) + 1));
        String ttl = TTLS.get(random.nextInt(TTLS.size()));
        switch (random.nextInt(8)) {
            case 0, 1 -> put(pipeline, some, ttl);
            case 2 ->
                put(
                        pipeline,
                        some.stream().filter(entry -> !entry.value.isEmpty()).toList(),
                        "keep");
            case 3 -> delete(pipeline, some);
            case 4, 5 -> readAndRenew(pipeline, some.get(0), ttl);
            default -> add(pipeline, entries.get(TEXT_KEYS), ttl);
        }
    }

    @Override
    public List<Remaining> remaining() {
        return entries.stream()
                .filter(entry -> !entry.key.isLost())
                .map(entry -> new Remaining(entry.key, List.of("GET", entry.key.name()), entry.value))
                .toList();
    }

    // ---- batches

    private void readAll(Pipeline pipeline) {
        List<Expected> read = List.copyOf(entries);
        List<String> expected = read.stream().map(Expected::shown).toList();
        batch(pipeline, "get", read, false, call -> {
            List<?> results = results(call.reply());
            for (int i = 0; i < read.size(); i++) {
                Object result = results.isEmpty() ? null : results.get(i);
                int status = (int) Json.number(result, "status");
                if (status == 200 || status == 404) {
                    String shown = status == 404 ? "" : Json.text(result, "value") + " with the TTL " + ttl(result);
                    client.judges()
                            .seenEverywhere()
                            .onSeen(read.get(i).key, call, expected.get(i), shown, status == 404);
                } else {
                    // The write that follows may build on a state that the node does not have.
                    read.get(i).key.lose();
                }
            }
        });
    }

    private void put(Pipeline pipeline, List<Expected> written, String ttl) {
        for (Expected entry : written) {
            entry.value = entry.key.name() + "=" + entry.key.next();
            entry.ttl = ttl.equals("keep") ? entry.ttl : ttl;
        }
        // A key that was evicted after the read is created again, with the default TTL.
        List<Integer> statuses = ttl.equals("keep") ? List.of(204) : List.of(201, 204);
        batch(pipeline, "put?ttl=" + ttl, written, true, call -> onWritten(call, written, statuses));
    }

    private void delete(Pipeline pipeline, List<Expected> deleted) {
        deleted.forEach(entry -> entry.value = "");
        batch(pipeline, "delete", deleted, false, call -> onWritten(call, deleted, List.of(204, 404)));
    }

    private static void batch(
            Pipeline pipeline, String action, List<Expected> items, boolean hasValues, Consumer<Call> then) {
        List<String> keys = items.stream().map(entry -> entry.key.name()).toList();
        String body = items.stream()
                .map(entry -> "{\"key\":" + Json.quote(entry.key.name())
                        + (hasValues ? ",\"value\":" + Json.quote(entry.value) : "") + "}")
                .collect(Collectors.joining(",", "{\"entries\":[", "]}"));
        pipeline.add(new Command(
                List.of("HTTP", "POST", "/v1/batch/" + action, body),
                "a result for each key, in their order",
                reply -> status(reply) == 200
                        && results(reply).stream()
                                .map(result -> Json.text(result, "key"))
                                .toList()
                                .equals(keys),
                then));
    }

    private static void onWritten(Call call, List<Expected> written, List<Integer> statuses) {
        List<?> results = results(call.reply());
        for (int i = 0; i < written.size(); i++) {
            if (!results.isEmpty() && statuses.contains((int) Json.number(results.get(i), "status"))) {
                written.get(i).key.onWritten(call);
            } else {
                written.get(i).key.lose();
            }
        }
    }

    // ---- single keys

    private void readAndRenew(Pipeline pipeline, Expected entry, String ttl) {
        // Otherwise a third node could lack the value, although it is not late for the node that renews it.
        put(pipeline, List.of(entry), "3d");
        String expected = entry.value;
        entry.ttl = ttl;
        pipeline.add(new Command(
                List.of("HTTP", "POST", "/v1/touch/" + path(entry) + "?values=true&ttl=" + ttl),
                "200 or 404",
                reply -> status(reply) == 200 || status(reply) == 404,
                call -> onReadAndWritten(
                        call, entry, expected, status(call.reply()) == 200 ? body(call.reply()) : "")));
    }

    private void add(Pipeline pipeline, Expected counter, String ttl) {
        long sum = counter.key.next();
        isCounterSpent = sum > MAX_SUM;
        counter.ttl = sum == 1 ? ttl : counter.ttl;
        counter.value = Long.toString(Math.min(sum, MAX_SUM));
        String expected = isCounterSpent ? "a refusal by max" : counter.value;
        pipeline.add(new Command(
                List.of("HTTP", "POST", "/v1/counters/" + path(counter) + "?add=1&max=" + MAX_SUM + "&ttl=" + ttl),
                "200 or 409",
                reply -> status(reply) == 200 || status(reply) == 409,
                call -> {
                    Object result = json(call.reply());
                    String shown = status(call.reply()) == 409
                            ? "a refusal by " + Json.text(result, "parameter")
                            : Json.text(result, "sum");
                    onReadAndWritten(call, counter, expected, shown);
                }));
    }

    private void onReadAndWritten(Call call, Expected entry, String expected, String shown) {
        if (call.reply() == null) {
            entry.key.lose();
        } else {
            client.judges().seenEverywhere().onSeen(entry.key, call, expected, shown, true);
            if (status(call.reply()) == 200) {
                entry.key.onWritten(call);
            }
        }
    }

    private static String path(Expected entry) {
        return HttpProtocol.encode(entry.key.name());
    }

    // ---- replies

    /** 0 without a reply, and for an error. */
    private static int status(@Nullable Reply reply) {
        return reply == null || reply.isError()
                ? 0
                : Integer.parseInt(reply.items().get(0).text());
    }

    private static String body(@Nullable Reply reply) {
        return reply == null || reply.isError() ? "" : reply.items().get(1).text();
    }

    /** Null if the body is not JSON. */
    private static @Nullable Object json(@Nullable Reply reply) {
        try {
            return Json.parse(body(reply));
        } catch (IOException e) {
            return null;
        }
    }

    private static List<?> results(@Nullable Reply reply) {
        return Json.items(json(reply), "entries");
    }

    private static String ttl(@Nullable Object result) {
        return Json.field(result, "ttl") == null ? "none" : Math.round(Json.number(result, "ttl") / DAY_SECONDS) + "d";
    }
}
