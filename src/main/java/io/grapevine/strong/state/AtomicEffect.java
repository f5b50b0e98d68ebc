package io.grapevine.strong.state;

import io.grapevine.base.Bytes;
import io.grapevine.node.atomic.AtomicEntry;
import io.grapevine.node.atomic.LockEntry;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import org.jspecify.annotations.Nullable;

/** A change of the {@link AtomicTable}, in a record of the log or in a chunk of the state. Immutable. */
public sealed interface AtomicEffect {

    /** Its kind among the {@link Effects}. A byte for its type follows. */
    int KIND = 32;
    int KEY = 1;
    int LOCK = 2;
    int SUMMARY = 3;
    int FLOOR = 4;
    /** About what a key or a lock takes in memory beside its bytes. */
    int OVERHEAD_BYTES = 128;

    /** Reads what follows the kind. */
    static AtomicEffect read(Input in) {
        int type = in.u8();
        return switch (type) {
            case KEY -> new KeyRow(AtomicCodec.readBytes(in), AtomicCodec.readEntry(in));
            case LOCK -> new LockRow(AtomicCodec.readBytes(in), AtomicCodec.readLock(in));
            case SUMMARY -> new Summary(in.i64(), in.flag(), in.i64(), in.i64(), in.i64());
            case FLOOR -> new Floor(in.i64(), in.i64());
            default -> throw new IllegalArgumentException("an effect on atomic keys has the unknown type " + type);
        };
    }

    void write(Output out);

    /** What it counts towards {@link AtomicTable#MAX_BYTES}. */
    int bytes();

    /** @param entry null if the key is removed */
    record KeyRow(Bytes key, @Nullable AtomicEntry entry) implements AtomicEffect {
        @Override
        public void write(Output out) {
            AtomicCodec.writeEntry(out.u8(KIND).u8(KEY).bytes(key.toArray()), entry);
        }

        @Override
        public int bytes() {
            return entry == null ? 0 : OVERHEAD_BYTES + key.length() + entry.value().length() + entry.contentType().length();
        }
    }

    /** @param lock null if the lock is released */
    record LockRow(Bytes name, @Nullable LockEntry lock) implements AtomicEffect {
        @Override
        public void write(Output out) {
            AtomicCodec.writeLock(out.u8(KIND).u8(LOCK).bytes(name.toArray()), lock);
        }

        @Override
        public int bytes() {
            return lock == null ? 0 : OVERHEAD_BYTES + name.length() + lock.holder().length();
        }
    }

    /** Raises these two fields of the {@link Summary} to those of a backup. */
    record Floor(long lastVersion, long longestTtlMillis) implements AtomicEffect {

        @Override
        public void write(Output out) {
            out.u8(KIND).u8(FLOOR).i64(lastVersion).i64(longestTtlMillis);
        }

        @Override
        public int bytes() {
            return 0;
        }
    }

    /**
     * All of the table but its rows.
     *
     * @param generation the last one whose leader has prepared the table for clients
     * @param isImported whether a leader has initialized the table. Nodes of build 3aaaa3df serve no atomic keys without it
     * @param lastVersion no higher version or token was issued
     * @param longestTtlMillis no lock was granted with a longer ttl
     * @param holdMillis how long no lock is granted, because one may be held that the table does not know; 0 when that time is over
     */
    record Summary(long generation, boolean isImported, long lastVersion, long longestTtlMillis, long holdMillis) implements AtomicEffect {
        static final Summary NONE = new Summary(0, false, 0, 0, 0);

        @Override
        public void write(Output out) {
            out.u8(KIND).u8(SUMMARY).i64(generation).flag(isImported).i64(lastVersion).i64(longestTtlMillis).i64(holdMillis);
        }

        @Override
        public int bytes() {
            return 0;
        }
    }
}
