package io.grapevine.node.atomic;

import io.grapevine.base.Bytes;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Operation.Get;
import io.grapevine.node.atomic.Operation.GetLock;
import io.grapevine.node.atomic.Operation.Put;
import io.grapevine.node.atomic.Operation.Release;
import io.grapevine.node.atomic.Operation.Remove;
import io.grapevine.node.atomic.Operation.Renew;
import io.grapevine.node.atomic.Outcome.Status;
import org.jspecify.annotations.Nullable;

/**
 * What a key or lock must hold according to the operations so far, one after the other. It knows what operations mean and nothing of
 * voters.
 *
 * <p>Nobody knows which version an operation gave whose answer was lost. Such a version is a negative number until an answer shows it.
 *
 * @param value the value; null if the key does not exist, or for a lock
 * @param token the fencing token; 0 if nobody holds the lock, or for a key
 * @param version of the entry, or the lock's last renewal; 0 if there is none
 * @param highest the highest version seen: new ones have to be above it
 */
record KeyState(@Nullable Bytes value, long token, long version, long highest) {

    static final KeyState NONE = new KeyState(null, 0, 0, 0);

    /** The state after an operation with this outcome, or null if it cannot have come next. */
    @Nullable KeyState after(int index, Observed seen) {
        Operation operation = seen.operation();
        long unseen = -1L - index;
        if (seen.isUnknown()) {
            return seen.isOfLock() ? lockUnknown(unseen, operation) : unknown(unseen, operation);
        }
        return seen.isOfLock() ? lock(unseen, operation, seen.outcome()) : key(operation, seen.outcome());
    }

    // ---- keys

    private @Nullable KeyState key(Operation operation, Outcome outcome) {
        AtomicEntry entry = outcome.entry();
        if (outcome.status() == Status.DONE && !(operation instanceof Get)) {
            KeyState before = operation instanceof Put put ? given(put.condition())
                    : operation instanceof Remove remove ? given(remove.condition()) : this;
            Bytes written = before == null ? null : before.written(operation);
            if (before == null || operation instanceof Remove) {
                return before == null || before.version == 0 ? null : new KeyState(null, 0, 0, before.highest);
            }
            return entry == null || written == null || !entry.value().equals(written) || entry.version() <= before.highest ? null
                    : new KeyState(written, 0, entry.version(), entry.version());
        }
        KeyState same = showing(entry);
        if (same == null) {
            return null;
        }
        boolean right = switch (outcome.status()) {
            case DONE -> entry != null;
            case NOT_FOUND -> entry == null && !(operation instanceof Put) && !(operation instanceof Add);
            case CONDITION_FAILED -> operation instanceof Put put && !put.condition().holds(entry)
                    || operation instanceof Remove remove && !remove.condition().holds(entry);
            case NOT_A_NUMBER -> operation instanceof Add && entry != null && written(operation) == null;
            default -> false;
        };
        return right ? same : null;
    }

    /** The effect of an operation without an answer; null if it has none here. */
    private @Nullable KeyState unknown(long version, Operation operation) {
        KeyState before = operation instanceof Put put ? given(put.condition())
                : operation instanceof Remove remove ? given(remove.condition()) : operation instanceof Get ? null : this;
        if (before == null || operation instanceof Remove) {
            return before == null || before.version == 0 ? null : new KeyState(null, 0, 0, before.highest);
        }
        Bytes written = before.written(operation);
        return written == null ? null : new KeyState(written, 0, version, before.highest);
    }

    private @Nullable Bytes written(Operation operation) {
        if (operation instanceof Put put) {
            return put.value();
        } else if (operation instanceof Add add) {
            try {
                return Bytes.of(String.valueOf(Math.addExact(value == null ? 0 : Long.parseLong(value.toString()), add.by())));
            } catch (ArithmeticException | NumberFormatException e) {
                return null;
            }
        }
        return null;
    }

    /** This state if it shows exactly that entry. */
    private @Nullable KeyState showing(@Nullable AtomicEntry entry) {
        if (entry == null) {
            return version == 0 ? this : null;
        }
        return value != null && (entry.value().equals(value) || entry.value().equals(Observed.HIDDEN)) ? versioned(entry.version()) : null;
    }

    /** This state if the condition holds. */
    private @Nullable KeyState given(Condition condition) {
        return switch (condition.kind()) {
            case ANY -> this;
            case ABSENT -> version == 0 ? this : null;
            case PRESENT -> version == 0 ? null : this;
            case VERSION -> versioned(condition.version());
            case TEST -> throw new IllegalArgumentException("a test says nothing of a version that nobody has seen");
        };
    }

    private @Nullable KeyState versioned(long known) {
        if (version < 0 && known > highest) {
            return new KeyState(value, token < 0 ? known : token, known, known);
        }
        return version == known && version != 0 ? this : null;
    }

    // ---- locks

    /** @param unseen stands for the renewal, if the answer does not show it */
    private @Nullable KeyState lock(long unseen, Operation operation, Outcome outcome) {
        LockEntry now = outcome.lock();
        if (operation instanceof GetLock) {
            return (outcome.status() == Status.DONE) == (now != null) ? holding(now) : null;
        } else if (Observed.HIDDEN_LOCK.equals(now)) {
            boolean right = operation instanceof Acquire ? token != 0 : token != token(operation);
            return right ? this : null;
        } else if (outcome.status() != Status.DONE) {
            boolean right = operation instanceof Acquire ? outcome.status() == Status.CONDITION_FAILED && now != null
                    : outcome.status() == Status.NOT_FOUND && (now == null || now.token() != token(operation));
            return right ? holding(now) : null;
        } else if (operation instanceof Acquire) {
            // Whether the former holder's time was over is for LeaseCheck to say.
            return now == null || now.token() != now.renewal() || now.token() <= highest ? null
                    : new KeyState(null, now.token(), now.renewal(), now.renewal());
        }
        if (operation instanceof Renew && now != null && now.renewal() == 0) {
            return lockUnknown(unseen, operation);
        }
        KeyState before = held(token(operation));
        if (before == null || operation instanceof Release) {
            return before == null ? null : new KeyState(null, 0, 0, before.highest);
        }
        return now == null || now.token() != before.token || now.renewal() <= before.highest ? null
                : new KeyState(null, now.token(), now.renewal(), now.renewal());
    }

    private @Nullable KeyState lockUnknown(long version, Operation operation) {
        if (operation instanceof GetLock) {
            return null;
        } else if (operation instanceof Acquire) {
            return new KeyState(null, version, version, highest);
        }
        KeyState before = held(token(operation));
        if (before == null) {
            return null;
        }
        return operation instanceof Release ? new KeyState(null, 0, 0, before.highest) : new KeyState(null, before.token, version, before.highest);
    }

    private static long token(Operation operation) {
        return operation instanceof Renew renew ? renew.token() : ((Release) operation).token();
    }

    /** This state if the lock is held with that token. */
    private @Nullable KeyState held(long wanted) {
        if (token < 0 && wanted > highest) {
            return new KeyState(null, wanted, version == token ? wanted : version, wanted);
        }
        return token == wanted && token != 0 ? this : null;
    }

    private @Nullable KeyState holding(@Nullable LockEntry lock) {
        if (lock == null) {
            // A node gives a lock back if it was granted too late for its client to hear of it.
            return token == 0 ? this : token < 0 ? new KeyState(null, 0, 0, highest) : null;
        }
        KeyState held = held(lock.token());
        return held == null || lock.renewal() == 0 ? held : held.versioned(lock.renewal());
    }
}
