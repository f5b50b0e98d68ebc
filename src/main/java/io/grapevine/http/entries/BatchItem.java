package io.grapevine.http.entries;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.keys.KeyText;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.ConditionalHeaders;
import io.grapevine.http.syntax.JsonStrings;
import io.grapevine.http.syntax.JsonText;
import io.grapevine.http.syntax.Quote;
import io.grapevine.http.syntax.Ttls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One item in the body of a batch request: a key, and what the headers and the body of a single request would say. */
final class BatchItem {

    /** A batch with more items gets 413. */
    static final int MAX_COUNT = 1_000;

    private static final List<String> FIELDS =
            List.of("key", "ifMatch", "ifNoneMatch", "value", "base64", "contentType", "ttl");
    /** So many of the fields are for all batches. The others are for puts. */
    private static final int COMMON_FIELDS = 3;

    private static final String FORM = "; allowed: JSON such as {\"entries\":[{\"key\":\"user/42\"}]}";
    private static final byte[] NOTHING = {};

    final int index;
    /** The {@linkplain ByteKeyCache#address address} of the key. */
    byte[] key = NOTHING;

    ConditionalHeaders conditions = ConditionalHeaders.NONE;
    byte[] value = NOTHING;
    WriteOptions options = WriteOptions.DEFAULT;

    private final int maxValueBytes;

    private BatchItem(int index, int maxValueBytes) {
        this.index = index;
        this.maxValueBytes = maxValueBytes;
    }

    /**
     * Parses a body. It stops at the first item beyond {@link #MAX_COUNT}.
     *
     * @param putOptions what the items of a put get unless they say otherwise; null for a batch without values
     */
    static List<BatchItem> parse(byte[] body, @Nullable WriteOptions putOptions, int maxValueBytes)
            throws BadRequestException {
        byte[] text = JsonText.withoutByteOrderMark(body);
        try (JsonParser json = JsonText.envelopeParser(text)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new BadRequestException("entries", "the body is not a JSON object" + FORM);
            }
            List<BatchItem> items = null;
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                if (!name.equals("entries") || items != null) {
                    throw new BadRequestException(name, "the body has an unexpected field " + Quote.of(name) + FORM);
                }
                items = parseEntries(json, text, putOptions, maxValueBytes);
                if (items.size() > MAX_COUNT) {
                    return items;
                }
            }
            if (items == null || json.nextToken() != null) {
                String fault = items == null ? "entries is missing" : "the body goes on after its JSON object";
                throw new BadRequestException("entries", fault + FORM);
            }
            return items;
        } catch (IOException e) {
            throw new BadRequestException("entries", "the body is not valid JSON: " + JsonText.reason(e) + FORM);
        }
    }

    private static List<BatchItem> parseEntries(
            JsonParser json, byte[] text, @Nullable WriteOptions putOptions, int maxValueBytes)
            throws IOException, BadRequestException {
        if (json.nextToken() != JsonToken.START_ARRAY) {
            throw new BadRequestException("entries", "entries is not an array" + FORM);
        }
        List<BatchItem> items = new ArrayList<>(32);
        while (items.size() <= MAX_COUNT && json.nextToken() != JsonToken.END_ARRAY) {
            BatchItem item = new BatchItem(items.size(), maxValueBytes);
            if (json.currentToken() != JsonToken.START_OBJECT) {
                throw new BadRequestException(item.name(), item.name() + " is not an object" + FORM);
            }
            item.read(json, text, putOptions);
            items.add(item);
        }
        return items;
    }

    private void read(JsonParser json, byte[] text, @Nullable WriteOptions putOptions)
            throws IOException, BadRequestException {
        @Nullable String[] texts = new String[putOptions == null ? COMMON_FIELDS : FIELDS.size()];
        byte[] sentValue = null;
        for (String field = json.nextFieldName(); field != null; field = json.nextFieldName()) {
            int at = FIELDS.indexOf(field);
            JsonToken token = json.nextToken();
            if (at < 0 || at >= texts.length) {
                throw invalid(
                        Quote.start(field),
                        "is unknown; allowed: " + String.join(", ", FIELDS.subList(0, texts.length)));
            } else if (texts[at] != null) {
                throw invalid(field, "is given twice");
            } else if (token == JsonToken.VALUE_STRING && (field.equals("value") || field.equals("base64"))) {
                texts[at] = "";
                sentValue = JsonStrings.utf8(json, text);
            } else if (token == JsonToken.VALUE_STRING || token.isNumeric() && field.equals("ttl")) {
                texts[at] = json.getText();
            } else if (token != JsonToken.VALUE_NULL) {
                throw invalid(field, "is not a string; allowed: a string, also if its text is JSON or a number");
            }
        }
        readKey(texts[0]);
        if (texts[1] != null || texts[2] != null) {
            conditions = ConditionalHeaders.of(name() + ".ifMatch", texts[1], name() + ".ifNoneMatch", texts[2]);
        }
        if (putOptions != null) {
            readValue(texts[3] != null, texts[4] != null, sentValue);
            readOptions(texts[5], texts[6], putOptions);
        }
    }

    private void readKey(@Nullable String text) throws BadRequestException {
        if (text == null) {
            throw invalid("key", "is missing");
        }
        try {
            key = KeyText.encode(text);
        } catch (IllegalArgumentException e) {
            throw invalid("key", "is invalid: " + e.getMessage());
        }
        int length = ByteKeyCache.keyOf(key).length;
        if (length < 1 || length > ByteKeyCache.MAX_KEY_BYTES) {
            throw invalid("key", "has " + length + " bytes; allowed: 1 to " + ByteKeyCache.MAX_KEY_BYTES);
        }
    }

    /** @param sent null if it is not Unicode */
    private void readValue(boolean isText, boolean isBase64, byte @Nullable [] sent) throws BadRequestException {
        if (isText == isBase64) {
            throw invalid("value", (isText ? "is given beside base64" : "is missing") + "; allowed: value or base64");
        } else if (sent == null) {
            throw invalid(
                    isText ? "value" : "base64",
                    "has half of a surrogate pair; allowed: Unicode text, or any bytes as base64");
        }
        try {
            // A value that is far too long gets 413 as it is. Decoding would put it on the heap a third time.
            value = isText || sent.length / 2 > maxValueBytes + 1
                    ? sent
                    : Base64.getDecoder().decode(sent);
        } catch (IllegalArgumentException e) {
            String start = new String(sent, 0, Math.min(sent.length, 1_024), StandardCharsets.UTF_8);
            throw invalid("base64", "is " + Quote.of(start) + "; allowed: base64 with + and /, on one line");
        }
    }

    private void readOptions(@Nullable String contentType, @Nullable String ttl, WriteOptions defaults)
            throws BadRequestException {
        String type = contentType == null || contentType.isEmpty() ? defaults.contentType() : contentType;
        if (!WriteOptions.isContentType(type)) {
            throw invalid(
                    "contentType", "is " + Quote.of(type) + "; allowed: at most 255 printable characters of Latin-1");
        }
        long ttlNanos = ttl == null ? defaults.ttlNanos() : Ttls.parse(name() + ".ttl", ttl);
        options = new WriteOptions(type, ttlNanos, conditions.precondition(), false);
    }

    /** An error that names this item and one of its fields. */
    BadRequestException invalid(String field, String fault) {
        String path = name() + "." + field;
        return new BadRequestException(path, path + " " + fault);
    }

    String name() {
        return "entries[" + index + "]";
    }
}
