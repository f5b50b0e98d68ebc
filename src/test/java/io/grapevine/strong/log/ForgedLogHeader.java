package io.grapevine.strong.log;

import java.nio.ByteBuffer;

/** Makes a file of the Raft log look like one of another release. */
public final class ForgedLogHeader {

    private ForgedLogHeader() {}

    public static void setFormat(ByteBuffer file, int format) {
        int magicAt = BatchWriter.HEADER_BYTES + (file.getInt(BatchWriter.HEADER_BYTES) == LogFiles.MAGIC ? 0 : 1);
        file.put(magicAt + Integer.BYTES, (byte) format);
        int start = file.arrayOffset();
        file.putInt(0, BatchWriter.checksum(file.array(), start, 0));
    }
}
