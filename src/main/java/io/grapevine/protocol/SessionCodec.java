package io.grapevine.protocol;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.Mac;
import io.grapevine.crdt.Dot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link Session} as the text that its client keeps, and reads it back. Any node of the cluster can read it, and its end shows whether
 * a node of the cluster has written it.
 */
public final class SessionCodec {

    /** The first byte. No datagram begins with it, so no text can be used as one. */
    private static final int FORMAT = 0x73;
    private static final int MAX_CHARACTERS = 4_096;

    private final List<Mac> macs;

    /** @param keys the first one signs what is written, and each of them what is read */
    public SessionCodec(List<ClusterKey> keys) {
        macs = keys.stream().map(Mac::new).toList();
    }

    public String encode(Session session) {
        ByteWriter measured = ByteWriter.measuring();
        write(measured, session);
        int length = measured.position();
        byte[] bytes = new byte[length + Mac.BYTES];
        ByteWriter out = new ByteWriter(bytes, 0, bytes.length);
        write(out, session);
        out.fixed64(macs.get(0).of(bytes, 0, length));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static void write(ByteWriter out, Session session) {
        out.beginMessage(null);
        out.u8(FORMAT);
        for (SeenKey key : session.keys()) {
            out.origin(key.dot().origin());
            out.number(key.dot().number());
            out.fixed64(key.keyHash());
            out.flag(key.ended());
            out.clock(key.clock());
        }
    }

    /** Returns null if no node of this cluster wrote the text. */
    public @Nullable Session decode(String text) {
        if (text.length() > MAX_CHARACTERS) {
            return null;
        }
        try {
            byte[] bytes = Base64.getUrlDecoder().decode(text);
            int length = bytes.length - Mac.BYTES;
            if (length < 1) {
                return null;
            }
            long code = new ByteReader(bytes, length, bytes.length).fixed64();
            if (macs.stream().noneMatch(mac -> mac.of(bytes, 0, length) == code)) {
                return null;
            }
            return read(new ByteReader(Arrays.copyOf(bytes, length), 0, length));
        } catch (IllegalArgumentException | MalformedDatagramException e) {
            return null;
        }
    }

    private static @Nullable Session read(ByteReader in) throws MalformedDatagramException {
        if (in.u8() != FORMAT) {
            return null;
        }
        List<SeenKey> keys = new ArrayList<>();
        while (in.remaining() > 0) {
            Dot dot = new Dot(in.origin(), in.number());
            keys.add(new SeenKey(in.fixed64(), dot, in.flag(), in.clock()));
        }
        return new Session(keys);
    }
}
