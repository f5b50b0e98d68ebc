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
import java.util.Locale;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** A key or lock that several clients use at the same time, only so often that {@link AtomicHistory} can judge it. Thread-safe. */
final class SharedKey {

    /** Each addition needs a bit of its own. */
    private static final int MAX_OPERATIONS = 60;

    /** What clients do with it. */
    enum Use {
        VALUE,
        NUMBER,
        LOCK
    }

    private final Use use;
    private final Bytes name;
    private int operations;
    private long version = 1;
    private long token = 1;

    SharedKey(Use use, int number) {
        this.use = use;
        this.name = Bytes.of(use.name().toLowerCase(Locale.ROOT) + "-" + number);
    }

    /** Draws the next operation; null if there were enough. */
    synchronized @Nullable Operation next(Random random) {
        if (operations == MAX_OPERATIONS) {
            return null;
        }
        int number = operations++;
        return switch (use) {
            case VALUE -> onValue(Bytes.of("v" + number), random.nextInt(10));
            // Each addition sets a bit of its own, so a sum tells which ones it has.
            case NUMBER -> random.nextInt(4) == 0 ? read() : new Add(name, 1L << number);
            case LOCK -> onLock(random.nextInt(8));
        };
    }

    Operation read() {
        return use == Use.LOCK ? new GetLock(name) : new Get(name);
    }

    private Operation onValue(Bytes value, int dice) {
        return switch (dice) {
            case 0, 1 -> read();
            case 2 -> new Put(name, value, Condition.ANY);
            case 3 -> new Put(name, value, Condition.ABSENT);
            case 4 -> new Remove(name, Condition.ANY);
            case 5 -> new Remove(name, Condition.version(version));
            default -> new Put(name, value, Condition.version(version));
        };
    }

    private Operation onLock(int dice) {
        return switch (dice) {
            case 0 -> read();
            case 1 -> new Release(name, token);
            case 2, 3 -> new Renew(name, token, Operation.MIN_TTL_MILLIS);
            default -> new Acquire(name, Operation.MIN_TTL_MILLIS, Bytes.EMPTY);
        };
    }

    /** Remembers the version or token for operations that need one. */
    synchronized void onOutcome(Outcome outcome) {
        AtomicEntry entry = outcome.entry();
        version = entry == null ? version : Math.max(version, entry.version());
        LockEntry lock = outcome.lock();
        token = lock == null || outcome.status() != Status.DONE ? token : Math.max(token, lock.token());
    }
}
