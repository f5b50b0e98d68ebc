package io.grapevine.net.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Puts the parts of a message together as they come. */
final class MessageParts {

    /** Longer than any command, and than any replies. */
    private static final int MAX_BYTES = 256 << 20;

    private final List<ByteBuffer> parts = new ArrayList<>(0);
    private int bytes;

    /** Returns the message if it is complete. Each frame has a buffer of its own, so the parts are copied only once. */
    @Nullable ByteBuffer add(LinkFrame frame) throws IOException {
        if (parts.isEmpty() && frame.isLast) {
            return frame.content;
        }
        bytes += frame.content.remaining();
        if (bytes > MAX_BYTES) {
            throw new IOException("a message has more than " + MAX_BYTES + " bytes");
        }
        parts.add(frame.content);
        if (!frame.isLast) {
            return null;
        }
        ByteBuffer whole = ByteBuffer.allocate(bytes);
        parts.forEach(whole::put);
        parts.clear();
        return whole.flip();
    }
}
