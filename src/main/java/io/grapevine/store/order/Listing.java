package io.grapevine.store.order;

import io.grapevine.store.KeyIndex;
import io.grapevine.store.StoredEntry;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The entries with a prefix, as scans walk through them. The user of the store extends this class, and decides which entries of a key are shown. For the writing thread. */
public abstract class Listing<E extends StoredEntry> {

    private final KeyIndex<E> shared;
    private final KeyIndex<E> local;
    private final int database;
    private final byte[] prefix;

    /**
     * @param database whose entries; {@link KeyScan#ALL_DATABASES} for all
     * @param prefix with which their keys begin
     */
    protected Listing(KeyIndex<E> shared, KeyIndex<E> local, int database, byte[] prefix) {
        this.shared = shared;
        this.local = local;
        this.database = database;
        this.prefix = prefix;
    }

    /** Visits what is shown of the keys with this hash, nearly always a single one. Returns how many entries it looked at. */
    public abstract int visit(long hash, Consumer<E> visitor);

    /** Visits the keys that are shown although they are in no index, so that {@link #visit} cannot find them. */
    protected abstract void visitRemoved(Consumer<E> visitor);

    int database() {
        return database;
    }

    byte[] prefix() {
        return prefix;
    }

    /** The lowest hash of an entry, shown or not, from this one on. */
    public OptionalLong firstHashAtOrAfter(long hash) {
        return firstHashAtOrAfter(shared, local, hash);
    }

    static OptionalLong firstHashAtOrAfter(KeyIndex<?> shared, KeyIndex<?> local, long hash) {
        OptionalLong one = shared.firstHashAtOrAfter(hash);
        OptionalLong other = local.count() == 0 ? OptionalLong.empty() : local.firstHashAtOrAfter(hash);
        if (one.isEmpty() || other.isEmpty()) {
            return one.isEmpty() ? other : one;
        }
        return Long.compareUnsigned(one.getAsLong(), other.getAsLong()) <= 0 ? one : other;
    }

    private @Nullable E lower(@Nullable E one, @Nullable E other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return Long.compareUnsigned(one.keyHash(), other.keyHash()) <= 0 ? one : other;
    }

    /** Loads about so many of the next entries into the processor's cache, for a caller that visits them one after the other. */
    void lookAhead(long hash, int maxEntries) {
        shared.lookAhead(hash, maxEntries);
    }

    /** As {@link #visit}, for all keys whose hashes have the upper half of this one, and are not lower. */
    int visitHalf(long hash, Consumer<E> visitor) {
        int looked = 0;
        long from = hash;
        while (true) {
            E first = lower(shared.firstOfHalf(from), local.count() == 0 ? null : local.firstOfHalf(from));
            if (first == null) {
                return looked;
            }
            looked += visit(first.keyHash(), visitor);
            from = first.keyHash() + 1;
            if (from >>> Integer.SIZE != hash >>> Integer.SIZE) {
                return looked;
            }
        }
    }

    /** How many of the first entries, in the order of hashes and thus any, have the prefix and the database. */
    int countWanted(int looks) {
        int count = 0;
        E entry = shared.firstAtOrAfter(0);
        for (int look = 0; look < looks && entry != null; look++) {
            count += isWanted(entry) ? 1 : 0;
            entry = shared.after(entry);
        }
        return count;
    }

    /** Whether an entry has the prefix and the database. */
    protected final boolean isWanted(E entry) {
        if (database != KeyScan.ALL_DATABASES && database != entry.database()) {
            return false;
        }
        int from = entry.shownKeyOffset();
        return entry.shownKeyLength() >= prefix.length && Arrays.equals(entry.head(), from, from + prefix.length, prefix, 0, prefix.length)
                && entry.kind().isOfClients();
    }
}
