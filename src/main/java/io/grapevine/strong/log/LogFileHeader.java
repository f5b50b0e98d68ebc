package io.grapevine.strong.log;

import io.grapevine.strong.wire.Input;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The header of a segment or checkpoint of the Raft log, for a check before the log is opened.
 *
 * @param cluster null if the format is that of a later release
 */
public record LogFileHeader(int format, @Nullable String cluster) {

    /** The files that a start would load: the newest checkpoint, and the segments from its number on. */
    public static List<String> currentFiles(List<String> names) {
        NavigableSet<Long> checkpoints = LogFiles.numbers(names, LogFiles.STATE);
        long first = checkpoints.isEmpty() ? 0 : checkpoints.last();
        return Stream.of(LogFiles.STATE, LogFiles.LOG)
                .flatMap(suffix -> LogFiles.numbers(names, suffix).tailSet(first).stream().map(number -> LogFiles.name(number, suffix)))
                .toList();
    }

    /**
     * Reads the header, and closes the stream.
     *
     * @throws IOException also if the header is damaged
     */
    public static LogFileHeader read(String name, InputStream content) throws IOException {
        try (BatchReader file = new BatchReader(content)) {
            ByteBuffer batch = file.next();
            if (batch == null) {
                throw new IOException(name + " is empty");
            }
            Input in = new Input(batch);
            if (name.endsWith(LogFiles.LOG)) {
                // In a segment, the header is an item, which begins with its kind.
                in.u8();
            }
            if (in.i32() != LogFiles.MAGIC) {
                throw new IOException(name + " is not a Raft log file");
            }
            int format = in.u8();
            return new LogFileHeader(format, format > LogFiles.FORMAT ? null : in.text());
        } catch (RuntimeException e) {
            throw new IOException(name + " has a malformed header", e);
        }
    }
}
