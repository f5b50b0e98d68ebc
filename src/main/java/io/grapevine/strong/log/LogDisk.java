package io.grapevine.strong.log;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;

/** The directory in which a node keeps its Raft log. The methods block, so they are called on the two threads of this interface, or before the node has started. */
public interface LogDisk {

    /** A new file. */
    interface Appender {

        void append(ByteBuffer bytes) throws IOException;

        /** Returns when all that was appended would survive a power cut. After a failure, nothing can be assumed of those bytes, whatever a later call returns. */
        void sync() throws IOException;

        void close();
    }

    /**
     * How much of the disk the log can have, including its present files.
     *
     * @param roomBytes at once
     * @param capacityBytes when the snapshots have given way
     */
    record Space(long roomBytes, long capacityBytes) {

        /** For a file system that has no size, and therefore need not be measured again. */
        public static final Space UNLIMITED = new Space(1L << 60, 1L << 60);
    }

    /** Whether the log will delete or replace a file of its directory. */
    static boolean isReusable(String name) {
        return name.endsWith(LogFiles.LOG) || name.endsWith(LogFiles.STATE) || name.equals(LogFiles.UNFINISHED);
    }

    /** Writes the log. */
    Executor logThread();

    /** Writes checkpoints, and reads and deletes old segments, so that the log does not wait for that. */
    Executor checkpointThread();

    /** The directory, in words for people. */
    String location();

    /** The names of the files; empty if the directory does not exist. */
    List<String> list() throws IOException;

    Space space() throws IOException;

    InputStream read(String name) throws IOException;

    /** Creates an empty file in the place of any that has this name, and the directory if it is missing. */
    Appender create(String name) throws IOException;

    /** Syncs a file of an earlier run. */
    void sync(String name) throws IOException;

    /**
     * Cuts a file of an earlier run to a length, writes its bytes from an offset on again, and syncs it. A sync alone would not do: if one has failed, Linux still
     * shows the bytes, but never writes them.
     */
    void rewriteEnd(String name, long offset, long length) throws IOException;

    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    /** Returns when the names of all files would survive a power cut. */
    void syncNames() throws IOException;
}
