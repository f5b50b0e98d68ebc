package io.grapevine.atomic;

import io.grapevine.atomic.Operation.Acquire;
import io.grapevine.atomic.Operation.Add;
import io.grapevine.atomic.Operation.Clear;
import io.grapevine.atomic.Operation.Get;
import io.grapevine.atomic.Operation.GetAll;
import io.grapevine.atomic.Operation.GetLock;
import io.grapevine.atomic.Operation.Put;
import io.grapevine.atomic.Operation.Release;
import io.grapevine.atomic.Operation.Remove;
import io.grapevine.atomic.Operation.Renew;
import io.grapevine.atomic.Outcome.Status;
import java.math.BigInteger;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What each {@link Operation} does to a register. These are pure functions: a proposer may call them more than once for one operation. */
final class Operations {

    /** The content type of a number that was created by an addition. */
    private static final Bytes TEXT = Bytes.of("text/plain; charset=utf-8");

    private Operations() {}

    /** @param timestamp of the cluster's clock, for a new version or token */
    static Step apply(Register register, Operation operation, long timestamp) {
        long version = register.nextVersion(timestamp);
        AtomicEntry entry = register.entries().get(operation.key());
        if (operation instanceof Get) {
            return unchanged(register, Outcome.of(entry == null ? Status.NOT_FOUND : Status.DONE, entry));
        } else if (operation instanceof GetAll) {
            return unchanged(register, Outcome.DONE);
        } else if (operation instanceof Put put) {
            return put.condition().holds(entry) ? write(register, version, put.key(), put.value(), put.contentType())
                    : unchanged(register, Outcome.of(Status.CONDITION_FAILED, entry));
        } else if (operation instanceof Remove remove) {
            return remove(register, version, remove, entry);
        } else if (operation instanceof Clear clear) {
            return clear(register, version, clear);
        } else if (operation instanceof Add add) {
            return add(register, version, add, entry);
        }
        return lock(register, version, operation);
    }

    private static Step remove(Register register, long version, Remove remove, @Nullable AtomicEntry entry) {
        if (!remove.condition().holds(entry)) {
            return unchanged(register, Outcome.of(Status.CONDITION_FAILED, entry));
        } else if (entry == null) {
            return unchanged(register, Outcome.of(Status.NOT_FOUND, entry));
        }
        return new Step(register.withEntry(version, remove.key(), null), true, Outcome.DONE);
    }

    private static Step clear(Register register, long version, Clear clear) {
        SortedMap<Bytes, AtomicEntry> left = new TreeMap<>(register.entries());
        boolean changed = left.keySet().removeIf(key -> clear.prefixes().stream().anyMatch(key::startsWith));
        return changed ? new Step(register.withEntries(version, left), true, Outcome.DONE)
                : unchanged(register, Outcome.of(Status.NOT_FOUND, (AtomicEntry) null));
    }

    private static Step add(Register register, long version, Add add, @Nullable AtomicEntry entry) {
        Long number = entry == null ? Long.valueOf(0) : entry.number();
        BigInteger sum = number == null ? null : BigInteger.valueOf(number).add(BigInteger.valueOf(add.by()));
        if (sum == null || sum.bitLength() > 63) {
            return unchanged(register, Outcome.of(Status.NOT_A_NUMBER, entry));
        } else if (!add.condition().holds(entry)) {
            return unchanged(register, Outcome.of(Status.CONDITION_FAILED, entry));
        }
        return write(register, version, add.key(), Bytes.of(sum.toString()), entry == null ? TEXT : entry.contentType());
    }

    private static Step write(Register register, long version, Bytes key, Bytes value, Bytes contentType) {
        AtomicEntry before = register.entries().get(key);
        AtomicEntry written = new AtomicEntry(version, value, contentType);
        Register after = register.withEntry(version, key, written);
        return after.bytes() > Register.MAX_BYTES
                ? unchanged(register, Outcome.of(Status.FULL, before))
                : new Step(after, true, new Outcome(Status.DONE, written, null, before == null));
    }

    private static Step lock(Register register, long version, Operation operation) {
        LockEntry held = register.locks().get(operation.key());
        if (operation instanceof GetLock) {
            return unchanged(register, Outcome.of(held == null ? Status.NOT_FOUND : Status.DONE, held));
        } else if (operation instanceof Acquire acquire) {
            return held != null && held.renewal() != acquire.expired()
                    ? unchanged(register, Outcome.of(Status.CONDITION_FAILED, held))
                    : hold(register, version, operation.key(), new LockEntry(version, acquire.ttlMillis(), version, acquire.holder()));
        } else if (operation instanceof Renew renew) {
            return held == null || held.token() != renew.token()
                    ? unchanged(register, Outcome.of(Status.NOT_FOUND, held))
                    : hold(register, version, operation.key(), new LockEntry(held.token(), renew.ttlMillis(), version, held.holder()));
        }
        return held == null || held.token() != ((Release) operation).token()
                ? unchanged(register, Outcome.of(Status.NOT_FOUND, held))
                : new Step(register.withLock(version, operation.key(), null), true, Outcome.DONE);
    }

    private static Step hold(Register register, long version, Bytes name, LockEntry lock) {
        Register after = register.withLock(version, name, lock);
        return after.bytes() > Register.MAX_BYTES ? unchanged(register, Outcome.of(Status.FULL, register.locks().get(name)))
                : new Step(after, true, Outcome.of(Status.DONE, lock));
    }

    private static Step unchanged(Register register, Outcome outcome) {
        return new Step(register, false, outcome);
    }
}
