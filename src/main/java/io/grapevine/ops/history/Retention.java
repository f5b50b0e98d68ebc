package io.grapevine.ops.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Deletes old records. The hashes of all levels but the lowest stay, so that the rest can still be proven. */
final class Retention {

    private Retention() {}

    /**
     * Finds out which records are too old. Only complete files are deleted.
     *
     * @return the number of the first record that stays; 0 if all do
     */
    static long firstToKeep(LogFiles files, long size, long beforeMillis) throws IOException {
        long first = 0;
        for (long number : LogFiles.numbers(files.records()).headSet(size / LogFiles.PER_FILE)) {
            Path file = LogFiles.numbered(files.records(), number);
            if (Files.getLastModifiedTime(file).toMillis() >= beforeMillis) {
                break;
            }
            first = (number + 1) * LogFiles.PER_FILE;
        }
        return first;
    }

    /** Deletes the files before this record. The log has to say so before. */
    static void delete(LogFiles files, long firstToKeep) throws IOException {
        delete(firstToKeep, files.records(), files.indexes(), files.hashes(0));
    }

    /** Deletes only what proves nothing, so that there is room on a full disk to say that the rest is about to be deleted. */
    static void makeRoom(LogFiles files, long firstToKeep) throws IOException {
        delete(firstToKeep, files.indexes());
    }

    private static void delete(long firstToKeep, Path... directories) throws IOException {
        for (Path directory : directories) {
            for (long number : LogFiles.numbers(directory).headSet(firstToKeep / LogFiles.PER_FILE)) {
                Files.deleteIfExists(LogFiles.numbered(directory, number));
            }
        }
    }
}
