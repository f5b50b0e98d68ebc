package io.grapevine.net.link;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Puts the parts of a message together as they come. */
final class MessageParts {

    /** Longer than any command, and than any replies. */
    private static final int MAX_BYTES = 256 << 20;

    private @Nullable ByteArrayOutputStream parts;

    /** Returns the message if it is complete. */
    @Nullable ByteBuffer add(LinkFrame frame) throws IOException {
        ByteArrayOutputStream before = parts;
        if (before == null && frame.isLast) {
            return frame.content;
        }
        if (before == null) {
            before = new ByteArrayOutputStream();
            parts = before;
        }
        if (before.size() + frame.content.remaining() > MAX_BYTES) {
            throw new IOException("a message has more than " + MAX_BYTES + " bytes");
        }
        byte[] more = new byte[frame.content.remaining()];
        frame.content.get(more);
        before.write(more);
        return frame.isLast ? ByteBuffer.wrap(before.toByteArray()) : null;
    }
}
