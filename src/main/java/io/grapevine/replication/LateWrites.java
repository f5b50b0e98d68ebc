package io.grapevine.replication;

import io.grapevine.base.LruMap;
import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.EscapedKey;
import io.grapevine.store.block.Key;
import io.grapevine.store.order.KeyScan;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/**
 * Writes that arrive after this node has removed their key, or given it another ttl, although they were made before.
 *
 * <p>A removal ends what its node has heard of. After a cut, a pause or a loss that may not be all, and what comes later would stay for good. So the node remembers for a while
 * what its clients have removed and touched, with the time, and does the same to older writes when they arrive. The other nodes only have to
 * {@linkplain Disseminator#shareClock know that time}, so that they date later writes after it.
 */
final class LateWrites {

    /** How many keys are remembered; the one not changed for longest is forgotten. */
    static final int MAX_KEYS = 65_536;
    /** How many removals of whole prefixes are remembered. */
    static final int MAX_PREFIXES = 256;

    private final OrMap map;
    private final Map<Long, KeyChange> keys = new LruMap<>(MAX_KEYS);
    private final Map<Prefix, Long> prefixes = new LruMap<>(MAX_PREFIXES);

    /**
     * What was done to a key last. Writes with a lower timestamp were made before.
     *
     * @param removed the timestamp of its removal; 0 if there was none
     * @param touched that of its last ttl; 0 if there was none
     * @param deadlineNanos when it expires by this ttl, on this node's clock; {@link VersionedEntry#FOREVER} if it does not
     * @param hadValue whether the key had a value when it was touched
     */
    private record KeyChange(long removed, long touched, long deadlineNanos, boolean hadValue) {}

    /** The keys in one database that begin with this text of one character for each byte. */
    private record Prefix(int database, String bytes) {

        boolean contains(int databaseOf, byte[] key) {
            return (database == KeyScan.ALL_DATABASES || database == databaseOf) && key.length >= bytes.length()
                    && text(Arrays.copyOf(key, bytes.length())).equals(bytes);
        }
    }

    LateWrites(OrMap map) {
        this.map = map;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    void onRemoved(long keyHash, long timestamp) {
        keys.put(keyHash, new KeyChange(timestamp, 0, 0, false));
    }

    /** @param leftNanos as for {@link OrMap#touch} */
    void onTouched(Now now, Key key, long leftNanos, long timestamp) {
        KeyChange before = keys.get(key.hash());
        long deadlineNanos = leftNanos == VersionedEntry.FOREVER ? VersionedEntry.FOREVER : now.nanos() + Math.min(leftNanos, VersionedEntry.MAX_LEFT_NANOS);
        boolean hadValue = map.peek(key, now.nanos()) != null;
        keys.put(key.hash(), new KeyChange(before == null ? 0 : before.removed, timestamp, deadlineNanos, hadValue));
    }

    /** A late write does not get this change, so it must not get the touch that came before the change either. */
    void onChanged(long keyHash) {
        KeyChange before = keys.isEmpty() ? null : keys.get(keyHash);
        if (before != null && before.touched != 0) {
            onRemoved(keyHash, before.removed);
        }
    }

    /** @param database {@link KeyScan#ALL_DATABASES} for all */
    void onPrefixRemoved(int database, byte[] prefix, long timestamp) {
        prefixes.put(new Prefix(database, text(prefix)), timestamp);
    }

    /** Whether a client has removed the key of an entry after that was written. */
    boolean isRemoved(VersionedEntry arrived) {
        // A tombstone has the timestamp of the value whose elements it hides. If it ended before that value, the nodes
        // that have the value would write it again and again.
        if (keys.isEmpty() && prefixes.isEmpty() || !arrived.kind().isOfClients() || arrived.isEmptied()) {
            return false;
        }
        KeyChange change = keys.get(map.keyHash(arrived));
        boolean isRemoved = change != null && arrived.timestamp() < change.removed;
        return isRemoved || isUnderRemovedPrefix(arrived, arrived.timestamp());
    }

    boolean hasPrefixes() {
        return !prefixes.isEmpty();
    }

    /** Whether a client has removed a prefix of the entry's key after this timestamp. */
    boolean isUnderRemovedPrefix(VersionedEntry arrived, long timestamp) {
        if (prefixes.isEmpty()) {
            return false;
        }
        byte[] address = arrived.address();
        boolean isEscaped = EscapedKey.isAddress(address);
        int database = isEscaped ? EscapedKey.database(address) : 0;
        byte[] key = isEscaped ? EscapedKey.key(address) : address;
        for (Map.Entry<Prefix, Long> removed : prefixes.entrySet()) {
            if (timestamp < removed.getValue() && removed.getKey().contains(database, key)) {
                return true;
            }
        }
        return false;
    }

    /** Gives an entry the ttl which this node has given its key after the entry was written. */
    void applyTouch(Now now, VersionedEntry arrived, OutgoingWrites writes) {
        KeyChange change = keys.isEmpty() || !arrived.kind().isOfClients() ? null : keys.get(map.keyHash(arrived));
        Entry entry = change == null || arrived.timestamp() >= change.touched ? null : map.dots().entry(arrived.dot());
        if (change == null || entry == null || entry.touch() >= change.touched) {
            return;
        }
        // The merge passes a touch on to the versions of its own value, so this is another one. And a touch that has
        // found the key missing does not overrule a renewal.
        if (change.hadValue ? entry.kind() != EntryKind.TYPED : !entry.wasTouched()) {
            writes.retouch(now, entry, change.touched, change.deadlineNanos);
        }
    }
}
