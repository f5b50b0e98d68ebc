package io.grapevine.protocol;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.Keyring;
import io.grapevine.base.Mac;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MalformedDatagramException.Reason;
import io.grapevine.protocol.MembershipMessage.Updates;
import io.grapevine.store.block.EntryBlock;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes envelopes of one cluster; docs/contributing/PROTOCOL.md has the tables.
 *
 * <p>The decoder checks version, cluster and authentication, in this order, before it reads anything else. Not
 * thread-safe, except for {@link #header()}.
 */
public final class EnvelopeCodec {

    /** The longest body of a frame: the largest value, plus room for its key and everything else. */
    public static final int MAX_FRAME_BYTES = EntryBlock.MAX_MERGED_VALUE_BYTES + (64 << 10);
    /**
     * The most messages, list elements, dots and ranges in one envelope, all together. This limits the receiver's work;
     * {@link DecodeMemoryLimit} limits its memory.
     */
    public static final int MAX_ELEMENTS = 1 << 20;
    /** The highest number of a dot on the wire. The largest range of an exchange holds it, and no sum overflows. */
    public static final long MAX_NUMBER = (1L << 60) - 1;

    /** This is added to the number of a frame that takes long to decode, however short it is. No node sends so many. */
    private static final long LONG_MARK = 1L << 55;
    private static final int PLAIN_HEADER_BYTES = EnvelopeHeader.BYTES + Origin.BYTES + Long.BYTES;
    /** Longer envelopes are opened in the {@link #frameBuffer}. */
    private static final int BUFFER_BYTES = 1_500;
    /** Longer frames are opened in a buffer of their own. */
    private static final int MAX_FRAME_BUFFER_BYTES = 256 << 10;

    private final EnvelopeHeader header;
    private final List<Mac> macs = new ArrayList<>();
    private final EnvelopeCipher cipher;
    /** Whether something else than the cluster's name authenticates messages. */
    private final boolean hasSecret;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    /** Weak, so that it only takes memory while frames follow each other closely. */
    private WeakReference<byte[]> frameBuffer = new WeakReference<>(buffer);
    /** For the next datagram; null while one is being filled. */
    private byte @Nullable [] spare;

    public EnvelopeCodec(String cluster, ClusterKey key) {
        this(cluster, List.of(key));
    }

    /** Writes with the first key of the ring, and reads with each of them. */
    public EnvelopeCodec(String cluster, Keyring ring) {
        this(cluster, ring.keys());
    }

    private EnvelopeCodec(String cluster, List<ClusterKey> keys) {
        header = new EnvelopeHeader(cluster);
        keys.forEach(key -> macs.add(new Mac(key)));
        cipher = new EnvelopeCipher(cluster, keys);
        hasSecret = keys.stream().noneMatch(key -> key.isOf(cluster));
    }

    private static boolean isEncrypted(int version) {
        return version > EnvelopeHeader.PLAIN;
    }

    /** Where the messages begin. */
    static int headerBytes(int version) {
        return PLAIN_HEADER_BYTES + (isEncrypted(version) ? EnvelopeCipher.NUMBER_BYTES : 0);
    }

    /** The bytes after the messages, which authenticate the envelope. */
    static int trailerBytes(int version) {
        return isEncrypted(version) ? EnvelopeCipher.TAG_BYTES : Mac.BYTES;
    }

    /** The length of an envelope without messages. */
    static int emptyBytes(int version) {
        return headerBytes(version) + trailerBytes(version);
    }

    /**
     * Encodes a frame's body (everything after its length), or a datagram of any size.
     *
     * @throws IllegalArgumentException if the envelope exceeds {@link #MAX_FRAME_BYTES}, {@link #MAX_ELEMENTS} or
     *     {@link DecodeMemoryLimit}, or has values that no receiver accepts
     */
    public byte[] encode(Envelope envelope) {
        return encode(envelope, nextNumber());
    }

    /** Counts an envelope that another codec of the same sender encodes: no two may have the same number. */
    public long nextNumber() {
        return cipher.nextNumber();
    }

    /** As {@link #encode(Envelope)}, with a number that the sender's own codec has given. */
    public byte[] encode(Envelope envelope, long number) {
        byte[] bytes = unsealed(envelope);
        seal(bytes, bytes.length - trailerBytes(envelope.version()), number);
        return bytes;
    }

    /** The number for a frame that takes long to decode, although it may be short: {@link #isMarkedLong}. */
    public static long markedLong(long number) {
        return number | LONG_MARK;
    }

    /** Whether the number of a frame is {@linkplain #markedLong marked}. Anybody can do that, since the frame is not decrypted for it. */
    public static boolean isMarkedLong(byte[] frame) {
        return frame.length > PLAIN_HEADER_BYTES && isEncrypted(frame[1]) && frame[EnvelopeHeader.BYTES + Origin.BYTES + 1] < 0;
    }

    /** As {@link #encode(Envelope, long)}, with compressed messages if that makes the frame shorter. {@link #decodeFrame} reads them. */
    public byte[] encodeCompressed(Envelope envelope, long number) {
        byte[] bytes = unsealed(envelope);
        int trailerBytes = trailerBytes(envelope.version());
        int from = headerBytes(envelope.version());
        byte[] block = CompressedMessages.compress(bytes, from, bytes.length - trailerBytes);
        if (block != null) {
            bytes = Arrays.copyOf(bytes, from + block.length + trailerBytes);
            System.arraycopy(block, 0, bytes, from, block.length);
        }
        seal(bytes, bytes.length - trailerBytes, number);
        return bytes;
    }

    /** As {@link #encode(Envelope)}, into the start of an array that has room for the {@link #length}. */
    public void encodeInto(Envelope envelope, byte[] bytes, int length) {
        int end = length - trailerBytes(envelope.version());
        write(new ByteWriter(bytes, 0, end, envelope.version()), envelope);
        seal(bytes, end);
    }

    /** The length of the encoded envelope. Throws as {@link #encode(Envelope)} does. */
    public int length(Envelope envelope) {
        ByteWriter measured = ByteWriter.measuring(envelope.version());
        write(measured, envelope);
        int trailerBytes = trailerBytes(envelope.version());
        long size = (long) measured.position() + trailerBytes;
        if (size > MAX_FRAME_BYTES || !measured.isAccepted()) {
            throw new IllegalArgumentException("an envelope of " + size + " bytes and " + measured.elements()
                    + " elements that take " + measured.footprint() + " bytes of memory is too large");
        }
        return (int) size;
    }

    private byte[] unsealed(Envelope envelope) {
        int trailerBytes = trailerBytes(envelope.version());
        byte[] bytes = new byte[length(envelope)];
        ByteWriter out = new ByteWriter(bytes, 0, bytes.length - trailerBytes, envelope.version());
        write(out, envelope);
        return bytes;
    }

    /** The header of every frame's body and datagram of this cluster. */
    public EnvelopeHeader header() {
        return header;
    }

    /** Like {@link #decode(byte[], long)}, for a receiver whose clock is 0. */
    public Envelope decode(byte[] bytes) throws MalformedDatagramException {
        return decode(bytes, 0);
    }

    /**
     * Decodes an envelope, which must fill all bytes. Has no side effects.
     *
     * @param receiverClock the receiver's hybrid clock. It limits the envelope's clock, so that a wrong one does not
     *     take the receiver's clock too far ahead.
     */
    public Envelope decode(byte[] bytes, long receiverClock) throws MalformedDatagramException {
        return decode(bytes, bytes.length, receiverClock, false);
    }

    /** As {@link #decode(byte[], long)}, for the body of a frame, whose messages may be compressed. */
    public Envelope decodeFrame(byte[] bytes, long receiverClock) throws MalformedDatagramException {
        return decodeFrame(bytes, bytes.length, receiverClock);
    }

    /** The same for a body at the start of an array. The envelope does not refer to the array. */
    public Envelope decodeFrame(byte[] bytes, int length, long receiverClock) throws MalformedDatagramException {
        return decode(bytes, length, receiverClock, true);
    }

    /**
     * As {@link #decodeFrame(byte[], long)}, for a long frame.
     *
     * @param onOpened runs when the bytes are no longer needed, so that the caller can free them
     */
    public Envelope decodeFrame(Supplier<byte[]> body, long receiverClock, Runnable onOpened)
            throws MalformedDatagramException {
        int length = body.get().length;
        int version = checkedVersion(body.get(), length);
        byte[] opened = open(body.get(), version);
        onOpened.run();
        return read(opened, length, version, receiverClock, true);
    }

    private Envelope decode(byte[] bytes, int length, long receiverClock, boolean isFrame)
            throws MalformedDatagramException {
        int version = checkedVersion(bytes, length);
        return read(open(bytes, length, version), length, version, receiverClock, isFrame);
    }

    /**
     * Returns what a node of another cluster says of itself. A node sends its own record in plain text to those of whom it knows nothing.
     *
     * @param bytes a datagram that {@link #decode} has refused as {@link Reason#FOREIGN}
     * @return null if there is no such record, or if the sender has none of this node's secrets. A node without a secret believes everybody
     */
    public @Nullable MemberRecord stranger(byte[] bytes) {
        try {
            if (bytes[1] != EnvelopeHeader.PLAIN || hasSecret && !isAuthentic(bytes)) {
                return null;
            }
            Envelope envelope = read(bytes, bytes.length, EnvelopeHeader.PLAIN, 0, false);
            return envelope.messages().stream()
                    .flatMap(message -> message instanceof Updates updates ? updates.records().stream() : Stream.empty())
                    .filter(record -> record.origin().equals(envelope.sender()))
                    .findFirst().orElse(null);
        } catch (MalformedDatagramException e) {
            return null;
        }
    }

    /** Reads an envelope that is decrypted. */
    private static Envelope read(byte[] opened, int length, int version, long receiverClock, boolean isFrame) throws MalformedDatagramException {
        ByteReader in = new ByteReader(opened, EnvelopeHeader.BYTES, length - trailerBytes(version), version);
        in.limitMemory(DecodeMemoryLimit.limit(length));
        Origin sender = in.rawOrigin();
        in.skip(isEncrypted(version) ? EnvelopeCipher.NUMBER_BYTES : 0);
        long maxClock = Envelope.maxAcceptedClock(receiverClock);
        long clock = Math.min(in.clock(), maxClock);
        if (isFrame && isEncrypted(version) && CompressedMessages.areNext(in)) {
            byte[] messages = CompressedMessages.read(in);
            in = new ByteReader(messages, 0, messages.length, version);
            in.limitMemory(DecodeMemoryLimit.limit((long) messages.length + emptyBytes(version)));
        }
        in.limitTimestamps(maxClock);
        List<NodeMessage> messages = new ArrayList<>(4);
        while (in.remaining() > 0) {
            NodeMessage message = MessageCodec.read(in, sender);
            if (message != null) {
                messages.add(message);
            }
        }
        return new Envelope(version, sender, clock, messages);
    }

    /**
     * Starts a datagram, to be filled with messages.
     *
     * @param version a protocol version that the receiver reads
     * @param budgetBytes the most bytes, including header and trailer
     */
    public DatagramBuilder datagram(int version, Origin sender, long clock, int budgetBytes) {
        return new DatagramBuilder(this, version, sender, clock, budgetBytes);
    }

    /** Returns an array to fill, whose content does not matter. A new one for each datagram would be as long as all that is new in it. */
    byte[] takeBuffer(int length) {
        byte[] taken = spare;
        spare = null;
        return taken != null && taken.length == length ? taken : new byte[length];
    }

    /** Nobody uses this array any more. */
    void giveBack(byte[] filled) {
        spare = filled;
    }

    void writeHeader(ByteWriter out, Origin sender, long clock) {
        header.write(out, out.version());
        out.countMemory(DecodeMemoryLimit.ORIGIN);
        out.fixed64(sender.high());
        out.fixed64(sender.low());
        if (isEncrypted(out.version())) {
            out.fixed64(0); // the cipher puts the number here
        }
        out.clock(clock);
    }

    /** Writes the trailer after the first {@code length} bytes, and encrypts them if their version is encrypted. */
    void seal(byte[] bytes, int length) {
        seal(bytes, length, nextNumber());
    }

    private void seal(byte[] bytes, int length, long number) {
        if (isEncrypted(bytes[1])) {
            cipher.seal(bytes, length, number);
        } else {
            new ByteWriter(bytes, length, length + Mac.BYTES).fixed64(macs.get(0).of(bytes, 0, length));
        }
    }

    private void write(ByteWriter out, Envelope envelope) {
        writeHeader(out, envelope.sender(), envelope.clock());
        List<NodeMessage> messages = envelope.messages();
        for (int i = 0; i < messages.size(); i++) {
            MessageCodec.write(out, envelope.sender(), messages.get(i));
        }
    }

    /** Checks what can be checked without a key. */
    private int checkedVersion(byte[] bytes, int length) throws MalformedDatagramException {
        if (length < emptyBytes(EnvelopeHeader.PLAIN) || length > MAX_FRAME_BYTES || bytes[0] != EnvelopeHeader.MAGIC) {
            throw new MalformedDatagramException(Reason.MALFORMED, length + " bytes that are not a Grapevine envelope");
        }
        int version = bytes[1] & 0xff;
        if (!EnvelopeHeader.isSupported(version)) {
            throw new MalformedDatagramException(Reason.VERSION, "protocol version " + version);
        }
        if (!header.isOfCluster(bytes)) {
            throw new MalformedDatagramException(Reason.FOREIGN, "from another cluster");
        }
        if (length < emptyBytes(version)) {
            throw new MalformedDatagramException(Reason.MALFORMED, length + " bytes, too few for version " + version);
        }
        return version;
    }

    /**
     * Checks that the bytes come from a member of this cluster.
     *
     * @return the same bytes, decrypted from the clock on; valid until the next call
     */
    byte[] open(byte[] bytes, int version) throws MalformedDatagramException {
        return open(bytes, bytes.length, version);
    }

    private byte[] open(byte[] array, int length, int version) throws MalformedDatagramException {
        if (isEncrypted(version)) {
            byte[] opened = length <= buffer.length ? buffer : frameBuffer(length);
            cipher.open(array, length, opened);
            return opened;
        }
        byte[] bytes = length == array.length ? array : Arrays.copyOf(array, length);
        if (!isAuthentic(bytes)) {
            throw new MalformedDatagramException(Reason.FORGED, "the MAC does not match");
        }
        return bytes;
    }

    private byte[] frameBuffer(int length) {
        byte[] known = frameBuffer.get();
        if (known != null && known.length >= length) {
            return known;
        }
        byte[] fresh = new byte[length];
        if (length <= MAX_FRAME_BUFFER_BYTES) {
            frameBuffer = new WeakReference<>(fresh);
        }
        return fresh;
    }

    /** Whether the MAC at the end of an envelope in plain text was made with one of this node's secrets. */
    private boolean isAuthentic(byte[] bytes) throws MalformedDatagramException {
        int end = bytes.length - Mac.BYTES;
        long code = new ByteReader(bytes, end, bytes.length).fixed64();
        for (int i = 0; i < macs.size(); i++) {
            if (code == macs.get(i).of(bytes, 0, end)) {
                return true;
            }
        }
        return false;
    }
}
