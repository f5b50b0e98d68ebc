package io.grapevine.crdt;

import io.grapevine.store.block.Key;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of one write of this node to one key, to be replicated: the entry that is live, if any, and the dots that are
 * dead.
 *
 * <p>A put has an entry, and kills the dot that it replaced, if there was one. A remove has no entry; it kills the dot
 * that it found and its own.
 */
public final class MapChange {

    /** These two are null if they follow from the entries. A node without members never asks for them. */
    private final @Nullable Key key;
    private final @Nullable List<Dot> kills;
    private final RemovalCause cause;
    private @Nullable Entry entry;
    private @Nullable Entry replaced;
    private final List<Entry> copies;

    /**
     * @param entry the entry that the write made; null for a remove
     * @param kills the dots that died; at least one if there is no entry
     * @param cause why they died
     * @param replaced the entry whose place a put has taken; null if there was none
     * @param copies other copies of a value that merges, which a put has replaced besides
     */
    public MapChange(Key key, @Nullable Entry entry, List<Dot> kills, RemovalCause cause, @Nullable Entry replaced, List<Entry> copies) {
        this.key = key;
        this.entry = entry;
        this.kills = kills;
        this.cause = cause;
        this.replaced = replaced;
        this.copies = copies;
    }

    /** A change that has replaced no other copies. */
    public MapChange(Key key, @Nullable Entry entry, List<Dot> kills, RemovalCause cause, @Nullable Entry replaced) {
        this(key, entry, kills, cause, replaced, List.of());
    }

    /** A put that has ended no other dot than that of the entry whose place it has taken. */
    public MapChange(Entry entry, @Nullable Entry replaced) {
        this();
        of(entry, replaced);
    }

    /** One that stands for one put after the other. */
    MapChange() {
        this.key = null;
        this.kills = null;
        this.cause = RemovalCause.OVERWRITTEN;
        this.copies = List.of();
    }

    /** Stands for another put from now on, which has ended no other dot than that of the entry whose place it has taken. */
    MapChange of(Entry written, @Nullable Entry before) {
        entry = written;
        replaced = before;
        return this;
    }

    public Key key() {
        if (key != null) {
            return key;
        }
        Entry written = Objects.requireNonNull(entry);
        return Key.of(written, written.keyHash());
    }

    /** The entry that the write made; null for a remove. */
    public @Nullable Entry entry() {
        return entry;
    }

    /** The dots that died; at least one if there is no entry. */
    public List<Dot> kills() {
        return kills != null ? kills : replaced == null ? List.of() : List.of(replaced.dot());
    }

    /** Why they died. */
    public RemovalCause cause() {
        return cause;
    }

    /** The entry whose place a put has taken; null if there was none. */
    public @Nullable Entry replaced() {
        return replaced;
    }

    /** Other copies of a value that merges, which a put has replaced besides. */
    public List<Entry> copies() {
        return copies;
    }
}
