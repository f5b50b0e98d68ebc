package io.grapevine.tools.trial;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client did to a {@link SharedKey}.
 *
 * @param endedNanos {@link Long#MAX_VALUE} if nobody knows whether it was done
 * @param text for people, with the answer
 */
record Operation(Effect effect, long beganNanos, long endedNanos, String text) implements Linearizability.Step<Object> {

    /** What an operation does to a value, and whether its answer is right. Equal effects do the same. */
    @FunctionalInterface
    interface Effect {

        /** Returns the value after it; null if the client's answer is wrong for this value before. */
        @Nullable Object after(Object before);
    }

    /** @param what the client did, and {@code answer} what it got; null if there was none */
    static Operation of(Effect effect, Call call, String what, @Nullable Object answer) {
        return new Operation(effect, call.beganNanos(), answer == null ? Long.MAX_VALUE : call.endedNanos(),
                call.client() + " " + what + " at " + call.node() + " got " + (answer == null ? "no answer" : answer));
    }

    /** When it had ended or, if nobody knows, had begun. */
    long answeredNanos() {
        return isUnknown() ? beganNanos : endedNanos;
    }

    @Override
    public boolean isUnknown() {
        return endedNanos == Long.MAX_VALUE;
    }

    @Override
    public List<Object> after(Object state) {
        Object after = effect.after(state);
        return after == null ? List.of() : List.of(after);
    }
}
