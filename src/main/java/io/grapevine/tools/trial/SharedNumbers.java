package io.grapevine.tools.trial;

import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Sets, adds to and reads numbers that other clients change at the same time, where the cluster promises one order for all. */
final class SharedNumbers implements Workload {

    private static final long RANGE = 1_000_000;

    private final ClientContext client;
    private final SharedKeys keys;
    private @Nullable Pipeline last;
    private long sent;

    enum Kind { SET, ADD, GET }

    /**
     * @param argument what is set or added
     * @param result what an addition or a read got; negative if there was no answer
     */
    record Effect(Kind kind, long argument, long result) implements Operation.Effect {

        @Override
        public @Nullable Object after(Object before) {
            long after = kind == Kind.SET ? argument : kind == Kind.ADD ? (long) before + argument : (long) before;
            return result < 0 || kind == Kind.SET || result == after ? (Object) after : null;
        }
    }

    SharedNumbers(ClientContext client, SharedKeys keys) {
        this.client = client;
        this.keys = keys;
    }

    @Override
    public boolean isFor(Form form) {
        return form == Form.HTTP || form == Form.REDIS && !keys.isHttp();
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        // Of one pipeline, nobody knows when each command was done, so more than one would tell less.
        if (pipeline.equals(last)) {
            return;
        }
        last = pipeline;
        String used = keys.takeUsed();
        if (used != null) {
            pipeline.add(new Command(keys.isHttp() ? List.of("HTTP", "DELETE", path(used)) : List.of("DEL", used), "removed, or not there",
                    reply -> !reply.isError(), call -> {}));
        }
        SharedKey key = keys.begin();
        int what = random.nextInt(6);
        Kind kind = what == 0 ? Kind.SET : what < 4 ? Kind.ADD : Kind.GET;
        long argument = kind == Kind.SET ? (client.number() + 1) * RANGE + ++sent : 1;
        pipeline.add(new Command(words(key.name(), kind, argument), kind == Kind.SET ? "OK" : "a number", reply -> fits(kind, reply), call -> {
            Reply reply = call.reply();
            Effect effect = new Effect(kind, argument, reply == null ? -1 : kind == Kind.SET ? 0 : number(text(reply)));
            key.end(Operation.of(effect, call, kind + (kind == Kind.GET ? "" : " " + argument), reply == null ? null : text(reply)), client.judges().oneOrder());
        }));
    }

    private List<String> words(String key, Kind kind, long argument) {
        String number = Long.toString(argument);
        if (keys.isHttp()) {
            String path = path(key);
            return switch (kind) {
                case SET -> List.of("HTTP", "PUT", path, number);
                case ADD -> List.of("HTTP", "POST", path + "?add=" + number);
                case GET -> List.of("HTTP", "GET", path);
            };
        }
        return switch (kind) {
            case SET -> List.of("SET", key, number);
            case ADD -> List.of("INCRBY", key, number);
            case GET -> List.of("GET", key);
        };
    }

    static String path(String key) {
        return "/v1/atomic/" + HttpProtocol.encode(key);
    }

    private boolean fits(Kind kind, Reply reply) {
        return !reply.isError() && (kind == Kind.SET ? keys.isHttp() || reply.equals(Reply.OK) : number(text(reply)) >= 0);
    }

    /** What the answer says; empty for no value. */
    private String text(Reply reply) {
        return !keys.isHttp() ? reply.text() : reply.items().get(0).text().equals("404") ? "" : reply.items().get(1).text();
    }

    /** Returns 0 for no value, and -1 for a text that is no number. */
    private static long number(String text) {
        return text.isEmpty() ? 0 : text.length() < 19 && text.chars().allMatch(c -> c >= '0' && c <= '9') ? Long.parseLong(text) : -1;
    }
}
