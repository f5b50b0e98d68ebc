package io.grapevine.caspaxos;

import io.grapevine.atomic.AtomicEntry;
import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.LockEntry;
import io.grapevine.atomic.Operation;
import io.grapevine.atomic.Operations;
import io.grapevine.atomic.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys and locks whose names hash to one of {@link #COUNT} registers. A register is read and changed as a whole, and never
 * removed: what is removed is a key in it.
 *
 * @param changes how many changes led here
 * @param recent the last change of each of the {@link #REMEMBERED} proposers that changed it last, the latest at the end. So a
 *     proposer that got no answer can find out whether its change was made.
 * @param lastVersion the highest version and token given
 */
record Register(long changes, List<Change> recent, long lastVersion, SortedMap<Bytes, AtomicEntry> entries,
        SortedMap<Bytes, LockEntry> locks) implements Decision {

    public static final int COUNT = 1_024;
    /** The most bytes of keys, values, names and labels, with {@link #OVERHEAD_BYTES} for each key and lock. */
    public static final int MAX_BYTES = 64 << 10;
    /** About what a key or a lock takes in memory beside its bytes. */
    static final int OVERHEAD_BYTES = 128;
    public static final int REMEMBERED = 32;
    /** A bit of {@link #changes} that no count reaches. The format has no other room for the seal. */
    private static final long SEALED = 1L << 62;

    static final Register EMPTY = new Register(0, List.of(), 0, Collections.emptySortedMap(), Collections.emptySortedMap());

    /**
     * A change that is part of what led to this register.
     *
     * @param position it was the register's {@code position}th
     * @param ballot the ballot with which it was proposed
     */
    public record Change(long position, Ballot ballot) {}

    /** Whether a change is part of what led to this register. */
    enum Lineage {
        INCLUDED,
        NOT_INCLUDED,
        /** It would be too far back to be remembered. */
        FORGOTTEN
    }

    /** Looks for a change whose proposer has made no other since. */
    Lineage find(Change change) {
        for (Change made : recent) {
            if (made.ballot.proposer().equals(change.ballot.proposer())) {
                return made.equals(change) ? Lineage.INCLUDED : Lineage.NOT_INCLUDED;
            }
        }
        return recent.size() < REMEMBERED || recent.get(0).position <= change.position ? Lineage.NOT_INCLUDED : Lineage.FORGOTTEN;
    }

    private Register withEntry(long version, Bytes key, @Nullable AtomicEntry entry) {
        return new Register(changes, recent, version, with(entries, key, entry), locks);
    }

    private Register withLock(long version, Bytes name, @Nullable LockEntry lock) {
        return new Register(changes, recent, version, entries, with(locks, name, lock));
    }

    /** Whether its content is being copied to the Raft log, so that no operation may use it any more. */
    boolean isSealed() {
        return (changes & SEALED) != 0;
    }

    Register sealed() {
        return new Register(changes | SEALED, recent, lastVersion, entries, locks);
    }

    /**
     * What an operation on a single key or lock makes of this register.
     *
     * @param expired the {@link LockEntry#renewal} that this node has watched for the whole ttl; 0 if there is none
     * @param timestamp of the cluster's clock, for a new version or token
     */
    Step apply(Operation operation, long expired, long timestamp) {
        if (isSealed()) {
            return new Step(this, false, Outcome.UNAVAILABLE);
        }
        long version = Math.max(lastVersion + 1, timestamp);
        Bytes key = operation.key();
        LockEntry held = locks.get(key);
        Outcome outcome = operation.isOfLock() ? Operations.onLock(operation, held, held != null && held.renewal() == expired, version)
                : Operations.onKey(operation, entries.get(key), version);
        if (!Operations.changes(operation, outcome)) {
            return new Step(this, false, outcome);
        }
        Register after = operation.isOfLock() ? withLock(version, key, outcome.lock()) : withEntry(version, key, outcome.entry());
        return after.bytes() <= MAX_BYTES ? new Step(after, true, outcome)
                : new Step(this, false, operation.isOfLock() ? Outcome.of(Outcome.Status.FULL, held) : Outcome.of(Outcome.Status.FULL, entries.get(key)));
    }

    /** Counts a change and remembers it. */
    Register withChange(Ballot ballot) {
        List<Change> made = new ArrayList<>(recent);
        made.removeIf(change -> change.ballot.proposer().equals(ballot.proposer()));
        if (made.size() >= REMEMBERED) {
            made.remove(0);
        }
        made.add(new Change(changes + 1, ballot));
        return new Register(changes + 1, Collections.unmodifiableList(made), lastVersion, entries, locks);
    }

    /** What counts towards {@link #MAX_BYTES}. */
    public long bytes() {
        long bytes = 0;
        for (var entry : entries.entrySet()) {
            bytes += OVERHEAD_BYTES + entry.getKey().length() + entry.getValue().value().length() + entry.getValue().contentType().length();
        }
        for (var lock : locks.entrySet()) {
            bytes += OVERHEAD_BYTES + lock.getKey().length() + lock.getValue().holder().length();
        }
        return bytes;
    }

    private static <V> SortedMap<Bytes, V> with(SortedMap<Bytes, V> map, Bytes key, @Nullable V value) {
        SortedMap<Bytes, V> changed = new TreeMap<>(map);
        if (value == null) {
            changed.remove(key);
        } else {
            changed.put(key, value);
        }
        return Collections.unmodifiableSortedMap(changed);
    }
}
