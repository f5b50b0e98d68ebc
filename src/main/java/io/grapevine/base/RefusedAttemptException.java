package io.grapevine.base;

import io.grapevine.base.WriteAttempt.Verdict;
import java.math.BigDecimal;

/** A {@link WriteAttempt} was refused for its deadline or its idempotency key, and has changed nothing. */
public final class RefusedAttemptException extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final String NOTHING_DONE = "nothing was done: ";

    private final boolean isRetryable;

    private RefusedAttemptException(String reason, boolean isRetryable) {
        super(NOTHING_DONE + reason, null, false, false);
        this.isRetryable = isRetryable;
    }

    /** Both are Unix times. */
    public static RefusedAttemptException ofDeadline(long deadlineMillis, long nowMillis) {
        return new RefusedAttemptException(
                "Grapevine-Deadline is " + seconds(deadlineMillis) + ", and the Unix time is " + seconds(nowMillis)
                        + "; retry with a new deadline, and check the client's clock if this persists",
                true);
    }

    static RefusedAttemptException ofLeader(Verdict verdict, long deadlineMillis) {
        String reason = switch (verdict) {
            case LATE ->
                "Grapevine-Deadline is " + seconds(deadlineMillis)
                        + ", which had passed when the leader got to the write; retry with a new deadline";
            case KEY_REUSED ->
                "this Idempotency-Key was used with another method, URL, precondition, Content-Type or body;"
                        + " allowed: a new key for each write";
            case TOO_MANY_KEYS ->
                "the leader has no room to remember another Idempotency-Key; retry later, or send the header"
                        + " only with writes that must not happen twice";
            case NONE, REMEMBERED, REPLAYED -> throw new IllegalArgumentException("not a refusal: " + verdict);
        };
        return new RefusedAttemptException(reason, verdict != Verdict.KEY_REUSED);
    }

    private static String seconds(long millis) {
        return BigDecimal.valueOf(millis, 3).toPlainString();
    }

    /** Whether a later attempt with the same key may succeed. */
    public boolean isRetryable() {
        return isRetryable;
    }
}
