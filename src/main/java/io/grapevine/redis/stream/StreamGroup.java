package io.grapevine.redis.stream;

import io.grapevine.redis.resp.ByteName;
import io.grapevine.types.SetValue;
import io.grapevine.types.StreamId;
import io.grapevine.types.StreamValue;
import io.grapevine.types.Write;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group of a stream: how far it has read, its consumers, and the entries that they have not acknowledged. All of that are notes of the stream, so it lives
 * and moves with its key. Immutable; only the leader of strong keys changes it.
 */
public final class StreamGroup {

    /** It is not known how many entries were read. */
    public static final long UNKNOWN = -1;

    private static final byte HEADER = 1;
    private static final byte CONSUMER = 2;
    private static final byte PENDING = 3;
    /** How many entries that are not acknowledged are read together. */
    private static final int AT_ONCE = 128;

    private static final BinaryOperator<byte[]> BY_CONSUMER = StreamGroup::indexKeyOfNote;
    /** Above the bytes of each ID. */
    private static final byte[] AFTER_IDS = {-1};

    private final byte[] name;
    private final StreamId last;
    private final long read;

    /** An entry that a consumer has got and not acknowledged. */
    public record Pending(StreamId id, ByteName consumer, long deliveredMillis, int deliveries) {

        /** The entry after a consumer has got it once more. */
        public Pending again(ByteName by, long nowMillis) {
            return new Pending(id, by, nowMillis, deliveries + 1);
        }

        private byte[] text() {
            return ByteBuffer.allocate(Long.BYTES + Integer.BYTES + consumer.bytes().length).putLong(deliveredMillis).putInt(deliveries).put(consumer.bytes()).array();
        }
    }

    /**
     * @param seenMillis when it last asked for entries.
     * @param activeMillis when it last got some; -1 if never
     */
    public record Consumer(ByteName name, long seenMillis, long activeMillis) {}

    public StreamGroup(byte[] name, StreamId last, long read) {
        this.name = name;
        this.last = last;
        this.read = read;
    }

    public byte[] name() {
        return name;
    }

    /** The last entry that a consumer has got. */
    public StreamId last() {
        return last;
    }

    /** How many entries of the stream were read, those that are gone included; {@link #UNKNOWN} if nobody knows. */
    public long read() {
        return read;
    }

    // ---- names of notes

    private static byte[] key(byte kind, byte[] group, byte[] rest) {
        return ByteBuffer.allocate(3 + group.length + rest.length).put(kind).putShort((short) group.length).put(group).put(rest).array();
    }

    private static byte[] rest(byte[] key, int groupLength) {
        return Arrays.copyOfRange(key, 3 + groupLength, key.length);
    }

    private byte[] key(byte kind, byte[] rest) {
        return key(kind, name, rest);
    }

    private byte[] all(byte kind) {
        return key(kind, new byte[0]);
    }

    /** Orders pending entries by group, consumer and ID. */
    private static byte[] indexKeyOfNote(byte[] key, byte[] text) {
        byte[] group = Arrays.copyOfRange(key, 3, 3 + Short.toUnsignedInt(ByteBuffer.wrap(key).getShort(1)));
        return indexKey(group, Arrays.copyOfRange(text, Long.BYTES + Integer.BYTES, text.length), rest(key, group.length));
    }

    private static byte[] indexKey(byte[] group, byte[] consumer, byte[] id) {
        return key(PENDING, group, ByteBuffer.allocate(Integer.BYTES + consumer.length + id.length).putInt(consumer.length).put(consumer).put(id).array());
    }

    // ---- reads

    public static @Nullable StreamGroup find(StreamValue stream, byte[] name) {
        byte[] text = stream.note(key(HEADER, name, new byte[0]));
        return text == null ? null : of(name, text);
    }

    private static StreamGroup of(byte[] name, byte[] text) {
        ByteBuffer header = ByteBuffer.wrap(text);
        return new StreamGroup(name, new StreamId(header.getLong(), header.getLong()), header.getLong());
    }

    public static List<StreamGroup> all(StreamValue stream) {
        List<StreamGroup> groups = new ArrayList<>();
        stream.visitNotes(new byte[] {HEADER}, (key, text) -> groups.add(of(Arrays.copyOfRange(key, 3, key.length), text)));
        return groups;
    }

    public static int count(StreamValue stream) {
        return stream.noteCount(new byte[] {HEADER});
    }

    public Map<ByteName, Consumer> consumers(StreamValue stream) {
        Map<ByteName, Consumer> consumers = new LinkedHashMap<>();
        stream.visitNotes(all(CONSUMER), (key, text) -> {
            ByteName consumer = new ByteName(rest(key, name.length));
            ByteBuffer times = ByteBuffer.wrap(text);
            consumers.put(consumer, new Consumer(consumer, times.getLong(), times.getLong()));
        });
        return consumers;
    }

