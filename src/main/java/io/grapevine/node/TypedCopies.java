package io.grapevine.node;

import io.grapevine.base.BytePatch;
import io.grapevine.base.LargeValue;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.UnreadableValueException;
import io.grapevine.crdt.CopyReader;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.Version;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.InvalidValueException;
import io.grapevine.types.StablePatch;
import io.grapevine.types.TypedValue;
import io.grapevine.types.VersionVector;
import io.grapevine.types.Write;
import io.grapevine.types.WriterVisitor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connects the map with the values that merge. The map keeps the copies that different nodes have written at the same time ({@link OrMap#siblings});
 * clients see them merged, and the next write replaces them all.
 */
public final class TypedCopies {

    /** How long an emptied value is kept at most, to tell other nodes which elements were removed. After that, {@link EndedValues} remembers it. */
    public static final long EMPTIED_NANOS = 60_000_000_000L;

    private static final TypedValue.Type[] TYPES = TypedValue.Type.values();

    private TypedCopies() {}

    /** The type of a copy; {@link TypedValue.Type#UNKNOWN} if a later release has added it. */
    public static TypedValue.Type typeOf(EntryBlock copy) {
        return typeOf(copy.typeLetter());
    }

    static TypedValue.Type typeOf(int letter) {
        for (TypedValue.Type type : TYPES) {
            if (letter(type) == letter) {
                return type;
            }
        }
        return TypedValue.Type.UNKNOWN;
    }

    /** Whether a copy has this type. */
    public static boolean isOfType(Entry copy, TypedValue.Type type) {
        return letter(type) == copy.typeLetter();
    }

    /** Whether it is a hash whose fields have deadlines. */
    public static boolean hasDeadlines(Entry copy) {
        return copy.largeValue() instanceof TypedValue large ? large.hasDeadlines() : TypedValue.hasDeadlines(copy.head(), copy.valueOffset());
    }

    /**
     * What clients see.
     *
     * @throws UnreadableValueException if this release cannot read one of the copies
     */
    public static TypedValue merge(List<? extends EntryBlock> copies) {
        TypedValue merged = decode(copies.get(0));
        for (int i = 1; i < copies.size(); i++) {
            merged = merged.join(decode(copies.get(i)));
        }
        return merged;
    }

    /** Reads copies for the map. */
    public static final CopyReader READER = new CopyReader() {
        @Override
        public @Nullable VersionVector contextOf(EntryBlock copy) {
            try {
                return copy.largeValue() instanceof TypedValue large ? VersionVector.of(large, copy.isEmptied())
                        : VersionVector.read(copy.block(), copy.valueOffset(), copy.isEmptied());
            } catch (InvalidValueException e) {
                return null;
            }
        }

        @Override
        public long putTimestamp(EntryBlock copy) {
            return typeOf(copy) == TypedValue.Type.DOCUMENT
                            && mergeIfReadable(List.of(copy)) instanceof DocumentValue document
                    ? document.putTimestamp()
                    : 0;
        }

        @Override
        public @Nullable LargeValue largeValue(EntryBlock copy) {
            try {
                return TypedValue.decodeLarge(typeOf(copy), copy.block(), copy.valueOffset(), copy.blockLength());
            } catch (InvalidValueException e) {
                return null;
            }
        }

        @Override
        public boolean hasManyWriters(EntryBlock copy) {
            return copy.kind() == EntryKind.TYPED && StablePatch.suits(copy.head(), copy.valueOffset());
        }

        @Override
        public @Nullable BytePatch stablePatch(EntryBlock earlier, EntryBlock later, int maxBytes) {
            return earlier.valueOffset() != later.valueOffset() ? null
                    : StablePatch.between(earlier.block(), later.block(), later.valueOffset(), maxBytes);
        }

        @Override
        public byte @Nullable [] applyStable(BytePatch patch, EntryBlock earlier) {
            return StablePatch.apply(patch, earlier.block(), earlier.valueOffset());
        }
    };

    /** Visits the writers of a version; none if it is plain, or if this release cannot read it. */
    static void visitWriters(Version version, WriterVisitor visitor) {
        if (version.context(READER) instanceof VersionVector vector) {
            vector.visit(visitor);
        }
    }

    /** The timestamp up to which a version contains the writes of a {@linkplain WriterVisitor writer}; 0 for none. */
    static long lastWrite(Version version, long ofSince, long ofRun) {
        return version.context(READER) instanceof VersionVector vector ? vector.lastWrite(ofSince, ofRun) : 0;
    }

    /** As {@link #merge}; null if there is no copy, or if this release cannot read one. */
    public static @Nullable TypedValue mergeIfReadable(List<? extends EntryBlock> copies) {
        try {
            return copies.isEmpty() ? null : merge(copies);
        } catch (UnreadableValueException e) {
            return null;
        }
    }

    /** The TTL of a write that replaces these copies and keeps their TTL: the longest of those with elements. */
    public static long leftNanos(List<Entry> copies, long nowNanos) {
        boolean hasElements = !copies.stream().allMatch(Entry::isEmptied);
        return copies.stream().filter(copy -> copy.isEmptied() != hasElements)
                .mapToLong(copy -> copy.leftNanos(nowNanos)).max().orElseThrow();
    }

    /** Whether one of the copies contains all that this run has written to the value. */
    public static boolean isComplete(List<Entry> copies) {
        for (Entry copy : copies) {
            if (copy.isComplete()) {
                return true;
            }
        }
        return false;
    }

    /** Begins a write to the value that these copies have. Without a copy, it is a write to a merged key. */
    public static Write beginWrite(OrMap map, Now now, List<Entry> copies, TypedValue merged) {
        return beginWrite(map, now, copies.isEmpty() ? map.self() : map.typed().writerOf(copies.get(0).head()), copies, merged);
    }

    static Write beginWrite(OrMap map, Now now, Origin writer, List<Entry> copies, TypedValue merged) {
        map.hlc().observe(merged.timestamp());
        return new Write(writer, map.hlc().tick(now), isComplete(copies));
    }

    /** Begins a write to a value of which there is only this copy, which is {@linkplain Entry#isComplete complete}. */
    public static Write beginWrite(OrMap map, Now now, Entry copy) {
        return new Write(map.typed().writerOf(copy.head()), tick(map, now, copy), true);
    }

    /** The timestamp for a write to a value of which there is only this copy. */
    public static long tick(OrMap map, Now now, Entry copy) {
        map.hlc().observe(copy.timestamp());
        return map.hlc().tick(now);
    }

    /** What the map knows a type by. */
    public static char letter(TypedValue.Type type) {
        return switch (type) {
            case COUNTER -> 'c';
            case HASH -> 'h';
            case SET -> 's';
            case SORTED_SET -> 'z';
            case LIST -> 'l';
            case STREAM -> 't';
            case HYPERLOGLOG -> 'p';
            case DOCUMENT -> 'j';
            case BLOOM -> 'b';
            case UNKNOWN -> '?';
        };
    }

    public static long latestTimestamp(List<? extends Version> versions) {
        return versions.stream().mapToLong(Version::timestamp).max().orElse(0);
    }

    /** The type letter of a value: upper case if it has no elements. */
    public static char letter(TypedValue value) {
        char letter = letter(value.type());
        return value.isEmpty() ? Character.toUpperCase(letter) : letter;
    }

    /** Reads a value that this node has just encoded. */
    static TypedValue decode(int letter, byte[] bytes, int offset) {
        try {
            return TypedValue.decode(typeOf(letter), bytes, offset);
        } catch (InvalidValueException e) {
            throw new IllegalStateException("a value that this node has encoded cannot be decoded", e);
        }
    }

    private static TypedValue decode(EntryBlock copy) {
        if (copy.largeValue() instanceof TypedValue large) {
            return large;
        }
        if (typeOf(copy) == TypedValue.Type.UNKNOWN) {
            throw unreadable(copy, null);
        }
        try {
            return TypedValue.decode(typeOf(copy), copy.block(), copy.valueOffset());
        } catch (InvalidValueException e) {
            throw unreadable(copy, e);
        }
    }

    private static UnreadableValueException unreadable(EntryBlock copy, @Nullable InvalidValueException cause) {
        String why = typeOf(copy) == TypedValue.Type.UNKNOWN
                ? "has the type \"" + (char) copy.typeLetter() + "\", which a later release has added: ask a node of that release, or update this one"
                : "is damaged, or a later release has written it";
        String version = copy instanceof Entry entry ? entry.etag() : copy.toString();
        UnreadableValueException unreadable =
                new UnreadableValueException("the value with the version " + version + " " + why);
        unreadable.initCause(cause);
        return unreadable;
    }
}
