package io.grapevine.crdt;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Keys that only this node may write now, because it is their primary. What others have done to them does not count, however late it arrives: their writes end at once, and what
 * they have ended stays, and has to be written again. Only expiry and eviction count, whoever notices.
 *
 * <p>For the writing thread, but for the predicate, which may answer differently each time.
 */
public final class OwnedKeys {

    private final Predicate<byte[]> addresses;
    private List<Entry> kept = new ArrayList<>();
    private List<VersionedEntry> refused = new ArrayList<>();

    /** @param addresses which keys these are at the moment, by their {@linkplain EscapedKey#address addresses}; an {@link EntryKind#REPLY} by its key */
    public OwnedKeys(Predicate<byte[]> addresses) {
        this.addresses = addresses;
    }

    private boolean has(EntryBlock entry) {
        return (entry.kind().isOfClients() || entry.kind() == EntryKind.REPLY) && addresses.test(entry.address());
    }

    /** Another node has written an entry that is new here. Returns whether that does not count. */
    boolean refuses(VersionedEntry written) {
        boolean is = has(written);
        if (is) {
            refused.add(written);
        }
        return is;
    }

    /** Another node has ended or touched an entry. Returns whether that does not count. */
    boolean keeps(Entry entry, RemovalCause cause, long nowNanos) {
        boolean is = cause != RemovalCause.EVICTED && cause != RemovalCause.EXPIRED && !entry.isExpired(nowNanos) && has(entry);
        if (is) {
            kept.add(entry);
        }
        return is;
    }

    /** Whether there is something to tell the others. */
    public boolean hasNews() {
        return !kept.isEmpty() || !refused.isEmpty();
    }

    /** The entries that other nodes take for dead or touched, so that they have to be written again. */
    public List<Entry> takeKept() {
        List<Entry> taken = kept;
        kept = new ArrayList<>();
        return taken;
    }

    /** The writes of other nodes that have ended, as they have to hear. */
    public List<VersionedEntry> takeRefused() {
        List<VersionedEntry> taken = refused;
        refused = new ArrayList<>();
        return taken;
    }
}
