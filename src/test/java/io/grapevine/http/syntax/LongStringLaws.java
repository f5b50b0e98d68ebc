package io.grapevine.http.syntax;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import io.grapevine.testkit.TestSize;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Long strings, which are read and written without Jackson, come out as they would with it. */
final class LongStringLaws {

    private static final List<String> CHARACTERS = List.of("a", "\0", "\037", "\n", "\b", "\"", "\\", "ü", "€", "😀");
    private static final List<String> VALID = List.of(
            "a",
            "ü",
            "😀",
            "\\\"",
            "\\\\",
            "\\/",
            "\\b\\f\\n\\r\\t",
            "\\u0000",
            "\\u00Fc",
            "\\u20ac",
            "\\ud83d\\ude00");
    private static final List<String> ANY =
            List.of("", "\\", "\\x", "\\u12", "\\u12g4", "\n", "\\ud83d", "\\ude00", "\"");

    @Test
    void aBodyHasItsDeclaredLengthAndItsValues() throws IOException {
        for (int seed : TestSize.seeds(0, TestSize.of(30, 1_000))) {
            Random random = new Random(seed);
            ResponseBody body = new ResponseBody(random.nextInt(300));
            byte[][] values = new byte[4][];
            for (int i = 0; i < values.length; i++) {
                values[i] = text(random, CHARACTERS, random.nextInt(60_000 >> random.nextInt(2) * 14))
                        .getBytes(UTF_8);
                if (values[i].length > 0 && random.nextBoolean()) {
                    values[i][random.nextInt(values[i].length)] = (byte) 0xe2;
                }
            }
            JsonText.write(body, json -> {
                json.writeStartArray();
                for (byte[] value : values) {
                    body.addString(json, Unpooled.wrappedBuffer(value), Utf8.isValid(Unpooled.wrappedBuffer(value)));
                }
            });
            byte[] expected = JsonText.write(256, json -> {
                json.writeStartArray();
                for (byte[] value : values) {
                    if (Utf8.isValid(value, 0, value.length)) {
                        json.writeUTF8String(value, 0, value.length);
                    } else {
                        json.writeBinary(value);
                    }
                }
            });

            assertThat(body.length()).as("seed %d", seed).isEqualTo(expected.length);
            ByteArrayOutputStream sent = new ByteArrayOutputStream();
            while (body.hasNextPart()) {
                sent.write(ByteBufUtil.getBytes(body.nextPart()));
            }
            assertThat(sent.toByteArray()).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @Test
    void aStringIsReadOrRefusedAsByJackson() {
        for (int seed : TestSize.seeds(0, TestSize.of(200, 20_000))) {
            Random random = new Random(seed);
            String content = text(random, VALID, random.nextInt(8_000))
                    + text(random, ANY, random.nextInt(3))
                    + text(random, VALID, random.nextInt(2));
            byte[] body = ("{\"ü\" : \"" + content + "\"}").getBytes(UTF_8);

            assertThat(read(body, false)).as("seed %d", seed).isEqualTo(read(body, true));
        }
    }

    @Test
    void theNamesOfALongTextAreNotKept() throws IOException {
        assertThat(firstName()).isEqualTo("name").isNotSameAs(firstName());
    }

    private static String firstName() throws IOException {
        try (JsonParser json = JsonText.envelopeParser(("{\"name\":1}" + " ".repeat(1 << 20)).getBytes(UTF_8))) {
            json.nextToken();
            return json.nextFieldName();
        }
    }

    private static String read(byte[] body, boolean byJackson) {
        try (JsonParser json = JsonText.parser(body, 0, body.length)) {
            json.nextToken();
            json.nextValue();
            byte[] value = !byJackson
                    ? JsonStrings.utf8(json, body)
                    : JsonText.isUnicode(json.getText()) ? json.getText().getBytes(UTF_8) : null;
            json.nextToken();
            return value == null ? "refused" : new String(value, UTF_8);
        } catch (IOException e) {
            return "refused";
        }
    }

    private static String text(Random random, List<String> pieces, int count) {
        StringBuilder text = new StringBuilder();
        random.ints(count, 0, pieces.size()).forEach(index -> text.append(pieces.get(index)));
        return text.toString();
    }
}
