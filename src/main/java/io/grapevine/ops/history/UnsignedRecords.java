package io.grapevine.ops.history;

import io.grapevine.crdt.Entry;
import java.io.IOException;
import java.util.Arrays;

/**
 * Makes records of writes, and keeps them until they are signed: if writing fails, all of them are written again. So the entries that they are about need not stay in
 * memory.
 *
 * <p>Not thread-safe.
 */
final class UnsignedRecords {

    /** So many are signed at once, or so many bytes. */
    private static final int MAX_COUNT = LogFiles.PER_FILE;
    /** Past either limit, further writes are missing in the log, or refused. */
    private static final int MAX_BYTES = (16 << 20) - LogWriter.MAX_RECORD_BYTES;
    private static final int FIRST_ROOM = 1_024;
    private static final int READ_AHEAD = 16;
    /** The processor itself reads ahead where a value is longer. */
    private static final int READ_AHEAD_BYTES = 512;
    private static final int CACHE_LINE_BYTES = 64;

    /** What was taken, and how much of it is a record already. */
    private QueuedWrites taken = new QueuedWrites();
    private int encoded;
    /** Has the records, one behind the other. */
    private final RecordEncoder encoder = new RecordEncoder();
    /** Where each record ends. */
    private int[] ends = new int[FIRST_ROOM];
    private long[] keyHashes = new long[FIRST_ROOM];
    private int count;
    /** How many records are in the files. */
    private int written;
    private long missing;
    /** Stops the JIT from removing reads that only bring memory into the processor's cache. */
    @SuppressWarnings("unused")
    private int loaded;

    /** Takes the next writes. Only to be called when {@link #writeTo} has returned true. */
    void takeFrom(WriteQueue queue) {
        taken = queue.take(taken);
        encoded = 0;
    }

    /** Adds the record of one write, behind all others. */
    void add(LoggedWrite write) {
        if (count == ends.length) {
            // The one whose length is checked comes last: if there is no memory for both, the next attempt tries again.
            keyHashes = Arrays.copyOf(keyHashes, 2 * count);
            ends = Arrays.copyOf(ends, 2 * count);
        }
        ends[count] = encoder.encode(write, from(count));
        keyHashes[count] = encoder.keyHash();
        count++;
        missing += write.kind == LoggedWrite.Kind.GAP ? write.number : 0;
    }

    private int from(int number) {
        return number == 0 ? 0 : ends[number - 1];
    }

    /** Appends all that the files of the log do not have. Returns false if the log has to be signed before this can go on. */
    boolean writeTo(LogWriter log) throws IOException, DamagedLogException {
        append(log);
        while (encoded < taken.size()) {
            if (count >= MAX_COUNT || from(count) >= MAX_BYTES) {
                return false;
            }
            if (encoded % READ_AHEAD == 0) {
                readAhead();
            }
            add(taken.get(encoded));
            encoded++;
            append(log);
        }
        taken.clear();
        encoded = 0;
        return true;
    }

    private void append(LogWriter log) throws IOException, DamagedLogException {
        while (written < count) {
            int from = from(written);
            log.append(encoder.bytes(), from, ends[written] - from, keyHashes[written]);
            written++;
        }
    }

    /** Loads the next entries into the processor's cache. Another core has just written them, so they are slow to read, but many reads can be on their way at once. */
    private void readAhead() {
        int end = Math.min(taken.size(), encoded + READ_AHEAD);
        for (int i = encoded; i < end; i++) {
            Entry entry = taken.entry(i);
            if (entry != null) {
                byte[] block = entry.head();
                for (int at = Math.min(block.length, READ_AHEAD_BYTES) - 1; at >= 0; at -= CACHE_LINE_BYTES) {
                    loaded += block[at];
                }
            }
        }
    }

    /** Notes that the files have none of the records any more. */
    void rewind() {
        written = 0;
    }

    boolean isEmpty() {
        return count == 0;
    }

    int count() {
        return count;
    }

    /** How many writes are missing between the records. */
    long missing() {
        return missing;
    }

    /** Forgets the records, because they are signed. */
    void clear() {
        encoder.release(from(count));
        count = 0;
        written = 0;
        missing = 0;
    }
}
