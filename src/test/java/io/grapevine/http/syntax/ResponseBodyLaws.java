package io.grapevine.http.syntax;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ResponseBodyLaws {

    /** Control characters, what JSON escapes, and the parts of valid and invalid UTF-8. */
    private static final int[] BYTES = {0, 0, 1, '\n', '"', '\\', 'a', 0x80, 0xa0, 0xc3, 0xe2, 0xed, 0xf0, 0xff};

    @Test
    void anyBytesArriveAsTheirStringAndTakeLittleMemory() throws IOException {
        Random random = new Random(1);
        List<String> expected = new ArrayList<>();
        ResponseBody body = new ResponseBody(0);
        long[] textBytes = {0};
        JsonText.write(body, json -> {
            json.writeStartArray();
            for (int i = 0; i < 5_000; i++) {
                byte[] text = new byte[random.nextInt(200)];
                for (int at = 0; at < text.length; at++) {
                    text[at] = (byte) BYTES[random.nextInt(i % 2 == 0 ? 7 : BYTES.length)];
                }
                expected.add(new String(text, UTF_8));
                textBytes[0] += text.length;
                body.addText(json, text);
            }
            json.writeEndArray();
        });
        assertThat(body.heldBytes()).isLessThan(textBytes[0] / 4 * 5);

        long length = body.length();
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        while (body.hasNextPart()) {
            sent.write(ByteBufUtil.getBytes(body.nextPart()));
        }
        assertThat(sent.size()).isEqualTo(length);
        assertThat(new ObjectMapper().readValue(sent.toByteArray(), String[].class))
                .containsExactlyElementsOf(expected);
    }
}
