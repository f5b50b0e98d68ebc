package io.grapevine.protocol;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.protocol.ReplicationMessage.KeyVersions;
import io.grapevine.protocol.ReplicationMessage.VersionState;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes {@link KeyVersions}.
 *
 * <h2>The messages</h2>
 *
 * <ul>
 * <li>71: {@code KEY_VERSIONS}: length; request {@code u32}; the key's hash {@code u64}; {@code clock}; total
 *     {@code u16}; up to 8 versions. Each has its origin's 16 bytes; its number {@code u64}; a {@code flag} if it is
 *     dead; its touch, a {@code clock}; the nanoseconds that it has left, {@code u64}
 * </ul>
 */
final class KeyVersionsCodec {

    private static final int FIXED_BYTES = Integer.BYTES + 2 * Long.BYTES + Short.BYTES;
    private static final int VERSION_BYTES = Origin.BYTES + 3 * Long.BYTES + 1;
    private static final long MAX_CLOCK = 1L << 62;

    private KeyVersionsCodec() {}

    static void write(ByteWriter out, KeyVersions message) {
        out.varint(FIXED_BYTES + (long) VERSION_BYTES * message.versions().size());
        out.countMemory(memoryOf(message.versions().size()));
        out.fixed32(message.request());
        out.fixed64(message.keyHash());
        out.fixed64(message.clock());
        out.fixed16(message.total());
        for (VersionState version : message.versions()) {
            out.fixed64(version.dot().origin().high());
            out.fixed64(version.dot().origin().low());
            out.fixed64(version.dot().number());
            out.u8(version.isDead() ? 1 : 0);
            out.fixed64(version.touch());
            out.fixed64(version.leftNanos());
        }
    }

    static KeyVersions read(ByteReader in) throws MalformedDatagramException {
        int count = Math.min(Math.max(0, in.remaining() - FIXED_BYTES) / VERSION_BYTES, KeyVersions.MAX_VERSIONS);
        in.countMemory(memoryOf(count));
        int request = in.fixed32();
        long keyHash = in.fixed64();
        long clock = number(in, 0, MAX_CLOCK);
        int total = in.fixed16();
        List<VersionState> versions = new ArrayList<>(count);
        while (versions.size() < count) {
            Dot dot = new Dot(in.rawOrigin(), number(in, 1, EnvelopeCodec.MAX_NUMBER));
            boolean isDead = in.varint(0, 1) == 1;
            versions.add(new VersionState(dot, isDead, number(in, 0, MAX_CLOCK), number(in, 0, Long.MAX_VALUE)));
        }
        return new KeyVersions(request, keyHash, clock, total, versions);
    }

    private static long number(ByteReader in, long min, long max) throws MalformedDatagramException {
        long number = in.fixed64();
        if (number < min || number > max) {
            throw in.malformed("the number " + number + " in the versions of a key; allowed: " + min + " to " + max);
        }
        return number;
    }

    private static int memoryOf(int versionCount) {
        return DecodeMemoryLimit.LIST + versionCount * (DecodeMemoryLimit.VERSION + DecodeMemoryLimit.ORIGIN);
    }
}