    public int consumerCount(StreamValue stream) {
        return stream.noteCount(all(CONSUMER));
    }

    public @Nullable Consumer consumer(StreamValue stream, ByteName wanted) {
        byte[] text = stream.note(key(CONSUMER, wanted.bytes()));
        return text == null ? null : new Consumer(wanted, ByteBuffer.wrap(text).getLong(), ByteBuffer.wrap(text).getLong(Long.BYTES));
    }

    /**
     * A consumer that asks now.
     *
     * @param isActive whether it gets anything
     */
    public Consumer seen(StreamValue stream, ByteName asking, long nowMillis, boolean isActive) {
        Consumer known = consumer(stream, asking);
        return new Consumer(asking, nowMillis, isActive ? nowMillis : known == null ? -1 : known.activeMillis);
    }

    /** Passes what is not acknowledged to a visitor, from an ID on and in the order of the IDs, until the visitor returns false. */
    public void visitPending(StreamValue stream, StreamId from, Predicate<Pending> visitor) {
        List<Pending> some = new ArrayList<>();
        for (StreamId next = from; next != null;) {
            some.clear();
            stream.visitNotes(all(PENDING), key(PENDING, next.bytes()), AT_ONCE, (key, text) ->
                    some.add(pending(Objects.requireNonNull(StreamId.of(rest(key, name.length))), text)));
            for (Pending one : some) {
                if (!visitor.test(one)) {
                    return;
                }
            }
            next = some.size() < AT_ONCE ? null : some.get(AT_ONCE - 1).id.successor();
        }
    }

    /** Returns the first ones that are not acknowledged, from an ID on, and that a test accepts. */
    public List<Pending> pending(StreamValue stream, StreamId from, long most, Predicate<Pending> test) {
        List<Pending> found = new ArrayList<>();
        if (most > 0) {
            visitPending(stream, from, one -> {
                if (test.test(one)) {
                    found.add(one);
                }
                return found.size() < most;
            });
        }
        return found;
    }

    /** How many entries each consumer has not acknowledged, in the order of their names. */
    public SortedMap<ByteName, Long> pendingCounts(StreamValue stream) {
        SortedMap<ByteName, Long> counts = new TreeMap<>(Comparator.comparing(ByteName::bytes, Arrays::compareUnsigned));
        SetValue index = stream.index(PENDING, BY_CONSUMER);
        int place = index.countUpTo(all(PENDING));
        for (int end = place + pendingCount(stream); place < end;) {
            ByteBuffer key = ByteBuffer.wrap(rest(index.nameAt(place), name.length));
            byte[] consumer = new byte[key.getInt()];
            key.get(consumer);
            int next = index.countUpTo(indexKey(name, consumer, AFTER_IDS));
            counts.put(new ByteName(consumer), (long) next - place);
            place = next;
        }
        return counts;
    }

    /** As {@link #visitPending}, for the entries of one consumer. Takes no time for those of others. */
    public void visitPendingOf(StreamValue stream, ByteName consumer, StreamId from, Predicate<Pending> visitor) {
        SetValue index = stream.index(PENDING, BY_CONSUMER);
        byte[] first = indexKey(name, consumer.bytes(), from.bytes());
        int idOffset = first.length - from.bytes().length;
        int end = index.countUpTo(indexKey(name, consumer.bytes(), AFTER_IDS));
        for (int place = index.countUpTo(first) - (index.contains(first) ? 1 : 0); place < end; place++) {
            byte[] key = index.nameAt(place);
            StreamId id = Objects.requireNonNull(StreamId.of(Arrays.copyOfRange(key, idOffset, key.length)));
            if (!visitor.test(Objects.requireNonNull(pending(stream, id)))) {
                return;
            }
        }
    }

    /** Returns the first ones that a consumer has not acknowledged, from an ID on. */
    public List<Pending> pendingOf(StreamValue stream, ByteName consumer, StreamId from, long maxCount) {
        List<Pending> found = new ArrayList<>();
        visitPendingOf(stream, consumer, from, one -> found.size() < maxCount && found.add(one));
        return found;
    }

    /** The first entry that is not acknowledged, if there is one. */
    public StreamId firstPending(StreamValue stream) {
        return pendingAt(stream, 0);
    }

    /** The last one. */
    public StreamId lastPending(StreamValue stream) {
        return pendingAt(stream, pendingCount(stream) - 1);
    }

    private StreamId pendingAt(StreamValue stream, int place) {
        return Objects.requireNonNull(StreamId.of(rest(stream.noteName(all(PENDING), place), name.length)));
    }

