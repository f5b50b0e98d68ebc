package io.grapevine.crdt;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The entries that this node shows to clients who list keys: one of each key, be it local or shared, unless it has expired as of the map's last change. Only
 * the commands of a leader see its uncommitted writes. For the writing thread.
 */
final class ShownEntries {

    private final KeyIndex shared;
    private final Siblings siblings;
    private final StrongEntries strong;
    private final LocalOverlay overlay;
    private final LongSupplier nowNanos;
    private final int database;
    private final byte[] prefix;

    /**
     * @param nowNanos the time of the map's last change
     * @param database whose entries; {@link KeyScan#ALL_DATABASES} for all
     * @param prefix with which their keys begin
     */
    ShownEntries(EntryStore entries, Siblings siblings, StrongEntries strong, LongSupplier nowNanos, int database, byte[] prefix) {
        this.shared = entries.keys();
        this.siblings = siblings;
        this.strong = strong;
        this.overlay = entries.overlay();
        this.nowNanos = nowNanos;
        this.database = database;
        this.prefix = prefix;
    }

    /** The lowest hash of an entry, shown or not, from this one on; null if there is none. */
    @Nullable Entry firstAtOrAfter(long hash) {
        return lower(shared.firstAtOrAfter(hash), overlay.index().count() == 0 ? null : overlay.index().firstAtOrAfter(hash));
    }

    private static @Nullable Entry lower(@Nullable Entry one, @Nullable Entry other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return Long.compareUnsigned(one.keyHash(), other.keyHash()) <= 0 ? one : other;
    }

    /** Loads about so many of the next entries into the processor's cache, for a caller that visits them one after the other. */
    void lookAhead(long hash, int maxEntries) {
        shared.lookAhead(hash, maxEntries);
    }

    /** Visits what is shown of the keys with this hash, nearly always a single one. Returns how many entries it looked at. */
    int visit(long hash, Consumer<Entry> visitor) {
        int looked = 0;
        long now = nowNanos.getAsLong();
        for (Entry e : overlay.index().findAll(hash, any -> true)) {
            looked++;
            if (!e.isExpired(now) && isWanted(e)) {
                visitor.accept(e);
            }
        }
        for (Entry e : shared.findAll(hash, any -> true)) {
            looked++;
            Entry above = overlay.find(e);
            if (e.isStrong()) {
                visitStrong(strong.isWritable() ? e : strong.uncommitted().committedFor(e), visitor);
            } else if (!e.isHidden() && !e.isExpired(now) && (above == null || above.isExpired(now)) && siblings.isListed(e, now) && isWanted(e)) {
                visitor.accept(e);
            }
        }
        return looked;
    }

    /** Visits the keys that {@link #visit} cannot find, because the leader has removed them and has not committed that yet. */
    void visitRemoved(Consumer<Entry> visitor) {
        if (!strong.isWritable()) {
            strong.uncommitted().visitRemoved(entry -> visitStrong(entry, visitor));
        }
    }

    private void visitStrong(@Nullable Entry entry, Consumer<Entry> visitor) {
        if (entry != null && !entry.isEmptied() && !entry.isExpired(nowNanos.getAsLong()) && isWanted(entry)) {
            visitor.accept(entry);
        }
    }

    /** As {@link #visit}, for all keys whose hashes have the upper half of this one, and are not lower. */
    int visitHalf(long hash, Consumer<Entry> visitor) {
        int looked = 0;
        long from = hash;
        while (true) {
            Entry first = lower(shared.firstOfHalf(from), overlay.index().count() == 0 ? null : overlay.index().firstOfHalf(from));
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
        Entry entry = shared.firstAtOrAfter(0);
        for (int look = 0; look < looks && entry != null; look++) {
            count += isWanted(entry) ? 1 : 0;
            entry = shared.after(entry);
        }
        return count;
    }

    private boolean isWanted(Entry entry) {
        if (database != KeyScan.ALL_DATABASES && database != entry.database()) {
            return false;
        }
        int from = entry.shownKeyOffset();
        return entry.shownKeyLength() >= prefix.length && Arrays.equals(entry.head(), from, from + prefix.length, prefix, 0, prefix.length)
                && entry.kind().isOfClients();
    }
}
