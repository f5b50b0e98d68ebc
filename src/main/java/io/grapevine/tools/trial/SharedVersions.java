package io.grapevine.tools.trial;

import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Lets all clients race to replace a strong key with {@code If-Match}. No value is written twice, so each {@code ETag} stands for one value, and a conditional
 * {@code PUT} is a compare-and-set on that value.
 */
final class SharedVersions implements Workload {

    /** @param condition the header that holds exactly while the key has this value */
    record Version(String value, String condition) {

        static final Version MISSING = new Version("", "if-none-match: *");
    }

    /** @param isRejected whether the answer was 412. A write without an answer either succeeds, or is left out by the search */
    record CompareAndSet(String expected, String value, boolean isRejected) implements Operation.Effect {

        @Override
        public @Nullable Object after(Object before) {
            if (isRejected) {
                return before.equals(expected) ? null : before;
            }
            return before.equals(expected) ? value : null;
        }
    }

    private final ClientContext client;
    private final SharedKeys keys;
    private final OneOrder judge;
    private @Nullable Pipeline last;
    private long sent;

    SharedVersions(ClientContext client, SharedKeys keys) {
        this.client = client;
        this.keys = keys;
        this.judge = client.judges().oneOrder();
    }

    @Override
    public boolean isFor(Form form) {
        return form == Form.HTTP;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        // As for numbers, a second operation in one pipeline would tell less.
        if (pipeline.equals(last)) {
            return;
        }
        last = pipeline;
        String used = keys.takeUsed();
        if (used != null) {
            pipeline.add(new Command(List.of("DEL", used), "removed, or not there", reply -> !reply.isError(), call -> {}));
        }
        SharedKey key = keys.begin();
        pipeline.add(random.nextInt(4) == 0 ? read(key) : replace(key));
    }

    /** Reads with a Redis command, because a plain HTTP read may be stale without a leader. */
    private Command read(SharedKey key) {
        return new Command(List.of("GETRANGE", key.name(), "0", "-1"), "a text", reply -> reply.kind() == Reply.Kind.TEXT, call -> {
            Reply reply = call.reply();
            key.end(Operation.of(before -> reply != null && before.equals(reply.text()) ? before : null, call, "GET", reply), judge);
        });
    }

    private Command replace(SharedKey key) {
        Version expected = key.version();
        String value = client.name() + "." + ++sent;
        boolean creates = expected.equals(Version.MISSING);
        String success = creates ? "HTTP 201" : "HTTP 204";
        List<String> words = List.of("HTTP", "PUT", "/v1/entries/" + HttpProtocol.encode(key.name()), value, expected.condition());
        return new Command(words, success + " or 412", reply -> reply.text().equals(success) || reply.text().equals("HTTP 412"), call -> {
            Reply reply = call.reply();
            boolean isRejected = reply != null && !reply.text().equals(success);
            if (reply != null && !isRejected) {
                key.onWritten(new Version(value, "if-match: " + reply.items().get(2).text()));
                if (!creates) {
                    judge.onSwap();
                }
            }
            String what = "PUT " + value + " over " + Reply.shown(expected.value()) + " (" + expected.condition() + ")";
            key.end(Operation.of(new CompareAndSet(expected.value(), value, isRejected), call, what, reply == null ? null : reply.text()), judge);
        });
    }
}