    public int pendingCount(StreamValue stream) {
        return stream.noteCount(all(PENDING));
    }

    public @Nullable Pending pending(StreamValue stream, StreamId id) {
        byte[] text = stream.note(key(PENDING, id.bytes()));
        return text == null ? null : pending(id, text);
    }

    private static Pending pending(StreamId id, byte[] text) {
        ByteBuffer fields = ByteBuffer.wrap(text);
        return new Pending(id, new ByteName(Arrays.copyOfRange(text, Long.BYTES + Integer.BYTES, text.length)), fields.getLong(), fields.getInt());
    }

    /** How many entries the group has not read; null if nobody knows. Negative if a client has set how many it has read, and that was too much. */
    public @Nullable Long lag(StreamValue stream) {
        if (stream.added() == 0) {
            return 0L;
        }
        long known = read != UNKNOWN && !hasGaps(stream, last) ? read : readUpTo(stream, last);
        return known == UNKNOWN ? null : Long.valueOf(stream.added() - known);
    }

    /** Whether entries from this one on were removed one by one, so that nobody can count them. */
    private static boolean hasGaps(StreamValue stream, StreamId from) {
        return stream.length() > 0 && !stream.lastRemoved().equals(StreamId.ZERO) && from.compareTo(stream.lastRemoved()) <= 0;
    }

    /** How many entries were ever added up to this one; {@link #UNKNOWN} if nobody knows. */
    public static long readUpTo(StreamValue stream, StreamId id) {
        int length = stream.length();
        long added = stream.added();
        int toLast = id.compareTo(stream.last());
        if (added == 0) {
            return 0;
        } else if (length == 0 && toLast <= 0 || toLast == 0) {
            return added;
        } else if (toLast > 0 || length == 0) {
            return UNKNOWN;
        }
        StreamId first = stream.idAt(0);
        boolean isWhole = stream.lastRemoved().equals(StreamId.ZERO) || stream.lastRemoved().compareTo(first) < 0;
        int toFirst = id.compareTo(first);
        return !isWhole || toFirst > 0 ? UNKNOWN : added - length + (toFirst == 0 ? 1 : 0);
    }

    // ---- changes

    /** Collects changes of the notes of a stream, and makes them together. */
    public static final class Changes {
        private final SortedMap<byte[], byte[]> written = new TreeMap<>(Arrays::compareUnsigned);
        private final List<byte[]> removed = new ArrayList<>();

        public Changes put(StreamGroup group) {
            return put(group.all(HEADER), ByteBuffer.allocate(3 * Long.BYTES).putLong(group.last.millis()).putLong(group.last.sequence()).putLong(group.read).array());
        }

        public Changes put(StreamGroup group, Consumer consumer) {
            return put(group.key(CONSUMER, consumer.name.bytes()),
                    ByteBuffer.allocate(2 * Long.BYTES).putLong(consumer.seenMillis).putLong(consumer.activeMillis).array());
        }

        public Changes put(StreamGroup group, Pending pending) {
            return put(group.key(PENDING, pending.id.bytes()), pending.text());
        }

        public boolean isEmpty() {
            return written.isEmpty() && removed.isEmpty();
        }

        private Changes put(byte[] name, byte[] text) {
            written.put(name, text);
            return this;
        }

        public Changes remove(StreamGroup group, StreamId id) {
            removed.add(group.key(PENDING, id.bytes()));
            return this;
        }

        public Changes remove(StreamGroup group, ByteName consumer) {
            removed.add(group.key(CONSUMER, consumer.bytes()));
            return this;
        }

        public Changes remove(StreamGroup group, StreamValue from) {
            removed.add(group.all(HEADER));
            group.consumers(from).keySet().forEach(consumer -> removed.add(group.key(CONSUMER, consumer.bytes())));
            group.visitPending(from, StreamId.ZERO, one -> {
                remove(group, one.id);
                return true;
            });
            return this;
        }

        public StreamValue apply(StreamValue stream, Write write) {
            return stream.withNotes(write, List.copyOf(written.keySet()), List.copyOf(written.values())).withoutNotes(write, removed);
        }
    }

    /** The group after its next entries were read, at least one. */
    public StreamGroup after(StreamValue stream, List<StreamId> ids) {
        StreamId end = ids.get(ids.size() - 1);
        StreamId at = last;
        long known = read;
        for (int i = 0; i < ids.size(); i++) {
            if (known != UNKNOWN && !hasGaps(stream, at)) {
                return new StreamGroup(name, end, known + ids.size() - i);
            }
            at = ids.get(i);
            known = readUpTo(stream, at);
        }
        return new StreamGroup(name, end, known);
    }
}
