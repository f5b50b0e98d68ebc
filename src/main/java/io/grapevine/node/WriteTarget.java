package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.Replication;
import io.grapevine.store.block.Key;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Where a client's write goes once it has passed the checks: into the map, and to replication. The methods that write
 * take the arguments of their namesakes in {@link OrMap}. For callers that hold the node's lock.
 *
 * <p>This is a seam. A part whose commands can be undone attaches a subclass, which <em>stages</em> their writes and
 * releases them later. So a command reads through its target too, to see its own writes. These defaults stage nothing.
 */
public abstract class WriteTarget {

    protected final OrMap map;
    protected final Replication replication;
    protected final EndedValues endedValues;

    WriteTarget(OrMap map, Replication replication, EndedValues endedValues) {
        this.map = map;
        this.replication = replication;
        this.endedValues = endedValues;
    }

    protected WriteTarget(WriteTarget replaced) {
        this(replaced.map, replaced.replication, replaced.endedValues);
    }

    // ---- writes

    protected MapChange put(Now now, Key key, String contentType, byte[] value, long leftNanos) {
        MapChange change = map.put(now, key, contentType, value, leftNanos);
        replicate(now, change);
        return change;
    }

    protected Entry put(Now now, long keyHash, byte[] block, long leftNanos) {
        return replicate(now, map.put(now, keyHash, block, leftNanos));
    }

    /** @param large null unless the value is a large one; then {@code encoded} is empty */
    protected Entry putTyped(
            Now now, Key key, char type, byte[] encoded, @Nullable TypedValue large, long leftNanos, boolean complete) {
        return replicate(
                now,
                large == null
                        ? map.typed().put(now, key, type, encoded, leftNanos, complete)
                        : map.typed().put(now, key, type, large, leftNanos, complete));
    }

    protected Entry create(Now now, long keyHash, byte[] block, long leftNanos) {
        return replicate(now, map.typed().create(now, keyHash, block, leftNanos));
    }

    protected Entry rewrite(Now now, Entry version, byte[] block) {
        return replicate(now, map.typed().rewrite(now, version, block));
    }

    protected Entry touch(Now now, Entry entry, long leftNanos) {
        List<Entry> touched = map.touch(now, entry, leftNanos);
        if (!entry.isStrong()) {
            replication.writes().onTouched(now, touched);
        }
        return touched.get(0);
    }

    protected void remove(Now now, Key key) {
        replicateRemoval(now, map.remove(now, key));
    }

    public void removeExpired(Now now, Key key) {
        replicateRemoval(now, map.removeExpired(now, key));
    }

    /**
     * A client's value has taken the place of these entries, without being made out of them. Their elements stay away.
     */
    public void onReplaced(Now now, Key key, List<Entry> replaced) {
        if (!replaced.isEmpty()) {
            whenReleased(now, later -> replaced.forEach(endedValues::addWrites));
        }
    }

    /** A client removes these elements, whether they are there or not. Older writes of them end when they arrive. */
    public void onElementsRemoved(Now now, Key key, TypedValue.Type type, List<byte[]> elements) {
        if (!map.isStrong(key)) {
            long timestamp = map.hlc().tick(now);
            whenReleased(
                    now, elements.stream().mapToLong(element -> element.length).sum(), later -> {
                        endedValues.onElementsRemoved(key.hash(), type, elements, timestamp);
                        replication.writes().shareClock(later);
                    });
        }
    }

    /** The write to a value that merges, as the running command has to make it. */
    protected Write adapt(Key key, Write write, TypedValue value) {
        return write;
    }

    /** Passes a put on to the peers, unless its key is strong. Returns the new entry. */
    final Entry replicate(Now now, MapChange change) {
        Entry written = Objects.requireNonNull(change.entry());
        if (!written.isStrong()) {
            replication.writes().onOwnWrite(now, change);
        }
        return written;
    }

    private void replicateRemoval(Now now, @Nullable MapChange change) {
        if (change != null) {
            replication.writes().onOwnWrite(now, change);
        }
    }

    /**
     * Runs an action when the writes before it are released. That is at once, unless a command is staging its writes.
     */
    public void whenReleased(Now now, Consumer<Now> action) {
        whenReleased(now, 0, action);
    }

    /** As {@link #whenReleased(Now, Consumer)}, for an action that holds so many bytes. */
    public void whenReleased(Now now, long bytes, Consumer<Now> action) {
        action.accept(now);
    }

    // ---- reads

    /** As {@link OrMap#peek(Key, long)}, with the staged writes. */
    public @Nullable Entry peek(Now now, Key key) {
        return map.peek(key, now.nanos());
    }

    /** As {@link OrMap#siblings}, with the staged writes. */
    public List<Entry> siblings(Now now, Key key) {
        return map.siblings(key, now.nanos());
    }

    /**
     * Whether a command is staging its writes. Any thread may ask, but only the one that holds the lock runs that
     * command.
     */
    public boolean isOpen() {
        return false;
    }

    /** Whether other clients can write before the staged writes are released. */
    public boolean awaitsCommit() {
        return false;
    }

    /** Whether a write to the key in this block would be staged. */
    public boolean takes(byte[] block) {
        return false;
    }

    /** Whether the running command sees a staged write to this key, and not what the map has. */
    public boolean has(Key key) {
        return false;
    }

    /** How many keys the staged writes add to a database, or take from it. */
    public long addedKeyCount(Now now, int database, boolean onlyExpiring) {
        return 0;
    }

    /** The heap that staged writes have taken. Only a difference between two calls by one command has a meaning. */
    public long heldBytes() {
        return 0;
    }

    /** How much the staged writes of the running command will add to the weight of the map. */
    protected long addedBytes() {
        return 0;
    }

    /** Rises with each staged write. */
    protected long writeCount() {
        return 0;
    }
}
