package io.grapevine.protocol;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The header of every frame's body and datagram: a magic byte, the protocol version and a tag of the cluster.
 *
 * <p>Immutable and thread-safe.
 *
 * <h2>Which version a peer gets</h2>
 *
 * <p>A node that meets another one for the first time cannot know whether that has its secret. So it sends {@code PING} and the like, the records of the
 * two and {@code GOSSIP} in version 2, which has a MAC in place of encryption. All else is sent in version 3, and so is everything once it has heard the
 * other node, or has its {@code traits}. No entry is ever sent in plain text, and records only to a node that starts or is dead.
 *
 * <p>A datagram of version 2 begins with an {@code UPDATES} without members. Without that, nodes of earlier releases would answer in version 2 only.
 */
public final class EnvelopeHeader {

    /** The oldest protocol version that is read. Nodes begin a conversation in it, with messages in plain text, which nodes with another secret or cluster can read. */
    public static final int PLAIN = 2;
    /** The newest protocol version that is read and written. It is the first one that is encrypted. */
    public static final int NEWEST = 3;
    /** The length of the header. */
    public static final int BYTES = 6;

    static final int MAGIC = 'G';
    private static final int TAG_BYTES = 4;

    private final byte[] tag;

    EnvelopeHeader(String cluster) {
        byte[] hash = Hashing.sha256().hashString(cluster, StandardCharsets.UTF_8).asBytes();
        tag = Arrays.copyOf(hash, TAG_BYTES);
    }

    /** Whether the bytes from {@code from} (included) to {@code to} (excluded) match a valid header. Bytes after the header are ignored. */
    public boolean matches(byte[] bytes, int from, int to) {
        for (int i = from; i < Math.min(to, BYTES); i++) {
            boolean right = switch (i) {
                case 0 -> bytes[i] == MAGIC;
                case 1 -> isSupported(bytes[i] & 0xff);
                default -> bytes[i] == tag[i - 2];
            };
            if (!right) {
                return false;
            }
        }
        return true;
    }

    /** Whether this node reads envelopes of this version. */
    static boolean isSupported(int version) {
        return version >= PLAIN && version <= NEWEST;
    }

    boolean isOfCluster(byte[] bytes) {
        return Arrays.equals(bytes, 2, BYTES, tag, 0, TAG_BYTES);
    }

    void write(ByteWriter out, int version) {
        out.u8(MAGIC);
        out.u8(version);
        out.bytes(tag);
    }
}
