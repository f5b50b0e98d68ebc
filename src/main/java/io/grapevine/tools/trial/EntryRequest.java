package io.grapevine.tools.trial;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An HTTP write in a {@link Race}, and its effect on a single server.
 *
 * @param number the number that it writes or adds. It is unique in its race, so a value shows which requests made it
 * @param ttl the parameter {@code ttl}; {@link #KEEP} for a request that sets none
 */
record EntryRequest(Kind kind, int number, String ttl) {

    static final String KEEP = "keep";

    enum Kind {
        PUT_NUMBER,
        PUT_DOCUMENT,
        ADD,
        PATCH,
        TOUCH,
        DELETE
    }

    boolean isPut() {
        return kind == Kind.PUT_NUMBER || kind == Kind.PUT_DOCUMENT;
    }

    boolean isChange() {
        return kind == Kind.ADD || kind == Kind.PATCH;
    }

    /** @param defaultTtl the TTL of a value that is created without one */
    EntryState applyTo(EntryState before, String defaultTtl) {
        String keptTtl = before.isMissing() ? defaultTtl : before.ttl();
        String newTtl = ttl.equals(KEEP) ? keptTtl : ttl;
        return switch (kind) {
            case PUT_NUMBER -> counter(number, newTtl);
            case PUT_DOCUMENT -> patch(EntryState.MISSING, newTtl);
            case ADD ->
                before.isMissing()
                        ? counter(number, newTtl)
                        : counter(Long.parseLong(before.value()) + number, keptTtl);
            case PATCH -> patch(before, newTtl);
            case TOUCH -> before.isMissing() ? before : new EntryState(before.fields(), newTtl);
            case DELETE -> EntryState.MISSING;
        };
    }

    Command command(String key) {
        String path = HttpProtocol.encode(key);
        String target = path + "?ttl=" + ttl;
        List<String> words = switch (kind) {
            case PUT_NUMBER, PUT_DOCUMENT -> List.of("HTTP", "PUT", "/v1/entries/" + target, body());
            case ADD -> List.of("HTTP", "POST", "/v1/counters/" + target + "&add=" + number);
            case PATCH -> List.of("HTTP", "PATCH", "/v1/entries/" + target, body());
            case TOUCH -> List.of("HTTP", "POST", "/v1/touch/" + target);
            case DELETE -> List.of("HTTP", "DELETE", "/v1/entries/" + path);
        };
        String statuses = isPut() || isChange() ? "HTTP 20[014]" : "HTTP (204|404)";
        return new Command(
                words,
                "a success, or 404 for a touch or removal",
                reply -> reply.text().matches(statuses),
                call -> {});
    }

    @Override
    public String toString() {
        return switch (kind) {
            case PUT_NUMBER, PUT_DOCUMENT -> "PUT " + body() + " ttl=" + ttl;
            case ADD, PATCH -> kind + " " + body() + " ttl=" + ttl;
            case TOUCH -> "TOUCH ttl=" + ttl;
            case DELETE -> "DELETE";
        };
    }

    private String body() {
        return applyTo(EntryState.MISSING, ttl).value();
    }

    /** Sets a field that only this request has, and one that all requests set. */
    private EntryState patch(EntryState before, String newTtl) {
        Map<String, String> fields = new TreeMap<>(before.fields());
        fields.put("f" + number, "true");
        fields.put("last", Integer.toString(number));
        return new EntryState(fields, newTtl);
    }

    private static EntryState counter(long sum, String ttl) {
        return new EntryState(Map.of(EntryState.WHOLE, Long.toString(sum)), ttl);
    }
}
