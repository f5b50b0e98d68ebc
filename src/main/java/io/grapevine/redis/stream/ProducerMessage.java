package io.grapevine.redis.stream;

import io.grapevine.base.ContentHash;
import io.grapevine.types.StreamId;
import io.grapevine.types.StreamValue;
import io.grapevine.types.Write;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An entry that a producer may send twice ({@code XADD … IDMP}). The stream remembers in a note which ID it has got, as long as Redis does by default. Immutable; only
 * the leader of strong keys adds such entries.
 */
public final class ProducerMessage {

    /** The first byte of these notes. {@link StreamGroup} has 1 to 3. */
    private static final byte[] KIND = {4};
    private static final long KEPT_MILLIS = 100_000;
    private static final int MAX_PER_PRODUCER = 100;

    private static final class Note {
        final byte[] name;
        final StreamId id;
        final long addedMillis;

        Note(byte[] name, byte[] text) {
            ByteBuffer fields = ByteBuffer.wrap(text);
            this.name = name;
            this.id = new StreamId(fields.getLong(), fields.getLong());
            this.addedMillis = fields.getLong();
        }

        boolean isOver(long nowMillis) {
            return nowMillis - addedMillis > KEPT_MILLIS;
        }
    }

    /** How the names of all notes of this producer begin. */
    private final byte[] producer;
    private final byte[] name;

    /** @param message what tells this message from the others of its producer */
    public ProducerMessage(byte[] producerId, byte[] message) {
        this.producer = ByteBuffer.allocate(1 + Integer.BYTES + producerId.length).put(KIND).putInt(producerId.length).put(producerId).array();
        this.name = ByteBuffer.allocate(producer.length + message.length).put(producer).put(message).array();
    }

    /** A message that its fields and values tell from the others, in whichever order they come. */
    public static ProducerMessage ofContent(byte[] producerId, List<byte[]> content) {
        List<byte[]> pairs = new ArrayList<>();
        for (int i = 0; i < content.size(); i += 2) {
            byte[] field = content.get(i);
            byte[] value = content.get(i + 1);
            pairs.add(ByteBuffer.allocate(2 * Integer.BYTES + field.length + value.length).putInt(field.length).put(field).putInt(value.length).put(value).array());
        }
        pairs.sort(Arrays::compare);
        ByteBuffer all = ByteBuffer.allocate(pairs.stream().mapToInt(pair -> pair.length).sum());
        pairs.forEach(all::put);
        return new ProducerMessage(producerId, ByteBuffer.allocate(Long.BYTES).putLong(ContentHash.of(all.array())).array());
    }

    /** The ID that it has got before; null if it is new. */
    public @Nullable StreamId earlierId(StreamValue stream, long nowMillis) {
        byte[] text = stream.note(name);
        Note note = text == null ? null : new Note(name, text);
        return note == null || note.isOver(nowMillis) ? null : note.id;
    }

    /** Remembers its ID, and forgets what is too old. */
    public StreamValue remember(StreamValue stream, Write write, StreamId id, long nowMillis) {
        List<Note> own = new ArrayList<>();
        stream.visitNotes(producer, (other, text) -> own.add(new Note(other, text)));
        own.sort(Comparator.comparing((Note note) -> note.id).reversed());
        List<byte[]> outdated = new ArrayList<>();
        for (int i = 0; i < own.size(); i++) {
            if (i >= MAX_PER_PRODUCER - 1 || own.get(i).isOver(nowMillis)) {
                outdated.add(own.get(i).name);
            }
        }
        // Producers that have gone leave their notes behind. Each new note looks at two others, so they do not pile up.
        for (int i = 0, count = stream.noteCount(KIND); i < Math.min(2, count); i++) {
            byte[] other = stream.noteName(KIND, (int) ((2 * stream.added() + i) % count));
            if (new Note(other, Objects.requireNonNull(stream.note(other))).isOver(nowMillis)) {
                outdated.add(other);
            }
        }
        byte[] text = ByteBuffer.allocate(3 * Long.BYTES).putLong(id.millis()).putLong(id.sequence()).putLong(nowMillis).array();
        return stream.withoutNotes(write, outdated).withNotes(write, List.of(name), List.of(text));
    }
}
