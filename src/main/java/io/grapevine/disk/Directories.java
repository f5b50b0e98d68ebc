package io.grapevine.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Syncs directories, for the writers of snapshots, logs and blobs. */
public final class Directories {

    private Directories() {}

    /**
     * Makes the names of new and renamed files safe from a power cut.
     *
     * @throws IOException also where that is not possible: Windows cannot open a directory, and some file systems cannot sync one
     */
    public static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
