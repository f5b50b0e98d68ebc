package io.grapevine.node;

import io.grapevine.base.Address;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A command to the driver about a TCP connection. */
public sealed interface StreamCommand {

    /** The number that the node uses for the connection. */
    long stream();

    /** Connect. The driver answers with {@link Node#onStreamWritable} or {@link Node#onStreamClosed}. */
    record Open(long stream, Address to) implements StreamCommand {}

    /** Send one frame. */
    final class Send implements StreamCommand {
        private final long stream;
        private final long expectedBytes;
        /** Null once there is a body. */
        private @Nullable Supplier<byte[]> encoder;
        private Frame frame;

        Send(long stream, byte[] body) {
            this(stream, Frame.of(body));
        }

        Send(long stream, Frame frame) {
            this.stream = stream;
            this.expectedBytes = frame.length();
            this.frame = frame;
        }

        /** @param encoder makes the body, which takes some time */
        Send(long stream, long expectedBytes, Supplier<byte[]> encoder) {
            this.stream = stream;
            this.expectedBytes = expectedBytes;
            this.encoder = encoder;
            this.frame = Frame.of(new byte[0]);
        }

        @Override
        public long stream() {
            return stream;
        }

        /** Whether the first call of {@link #body} takes long. It may be made on the thread on which {@link FrameCodec} is used, and does not need the node. */
        public boolean isSlow() {
            return encoder != null;
        }

        /** About how much memory the body will take. */
        public long expectedBytes() {
            return expectedBytes;
        }

        public byte[] body() {
            return frame().body();
        }

        /** The body without a copy. The caller releases it when it has been written. */
        public Frame frame() {
            Supplier<byte[]> left = encoder;
            if (left != null) {
                frame = Frame.of(left.get());
                encoder = null;
            }
            return frame;
        }
    }

    /** Close after everything sent so far has gone out. The driver does not answer with {@link Node#onStreamClosed}. */
    record Close(long stream) implements StreamCommand {}
}
