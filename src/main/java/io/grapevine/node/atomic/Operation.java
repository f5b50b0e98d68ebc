package io.grapevine.node.atomic;

import io.grapevine.base.Bytes;
import io.grapevine.base.Check;
import java.util.List;

/** What a client does with an atomic key or a lock. */
public sealed interface Operation {

    int MAX_KEY_BYTES = 1_024;
    int MAX_VALUE_BYTES = 4_096;
    /** The most bytes of a content type, or of the name of a lock's holder. */
    int MAX_LABEL_BYTES = 255;
    long MIN_TTL_MILLIS = 1_000;
    long MAX_TTL_MILLIS = 24L * 60 * 60 * 1_000;

    /**
     * The lock that a restore takes and releases, only to get a fencing token into the Raft log. It protects nothing.
     */
    String TOKEN_PROBE = "grapevine.restore";

    /** The key, or the name of the lock; empty for an operation on several keys. */
    Bytes key();

    /** What has to hold for it to change a key. */
    default Condition condition() {
        return Condition.ANY;
    }

    /** Whether it never changes anything. */
    default boolean isRead() {
        return this instanceof Get || this instanceof GetLock;
    }

    /** Whether it concerns a lock, and not a key. */
    default boolean isOfLock() {
        return this instanceof Acquire || this instanceof Renew || this instanceof Release || this instanceof GetLock;
    }

    /** Reads the latest value. */
    record Get(Bytes key) implements Operation {
        public Get {
            checkKey(key);
        }
    }

    /** Writes a value. */
    record Put(Bytes key, Bytes value, Bytes contentType, Condition condition) implements Operation {
        public Put {
            checkKey(key);
            checkLabel("contentType", contentType);
            Check.that(value.length() <= MAX_VALUE_BYTES, "value", value.length() + " bytes long", "up to " + MAX_VALUE_BYTES + " bytes");
        }

        public Put(Bytes key, Bytes value, Condition condition) {
            this(key, value, Bytes.EMPTY, condition);
        }
    }

    record Remove(Bytes key, Condition condition) implements Operation {
        public Remove {
            checkKey(key);
        }
    }

    /** Removes the keys that begin with one of these texts. */
    record Clear(List<Bytes> prefixes) implements Operation {
        public Clear {
            prefixes = List.copyOf(prefixes);
        }

        @Override
        public Bytes key() {
            return Bytes.EMPTY;
        }
    }

    /**
     * Adds to a whole number, which is written in decimal digits. A key that does not exist counts as 0.
     *
     * @param condition is asked only if the sum fits in 64 bits
     */
    record Add(Bytes key, long by, Condition condition) implements Operation {
        public Add {
            checkKey(key);
        }

        public Add(Bytes key, long by) {
            this(key, by, Condition.ANY);
        }
    }

    /**
     * Takes a lock that nobody holds, or whose holder has not renewed it for its ttl.
     *
     * @param holder what the client calls itself, so that others can see who holds the lock; may be empty
     */
    record Acquire(Bytes key, long ttlMillis, Bytes holder) implements Operation {
        public Acquire {
            checkKey(key);
            checkTtl(ttlMillis);
            checkLabel("holder", holder);
        }
    }

    /** Holds a lock for longer, with a new ttl. */
    record Renew(Bytes key, long token, long ttlMillis) implements Operation {
        public Renew {
            checkKey(key);
            checkTtl(ttlMillis);
        }
    }

    record Release(Bytes key, long token) implements Operation {
        public Release {
            checkKey(key);
        }
    }

    /** Reads who holds a lock. A holder that has gone is shown until another client takes the lock. */
    record GetLock(Bytes key) implements Operation {
        public GetLock {
            checkKey(key);
        }
    }

    private static void checkKey(Bytes key) {
        Check.that(key.length() >= 1 && key.length() <= MAX_KEY_BYTES, "key", key.length() + " bytes long", "1 to " + MAX_KEY_BYTES + " bytes");
    }

    private static void checkLabel(String field, Bytes label) {
        Check.that(label.length() <= MAX_LABEL_BYTES, field, label.length() + " bytes long", "up to " + MAX_LABEL_BYTES + " bytes");
    }

    private static void checkTtl(long ttlMillis) {
        Check.between("ttlMillis", ttlMillis, MIN_TTL_MILLIS, MAX_TTL_MILLIS);
    }
}
