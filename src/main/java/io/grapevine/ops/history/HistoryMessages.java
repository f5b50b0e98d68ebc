package io.grapevine.ops.history;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What nodes send each other to find the history of a key.
 *
 * <h2>The bytes</h2>
 *
 * <p>A question for the history is {@code 01}, a clock (8 bytes; records have to be before it), the most records (4 bytes), and the text of the key.
 * The answer is 1 byte that is not 0 if there are older records, and for each record, the newest first, its number and its clock (8 bytes each), its
 * length (4 bytes), and its JSON.
 */
final class HistoryMessages {

    /** An answer has at most so many bytes, and leaves out older records. */
    private static final int MAX_BYTES = 250_000;
    private static final int MAX_LIMIT = 10_000;
    private static final byte HISTORY = 1;
    private static final int RECORD_HEAD_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private HistoryMessages() {}

    /**
     * A question for the history of a key, with the arguments of {@link WriteLog#history}.
     */
    record Question(String key, long beforeClock, int limit) {

        ByteBuffer encode() {
            byte[] text = key.getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES + text.length).put(HISTORY).putLong(beforeClock).putInt(limit).put(text).flip();
        }

        static Question decode(ByteBuffer bytes) throws IOException {
            if (bytes.remaining() <= 1 + Long.BYTES + Integer.BYTES || bytes.get() != HISTORY) {
                throw new IOException("it is no question that this release knows");
            }
            long beforeClock = bytes.getLong();
            int limit = bytes.getInt();
            if (limit < 1 || limit > MAX_LIMIT) {
                throw new IOException("a question asks for " + limit + " records");
            }
            return new Question(StandardCharsets.UTF_8.decode(bytes).toString(), beforeClock, limit);
        }
    }

    /**
     * What one node knows.
     *
     * @param records the newest first
     * @param more whether there are older ones
     */
    record Answer(List<HistoryRecord> records, boolean more) {

        /**
         * Puts the gaps of the log between the records.
         *
         * @param limit how many records were asked for
         */
        static Answer of(List<HistoryRecord> found, List<HistoryRecord> gaps, int limit) {
            boolean more = found.size() >= limit;
            List<HistoryRecord> all = new ArrayList<>(found);
            gaps.stream().filter(gap -> !more || gap.clock() > found.get(found.size() - 1).clock()).forEach(all::add);
            all.sort(Comparator.comparingLong(HistoryRecord::clock).thenComparingLong(HistoryRecord::index).reversed());
            return new Answer(all, more);
        }

        ByteBuffer encode() {
            List<byte[]> texts = new ArrayList<>();
            int length = 1;
            for (HistoryRecord one : records) {
                byte[] text = one.json().getBytes(StandardCharsets.UTF_8);
                if (length + RECORD_HEAD_BYTES + text.length > MAX_BYTES) {
                    break;
                }
                length += RECORD_HEAD_BYTES + text.length;
                texts.add(text);
            }
            ByteBuffer bytes = ByteBuffer.allocate(length).put((byte) (more || texts.size() < records.size() ? 1 : 0));
            for (int i = 0; i < texts.size(); i++) {
                bytes.putLong(records.get(i).index()).putLong(records.get(i).clock()).putInt(texts.get(i).length).put(texts.get(i));
            }
            return bytes.flip();
        }

        static Answer decode(ByteBuffer bytes) throws IOException {
            List<HistoryRecord> records = new ArrayList<>();
            try {
                boolean more = bytes.get() != 0;
                while (bytes.hasRemaining()) {
                    long index = bytes.getLong();
                    long clock = bytes.getLong();
                    int length = bytes.getInt();
                    if (length < 2 || length > bytes.remaining()) {
                        throw new IOException("a record has " + length + " bytes");
                    }
                    byte[] text = new byte[length];
                    bytes.get(text);
                    records.add(new HistoryRecord(index, clock, new String(text, StandardCharsets.UTF_8)));
                }
                return new Answer(records, more);
            } catch (BufferUnderflowException e) {
                throw new IOException("an answer ends too early", e);
            }
        }
    }
}
