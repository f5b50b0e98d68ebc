package io.grapevine.tools.trial;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Brings jobs to a list, takes them, and moves them to a second one by commands and scripts, while other clients do so, too. Both lists are strong keys. */
final class SharedLists implements Workload {

    private static final String MOVE = "local job=redis.call('LPOP',KEYS[1]) if job then redis.call('RPUSH',KEYS[2],job) end "
            + "return {job or '',redis.call('LLEN',KEYS[1]),redis.call('LLEN',KEYS[2])}";

    private final ClientContext client;
    private final SharedKeys keys;
    private @Nullable Pipeline last;
    private long sent;

    enum Kind { PUSH, POP, MOVE, MOVE_BY_SCRIPT, READ }

    /** What both lists hold. */
    record Both(List<String> from, List<String> to) {

        static final Both EMPTY = new Both(List.of(), List.of());

        Both {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }
    }

    /** @param reply null if there was none */
    record Effect(Kind kind, String job, @Nullable Reply reply) implements Operation.Effect {

        @Override
        public @Nullable Object after(Object before) {
            Transition done = run(kind, job, (Both) before);
            return reply == null || reply.equals(done.reply) ? done.after : null;
        }
    }

    /** What one server does and answers. */
    record Transition(Both after, Reply reply) {}

    static Transition run(Kind kind, String job, Both before) {
        List<String> from = new ArrayList<>(before.from);
        List<String> to = new ArrayList<>(before.to);
        String first = from.isEmpty() ? "" : from.get(0);
        if (kind == Kind.PUSH) {
            from.add(job);
        } else if (kind != Kind.READ && !first.isEmpty()) {
            from.remove(0);
            if (kind != Kind.POP) {
                to.add(first);
            }
        }
        Reply reply = switch (kind) {
            case PUSH -> Reply.number(from.size());
            case POP, MOVE -> first.isEmpty() ? Reply.NOTHING : Reply.text(first);
            case MOVE_BY_SCRIPT -> Reply.list(List.of(Reply.text(first), Reply.number(from.size()), Reply.number(to.size())));
            case READ -> Reply.list(to.stream().map(Reply::text).toList());
        };
        return new Transition(new Both(from, to), reply);
    }

    SharedLists(ClientContext client, SharedKeys keys) {
        this.client = client;
        this.keys = keys;
    }

    @Override
    public boolean isFor(Form form) {
        return form == Form.REDIS;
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
            pipeline.add(new Command(List.of("DEL", from(used), to(used)), "a number", reply -> reply.kind() == Reply.Kind.NUMBER, call -> {}));
        }
        SharedKey key = keys.begin();
        Kind kind = random.nextInt(3) == 0 ? Kind.PUSH : Kind.values()[random.nextInt(Kind.values().length)];
        String job = client.name() + "." + ++sent;
        pipeline.add(new Command(words(key.name(), kind, job), "what lists answer", reply -> !reply.isError(), call -> {
            Reply reply = call.reply();
            key.end(Operation.of(new Effect(kind, job, reply), call, kind + (kind == Kind.PUSH ? " " + job : ""), reply), client.judges().oneOrder());
        }));
    }

    private static List<String> words(String key, Kind kind, String job) {
        return switch (kind) {
            case PUSH -> List.of("RPUSH", from(key), job);
            case POP -> List.of("LPOP", from(key));
            case MOVE -> List.of("LMOVE", from(key), to(key), "LEFT", "RIGHT");
            case MOVE_BY_SCRIPT -> List.of("EVAL", MOVE, "2", from(key), to(key));
            case READ -> List.of("LRANGE", to(key), "0", "-1");
        };
    }

    private static String from(String key) {
        return key + ".from";
    }

    private static String to(String key) {
        return key + ".to";
    }
}
