package io.grapevine.net.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class SealedFrameReaderTest {

    /** A stream of records arrives in chunks that have nothing to do with their lengths. */
    @Test
    void chunksBecomeRecords() {
        SplittableRandom random = new SplittableRandom(5);
        List<byte[]> sent = new ArrayList<>();
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        for (int i = 0; i < 200; i++) {
            byte[] record = new byte[random.nextInt(1, random.nextBoolean() ? 5 : 300)];
            random.nextBytes(record);
            sent.add(record);
            stream.writeBytes(record);
        }
        List<byte[]> received = new ArrayList<>();
        SealedFrameReader reader = new SealedFrameReader(sent.get(0).length, record -> {
            received.add(record);
            return received.size() < sent.size() ? sent.get(received.size()).length : 1;
        });
        byte[] bytes = stream.toByteArray();
        int at = 0;
        while (at < bytes.length) {
            int count = Math.min(bytes.length - at, random.nextInt(0, 1_000));
            reader.read(Buffer.buffer().appendBytes(bytes, at, count));
            at += count;
        }
        assertThat(received).containsExactlyElementsOf(sent);
    }
}
