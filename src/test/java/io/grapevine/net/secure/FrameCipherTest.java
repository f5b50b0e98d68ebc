package io.grapevine.net.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.ClusterKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a frame is accepted once, in its place, on its connection and in its direction. */
class FrameCipherTest {

    private static final ClusterKey SECRET = new ClusterKey("secret");
    private static final byte[] OPENER = new byte[16];
    private static final byte[] ACCEPTOR = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16};
    private static final ByteBuffer CONTENT = ByteBuffer.wrap("content".getBytes(java.nio.charset.StandardCharsets.US_ASCII));

    private final FrameCipher opener = FrameCipher.of(SECRET, "test", true, OPENER, ACCEPTOR);
    private final FrameCipher acceptor = FrameCipher.of(SECRET, "test", false, OPENER, ACCEPTOR);

    private static byte[] seal(FrameCipher cipher) {
        byte[] frame = cipher.seal(List.of(CONTENT));
        assertThat(ByteBuffer.wrap(frame).getInt()).isEqualTo(frame.length - Integer.BYTES);
        return Arrays.copyOfRange(frame, Integer.BYTES, frame.length);
    }

    @Test
    void bothEndsReadEachOther() {
        for (int i = 0; i < 3; i++) {
            assertThat(acceptor.open(seal(opener))).isEqualTo(CONTENT);
            assertThat(opener.open(seal(acceptor))).isEqualTo(CONTENT);
        }
    }

    @Test
    void aFrameIsAcceptedOnce() {
        byte[] frame = seal(opener);
        assertThat(acceptor.open(frame)).isNotNull();
        assertThat(acceptor.open(frame)).isNull();
    }

    @Test
    void noFrameCanBeLeftOut() {
        seal(opener);
        assertThat(acceptor.open(seal(opener))).isNull();
    }

    @Test
    void aFrameIsOfOneConnectionAndDirection() {
        byte[] frame = seal(opener);
        assertThat(FrameCipher.of(SECRET, "test", false, OPENER, OPENER).open(frame)).as("another connection").isNull();
        assertThat(FrameCipher.of(SECRET, "test", true, OPENER, ACCEPTOR).open(frame)).as("back to its sender").isNull();
        assertThat(FrameCipher.of(SECRET, "prod", false, OPENER, ACCEPTOR).open(frame)).as("another cluster").isNull();
        assertThat(FrameCipher.of(new ClusterKey("other"), "test", false, OPENER, ACCEPTOR).open(frame)).as("another secret").isNull();
    }

    @Test
    void aChangedFrameIsRefused() {
        byte[] frame = seal(opener);
        frame[3] ^= 1;
        assertThat(acceptor.open(frame)).isNull();
    }
}
