package io.grapevine.crdt;

import io.grapevine.base.Now;

/**
 * Is notified of single copies of values that merge, including emptied ones, whichever node wrote them. An {@link EntryObserver} sees all copies of a key as one entry.
 *
 * <p>The writing thread calls it in the middle of a change, so it has to be quick and must neither throw nor change the map.
 */
public interface CopyObserver {

    /** A copy has become live, or has got another ttl. */
    void onLive(Now now, Entry copy);

    /**
     * A client has removed an entry, or has replaced a copy by a value of another type.
     *
     * @param entry a copy, or a removed plain value, from which another node may have made a value that merges
     */
    void onRemoved(Now now, Entry entry);

    /** A copy has ended, and no copy that contains it has taken its place. Other copies of the value are still live. */
    void onEndedBesideOthers(Entry copy);

    /** The last copy of a value has ended, or was shed. */
    void onLastGone(Entry copy);
}
