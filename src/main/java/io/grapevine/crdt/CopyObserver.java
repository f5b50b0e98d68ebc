package io.grapevine.crdt;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import org.jspecify.annotations.Nullable;

/**
 * Is notified of single copies of values that merge, including emptied ones, whichever node wrote them. An {@link EntryObserver} sees all copies of a key as one entry.
 *
 * <p>The writing thread calls it in the middle of a change, so it has to be quick and must neither throw nor change the map.
 */
public interface CopyObserver {

    /** A copy has become live, or has got another ttl. */
    void onLive(Entry copy);

    /** A version has become live that expires before the one that its key had. */
    void onTtlShortened(Now now, Entry before, Entry entry);

    /**
     * A copy or a plain value has ended. Another node may still change it.
     *
     * @param successor the live entry that has taken its place; null if there is none
     */
    void onEnded(Entry entry, RemovalCause cause, @Nullable Entry successor);

    /**
     * A client has removed or overwritten an entry with this timestamp, which had expired and was freed.
     *
     * @param isOverwritten whether it was a string, and another string has replaced it
     */
    void onLapsedEnded(long keyHash, byte typeLetter, Origin writer, long timestamp, boolean isOverwritten);

    /** A copy has ended, and no copy that contains it has taken its place. Other copies of the value are still live. */
    void onEndedBesideOthers(Entry copy);

    /** The last copy of a value has ended, or was shed. */
    void onLastGone(Entry copy);
}
