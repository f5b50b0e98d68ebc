package io.grapevine.strong.sim;

import io.grapevine.tools.trial.Linearizability;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One step of a client that has to be atomic, with its times and its reply. */
final class Operation implements Linearizability.Step<Model> {

    enum Outcome {
        /** The reply says what it did. */
        DONE,
        /** An error reply says that it did nothing. */
        REFUSED,
        /** It may have taken effect at any time after its start, or never. */
        UNKNOWN
    }

    /** The operations of a group are checked together, and share no key with other groups. */
    final String group;
    /** In the language of {@link Model}. */
    final List<String> command;

    String client = "";
    /** Where it was sent; null in histories that a test has written. */
    @Nullable NodeProcess node;
    /** The previous operation of its group in the same pipeline, which has to take effect first. */
    @Nullable Operation predecessor;
    long startNanos;
    long endNanos = Long.MAX_VALUE;
    /** When all nodes lost power after its start. Whatever its outcome, it cannot take effect after an operation that began later. */
    long cutNanos = Long.MAX_VALUE;
    /** In the notation of {@link ReplyParser}; null if there was none. */
    @Nullable String reply;

    Operation(String group, Object... words) {
        this.group = group;
        this.command = Stream.of(words).map(String::valueOf).toList();
    }

    String name() {
        return command.get(0);
    }

    boolean hasErrorReply() {
        return reply != null && reply.startsWith("-");
    }

    Outcome outcome() {
        if (reply == null || reply.startsWith("-UNKNOWN")) {
            return Outcome.UNKNOWN;
        }
        // Other errors count as replies, which no state of the model explains.
        return reply.startsWith("-TRYAGAIN") || reply.startsWith("-LOADING") || reply.startsWith("-EXECABORT") ? Outcome.REFUSED : Outcome.DONE;
    }

    @Override
    public long beganNanos() {
        return startNanos;
    }

    @Override
    public long endedNanos() {
        return endNanos;
    }

    @Override
    public boolean isUnknown() {
        return outcome() == Outcome.UNKNOWN;
    }

    @Override
    public List<Model> after(Model state) {
        return state.after(this);
    }

    @Override
    public List<String> effect() {
        return Model.effectOf(this);
    }

    @Override
    public @Nullable Operation predecessor() {
        return predecessor;
    }

    @Override
    public long cutNanos() {
        return cutNanos;
    }

    @Override
    public String toString() {
        String words = String.join(" ", command);
        return Trace.seconds(startNanos) + " to " + (endNanos == Long.MAX_VALUE ? "the end" : Trace.seconds(endNanos)) + " " + client
                + (node == null ? "" : " at " + node) + ": " + shorten(words) + " -> " + (reply == null ? "no reply" : shorten(reply));
    }

    private static String shorten(String text) {
        return text.length() <= 150 ? text : text.substring(0, 75) + " ... " + text.substring(text.length() - 70);
    }
}
