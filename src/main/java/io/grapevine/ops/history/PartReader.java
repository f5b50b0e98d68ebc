package io.grapevine.ops.history;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Reads one file of records and its index, while another thread may append to them. It opens what it needs. Not thread-safe; blocks. */
final class PartReader implements Closeable {

    private final LogFiles files;
    private final LogState state;
    private final long number;
    private final boolean isComplete;
    private @Nullable FileChannel records;
    private @Nullable FileChannel index;

    /** @param number that of the file */
    PartReader(LogFiles files, LogState state, long number) {
        this.files = files;
        this.state = state;
        this.number = number;
        this.isComplete = number < state.size() / LogFiles.PER_FILE;
    }

    /**
     * Names the records that may belong to a key, the newest first.
     *
     * @param each gets the number of a record in the file, and returns whether to go on
     */
    boolean find(long keyHash, LongPredicate each) throws IOException {
        return isComplete ? RecordIndex.find(index(), keyHash, each) : state.index().find(keyHash, (int) (state.size() % LogFiles.PER_FILE), each);
    }

    /** Whether the file begins and ends with records of this clock or a later one. Then it has no earlier one. */
    boolean isSince(long clock) throws IOException {
        return isComplete && clock(0) >= clock && clock(LogFiles.PER_FILE - 1) >= clock;
    }

    /** The hybrid clock of a record; 0 for one that is about the log itself. */
    private long clock(int record) throws IOException {
        byte[] json = json(record);
        return Long.parseLong(RecordReader.fields(json, 0, json.length).getOrDefault("clock", "0"));
    }

    byte[] json(int record) throws IOException {
        int offset = offset(record);
        byte[] length = LogFiles.read(records(), offset, 2);
        return LogFiles.read(records(), offset + 2L, length.length < 2 ? 0 : (length[0] & 0xff) << 8 | length[1] & 0xff);
    }

    /** Some records as they are in the file. */
    byte[] bundle(int first, int count) throws IOException {
        int from = offset(first);
        return LogFiles.read(records(), from, offset(first + count) - from);
    }

    /** Where a record begins in the file, or where the last one ends. */
    private int offset(int record) throws IOException {
        if (isComplete) {
            return record == LogFiles.PER_FILE ? Integer.MAX_VALUE : RecordIndex.offset(index(), record);
        }
        return record == state.size() % LogFiles.PER_FILE ? state.lastBytes() : state.index().offset(record);
    }

    private FileChannel records() throws IOException {
        FileChannel open = records;
        if (open == null) {
            open = open(files.records());
            records = open;
        }
        return open;
    }

    private FileChannel index() throws IOException {
        FileChannel open = index;
        if (open == null) {
            open = open(files.indexes());
            index = open;
        }
        return open;
    }

    private FileChannel open(Path directory) throws IOException {
        return FileChannel.open(LogFiles.numbered(directory, number), StandardOpenOption.READ);
    }

    @Override
    public void close() throws IOException {
        if (records != null) {
            records.close();
        }
        if (index != null) {
            index.close();
        }
    }
}
