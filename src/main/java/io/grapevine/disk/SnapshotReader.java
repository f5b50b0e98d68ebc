package io.grapevine.disk;

import com.google.common.hash.Hashing;
import io.grapevine.protocol.MalformedDatagramException;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.protocol.SnapshotBlock.End;
import io.grapevine.protocol.SnapshotBlock.Head;
import io.grapevine.protocol.SnapshotBlock.Strong;
import io.grapevine.protocol.SnapshotCodec;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot file block by block, without trusting its content. It never allocates more than the longest valid
 * block or the length of the file. Not thread-safe; blocks.
 */
public final class SnapshotReader implements Closeable {

    private static final int BUFFER_BYTES = 64 << 10;
    /** The length and the checksum of a block, and the first byte of its body, which is its kind. */
    private static final int PEEK_BYTES = 2 * Integer.BYTES + 1;

    /** The most text that is ignored behind the last block. */
    private static final int MAX_TRAILING_BYTES = 4 << 10;

    /** Stands for the length of a stream. */
    private static final long UNKNOWN_BYTES = Long.MAX_VALUE;

    private final DataInputStream in;
    private final boolean isStream;
    private final CRC32C whole = new CRC32C();
    private long left;
    /** The value of {@link #whole} before the last block. */
    private int wholeBefore;

    private int trailingBytes;

    /** The first and the last block of a complete file, and the length of the text behind it. */
    record Outline(Head head, End end, int trailingBytes) {}

    public SnapshotReader(Path file) throws IOException, InvalidSnapshotException {
        this(file, BUFFER_BYTES);
    }

    /** Reads a stream to its end, and closes it. */
    SnapshotReader(InputStream stream) throws IOException, InvalidSnapshotException {
        this(UNKNOWN_BYTES, stream, BUFFER_BYTES);
    }

    private SnapshotReader(Path file, int bufferBytes) throws IOException, InvalidSnapshotException {
        this(Files.size(file), Files.newInputStream(file), bufferBytes);
    }

    private SnapshotReader(long bytes, InputStream stream, int bufferBytes) throws IOException, InvalidSnapshotException {
        left = bytes;
        isStream = bytes == UNKNOWN_BYTES;
        in = new DataInputStream(new BufferedInputStream(stream, bufferBytes));
        try {
            readPreamble();
        } catch (IOException | InvalidSnapshotException e) {
            in.close();
            throw e;
        }
    }

    private void readPreamble() throws IOException, InvalidSnapshotException {
        byte[] expected = SnapshotFileWriter.preamble();
        byte[] found = take(expected.length);
        int magic = expected.length - Short.BYTES;
        if (!Arrays.equals(found, 0, magic, expected, 0, magic)) {
            throw InvalidSnapshotException.damaged("it is not a snapshot");
        }
        if (!Arrays.equals(found, expected)) {
            int format = (found[magic] & 0xff) << 8 | found[magic + 1] & 0xff;
            String message = "it has format " + format + ", not " + SnapshotCodec.FORMAT;
            throw format > SnapshotCodec.FORMAT ? InvalidSnapshotException.foreign(message) : InvalidSnapshotException.damaged(message);
        }
    }

    /**
     * Reads the whole file, and checks that it is complete, undamaged and of this cluster.
     *
     * @param cluster null if any will do
     * @return null if it was given up
     */
    static @Nullable Outline verify(Path file, @Nullable String cluster, BooleanSupplier givenUp)
            throws IOException, InvalidSnapshotException {
        return verify(new SnapshotReader(file), cluster, givenUp);
    }

    /** As {@link #verify(Path, String, BooleanSupplier)}. Closes the reader. */
    static @Nullable Outline verify(SnapshotReader input, @Nullable String cluster, BooleanSupplier givenUp) throws IOException, InvalidSnapshotException {
        try (input) {
            if (!(input.next() instanceof Head head)) {
                throw InvalidSnapshotException.damaged("its first block is missing");
            }
            if (cluster != null && !head.cluster().equals(cluster)) {
                throw InvalidSnapshotException.foreign("it belongs to the cluster " + head.cluster());
            }
            byte[] last = null;
            for (byte[] body = input.body(false); body != null; body = input.body(false)) {
                if (givenUp.getAsBoolean()) {
                    return null;
                }
                last = body.length == 0 ? null : body;
            }
            if (last == null || !(decode(last) instanceof End end)) {
                throw InvalidSnapshotException.damaged("it is truncated");
            }
            if (end.checksum() != input.wholeBefore) {
                throw InvalidSnapshotException.damaged("the checksum of the file is wrong");
            }
            return new Outline(head, end, input.trailingBytes);
        }
    }

    /**
     * Finds out who wrote a file. It decodes only the first block of each kind, and seeks past the others.
     *
     * @return null if the beginning of the file is damaged
     */
    static @Nullable FileIdentity identify(Path file) throws IOException {
        FileIdentity identity = null;
        BitSet seenKinds = new BitSet();
        try (SnapshotReader input = new SnapshotReader(file, PEEK_BYTES)) {
            for (byte[] body = input.bodyOfNewKind(seenKinds); body != null; body = input.bodyOfNewKind(seenKinds)) {
                SnapshotBlock block = SnapshotCodec.decode(body);
                if (block instanceof Head head) {
                    identity = new FileIdentity(file, head.cluster(), null, null);
                } else if (block instanceof Strong strong && strong.version() > Strong.VERSION) {
                    return FileIdentity.ofLaterRelease(file, "its strong keys have version " + strong.version());
                }
            }
            return identity;
        } catch (MalformedDatagramException e) {
            // The checksum of the block is right, so it was written that way.
            return FileIdentity.ofLaterRelease(file, String.valueOf(e.getMessage()));
        } catch (InvalidSnapshotException e) {
            return e.isDamaged() ? identity : FileIdentity.ofLaterRelease(file, String.valueOf(e.getMessage()));
        }
    }

