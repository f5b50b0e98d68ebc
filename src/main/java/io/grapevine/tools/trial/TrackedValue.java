package io.grapevine.tools.trial;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A key that one client writes through two nodes, one command at a time, so that it knows which elements the value
 * has. Each element is added once, so one that shows up after its value has ended has come back. For the client's
 * thread.
 */
final class TrackedValue {

    private static final int MAX_WRITERS = 2;
    private static final long MILLI_NANOS = 1_000_000;
    /** Allows for clocks that run at other speeds, and for the rounding of TTLs. */
    private static final long MARGIN_MILLIS = 200;
    /** Stands for no TTL. */
    private static final long FOREVER_NANOS = Long.MAX_VALUE / 4;

    private final String key;
    private final ValueType type;
    private final Consumer<Sighting> judges;
    private final List<TestedNode> writers = new ArrayList<>();
    private final StringJoiner history = new StringJoiner(", ");
    private final Set<Integer> elements = new TreeSet<>();
    private int lastElement;
    private long sinceNanos;
    /** The elements are surely there before the first of these times, and surely gone after the second. */
    private long liveUntilNanos;
    private long goneAfterNanos;
    private boolean isBusy;
    private boolean isLost;

    /** @param judges get what the nodes show */
    TrackedValue(String space, ClientContext client, long number, ValueType type, Consumer<Sighting> judges) {
        this.key = client.keys().plain() + space + type.name().toLowerCase(Locale.ROOT) + "/" + client.name() + "."
                + number;
        this.type = type;
        this.judges = judges;
    }

    String key() {
        return key;
    }

    /** Whether the outcome of a write is unknown, or a node has shown something else. The key is then of no use. */
    boolean isLost() {
        return isLost;
    }

    /** Whether a command can go to this node now. */
    boolean isWritableAt(TestedNode node) {
        return !isBusy && !isLost && (writers.size() < MAX_WRITERS || writers.contains(node));
    }

    boolean isReadableAt(TestedNode node) {
        return !isBusy && !isLost && writers.contains(node);
    }

    /** Whether it was never created, was removed, or was seen to have expired. */
    boolean isEmpty() {
        return elements.isEmpty();
    }

    boolean isLiveAt(long nanos) {
        return !isEmpty() && nanos - liveUntilNanos < 0;
    }

    boolean hasExpiredAt(long nanos) {
        return !isEmpty() && nanos - goneAfterNanos > 0;
    }

    /** Whether another element would expire together with those that it has. */
    boolean canGrow() {
        return !type.hasTtlPerElement();
    }

    // ---- commands

    void add(Pipeline pipeline) {
        int element = ++lastElement;
        write(pipeline, type.add(key, element), call -> {
            if (isEmpty()) {
                liveUntilNanos = call.beganNanos() + FOREVER_NANOS;
                goneAfterNanos = liveUntilNanos;
            }
            elements.add(element);
        });
    }

    void expire(Pipeline pipeline, long millis) {
        write(pipeline, type.expire(key, elements, millis), call -> {
            judgeFound(call);
            liveUntilNanos = call.beganNanos() + (millis - millis / 100 - MARGIN_MILLIS) * MILLI_NANOS;
            goneAfterNanos = call.endedNanos() + (millis + millis / 100 + MARGIN_MILLIS) * MILLI_NANOS;
        });
    }

    /** Removes the key, which may be missing. */
    void remove(Pipeline pipeline) {
        write(pipeline, List.of("DEL", key), call -> {
            judgeFound(call);
            elements.clear();
        });
    }

    void read(Pipeline pipeline) {
        send(pipeline, type.read(key), call -> {
            Reply reply = call.reply();
            if (reply == null || reply.isError()) {
                return;
            } else if (hasExpiredAt(call.beganNanos())) {
                onExpiryDue(call, type.elements(reply, Set.of()));
            } else if (isEmpty() || isLiveAt(call.endedNanos())) {
                judge(call, type.elements(reply, elements));
            }
        });
    }

    /** A strong key may expire late after a failover. So the value counts as ended only when a node has said so. */
    private void onExpiryDue(Call call, Set<Integer> found) {
        if (found.isEmpty()) {
            elements.clear();
            note(call, "expired");
        } else if (call.beganNanos() - goneAfterNanos > NobodyWaits.MAX_NANOS) {
            elements.clear();
            judge(call, found);
        }
    }

    private void write(Pipeline pipeline, List<String> words, Consumer<Call> onDone) {
        send(pipeline, words, call -> {
            Reply reply = call.reply();
            // Nobody knows whether a command that was answered so late has met the value.
            if (reply == null || reply.isError() || !isEmpty() && !isLiveAt(call.endedNanos())) {
                isLost = true;
                return;
            }
            if (writers.isEmpty()) {
                sinceNanos = call.beganNanos();
            }
            if (!writers.contains(call.node())) {
                writers.add(call.node());
            }
            onDone.accept(call);
            note(call, String.join(" ", words).replace(" " + key, ""));
        });
    }

    private void send(Pipeline pipeline, List<String> words, Consumer<Call> then) {
        isBusy = true;
        // A node of an earlier release may not know the type.
        pipeline.add(new Command(words, "no error",
                reply -> !reply.isError() || reply.text().startsWith("ERR unknown command"), call -> {
                    isBusy = false;
                    then.accept(call);
                }));
    }

    /** For a reply that tells whether the command has found the value. */
    private void judgeFound(Call call) {
        Reply reply = Objects.requireNonNull(call.reply());
        if (!isEmpty()) {
            boolean isFound = (reply.items().isEmpty() ? List.of(reply) : reply.items()).stream()
                    .allMatch(item -> item.text().equals("1"));
            judge(call, isFound ? elements : Set.of());
        }
    }

    private void judge(Call call, Set<Integer> found) {
        judges.accept(new Sighting(key, writers, sinceNanos, history.toString(), call, new TreeSet<>(elements),
                new TreeSet<>(found)));
        isLost = !found.equals(elements);
    }

    private void note(Call call, String what) {
        history.add(what + " at " + call.node() + " after " + (call.beganNanos() - sinceNanos) / MILLI_NANOS + " ms");
    }
}
