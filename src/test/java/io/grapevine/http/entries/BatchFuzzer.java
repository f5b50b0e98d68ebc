package io.grapevine.http.entries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.grapevine.cache.WriteOptions;
import io.grapevine.http.syntax.BadRequestException;
import java.io.IOException;
import java.util.Base64;
import java.util.List;

/** A fuzzing target: the body of a batch is refused, or has the items that Jackson's tree has. */
public final class BatchFuzzer {

    private static final JsonMapper JSON = new JsonMapper();

    private BatchFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        check(input, false);
        check(input, true);
    }

    private static void check(byte[] input, boolean isPut) throws IOException {
        List<BatchItem> items;
        try {
            items = BatchItem.parse(input, isPut ? WriteOptions.DEFAULT : null, 1 << 20);
        } catch (BadRequestException refused) {
            assertThat(refused.getMessage()).isNotEmpty();
            return;
        }
        if (items.size() > BatchItem.MAX_COUNT) {
            return;
        }
        JsonNode entries = JSON.readTree(input).path("entries");
        assertThat(items).hasSize(entries.size());
        for (BatchItem item : items) {
            JsonNode entry = entries.path(item.index);
            assertThat(item.key).isNotEmpty();
            assertThat(item.value)
                    .isEqualTo(
                            entry.hasNonNull("base64")
                                    ? Base64.getDecoder()
                                            .decode(entry.path("base64").asText())
                                    : entry.path("value").asText().getBytes(UTF_8));
        }
    }

    public static List<byte[]> seeds() {
        return """
                {"entries":[{"key":"a"},{"key":"\\u0000val:%FF"},{"key":"Zürich","ifNoneMatch":"*"}]}
                {"entries":[{"key":"a","value":"\\ud83c\\udf47\\n","ttl":1.5,"contentType":"text/plain"}]}
                {"entries":[{"key":"a","base64":"AAAA/w==","value":null,"ttl":"30s"}]}
                {"entries":[{"key":"a","value":"","ttl":60,"ifMatch":"\\"a-1\\", W/\\"b\\""}]}
                """.lines().map(line -> line.getBytes(UTF_8)).toList();
    }
}