    /** A checksum of the first block, which tells snapshots apart. Null if the beginning of the file is invalid. */
    static @Nullable Integer fingerprint(Path file) throws IOException {
        try (SnapshotReader input = new SnapshotReader(file, PEEK_BYTES)) {
            byte[] head = input.bodyOfNewKind(new BitSet());
            return head == null ? null : Hashing.crc32c().hashBytes(head).asInt();
        } catch (InvalidSnapshotException e) {
            return null;
        }
    }

    /** Returns false if the file is damaged before its strong keys. */
    static boolean hasStrongKeys(Path file) throws IOException {
        BitSet seenKinds = new BitSet();
        try (SnapshotReader input = new SnapshotReader(file, PEEK_BYTES)) {
            byte[] body;
            do {
                body = input.bodyOfNewKind(seenKinds);
            } while (body != null && !(decode(body) instanceof Strong));
            return body != null;
        } catch (InvalidSnapshotException e) {
            return false;
        }
    }

    private byte @Nullable [] bodyOfNewKind(BitSet seenKinds) throws IOException, InvalidSnapshotException {
        while (left >= PEEK_BYTES) {
            in.mark(PEEK_BYTES);
            long blockBytes = 2 * Integer.BYTES + Integer.toUnsignedLong(in.readInt());
            in.readInt();
            int kind = in.readUnsignedByte();
            in.reset();
            if (!seenKinds.get(kind) || blockBytes < PEEK_BYTES || blockBytes > left) {
                seenKinds.set(kind);
                return body();
            }
            in.skipNBytes(blockBytes);
            left -= blockBytes;
        }
        return null;
    }

    /** The next block, or null at the end of the file. */
    public @Nullable SnapshotBlock next() throws IOException, InvalidSnapshotException {
        byte[] body = body();
        return body == null ? null : decode(body);
    }

    /** Goes on to the next increment, after the last block of one. Returns false at the end of the file. */
    boolean nextPart() throws IOException, InvalidSnapshotException {
        if (left == 0) {
            return false;
        }
        whole.reset();
        readPreamble();
        return true;
    }

    /** The value that the last block has to name, if it is an {@link End}. */
    int checksumBeforeLastBlock() {
        return wholeBefore;
    }

    long remainingBytes() {
        return left;
    }

    private static SnapshotBlock decode(byte[] body) throws InvalidSnapshotException {
        try {
            return SnapshotCodec.decode(body);
        } catch (MalformedDatagramException e) {
            throw InvalidSnapshotException.damaged(String.valueOf(e.getMessage()));
        }
    }

    private byte @Nullable [] body() throws IOException, InvalidSnapshotException {
        return body(true);
    }

    /** @param keepsLong if false, a long block is only checked, in constant memory, and its body is returned empty */
    private byte @Nullable [] body(boolean keepsLong) throws IOException, InvalidSnapshotException {
        if (left == 0 || isStream && hasStreamEnded() || skipTrailingText()) {
            return null;
        }
        wholeBefore = (int) whole.getValue();
        int length = readInt();
        int checksum = readInt();
        if (length < 1 || length > SnapshotCodec.MAX_BLOCK_BYTES) {
            throw InvalidSnapshotException.damaged("a block cannot have " + Integer.toUnsignedString(length) + " bytes");
        }
        boolean isKept = keepsLong || length <= BUFFER_BYTES;
        byte[] body = take(isKept ? length : 0);
        if ((isKept ? SnapshotFileWriter.checksum(body) : checksumOfNext(length)) != checksum) {
            throw InvalidSnapshotException.damaged("the checksum of a block is wrong");
        }
        return body;
    }

    private int checksumOfNext(int length) throws IOException, InvalidSnapshotException {
        CRC32C checksum = new CRC32C();
        checksum.update(ByteBuffer.allocate(Integer.BYTES).putInt(length).flip());
        for (int rest = length; rest > 0; rest -= BUFFER_BYTES) {
            checksum.update(take(Math.min(rest, BUFFER_BYTES)));
        }
        return (int) checksum.getValue();
    }

    /**
     * Skips the rest if it is a few lines of text, such as a tool prints at its end. A block never looks
     * like that, because the first byte of its length is below that of a tab.
     */
    private boolean skipTrailingText() throws IOException {
        in.mark(MAX_TRAILING_BYTES + 1);
        int count = 0;
        int last = 0;
        int next = in.read();
        for (; next >= '\t' && count < MAX_TRAILING_BYTES; next = in.read()) {
            last = next;
            count++;
        }
        if (next >= 0 || last != '\n') {
            in.reset();
            return false;
        }
        trailingBytes = count;
        left = 0;
        return true;
    }

    private boolean hasStreamEnded() throws IOException {
        in.mark(1);
        boolean hasEnded = in.read() < 0;
        in.reset();
        return hasEnded;
    }

    private int readInt() throws IOException, InvalidSnapshotException {
        return ByteBuffer.wrap(take(Integer.BYTES)).getInt();
    }

    private byte[] take(int count) throws IOException, InvalidSnapshotException {
        if (count > left) {
            throw InvalidSnapshotException.damaged("it is truncated");
        }
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw InvalidSnapshotException.damaged(isStream ? "it is truncated" : "it became shorter while it was read");
        }
        left -= count;
        whole.update(bytes);
        return bytes;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
