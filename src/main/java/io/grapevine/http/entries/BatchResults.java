package io.grapevine.http.entries;

import com.google.common.primitives.Bytes;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.keys.KeyText;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.syntax.Decimal;
import io.grapevine.http.syntax.Etags;
import io.grapevine.http.syntax.JsonText;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.ResponseBody;
import io.grapevine.http.syntax.Ttls;
import io.grapevine.http.syntax.Utf8;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of the items of one batch, and their response. It writes the JSON itself, from the bytes of keys and
 * values, because a generator needs a string for each of them and would take longer than the reads.
 */
final class BatchResults {

    private static final byte[] KEY = utf8("{\"key\":");
    private static final byte[] STATUS = utf8(",\"status\":");
    private static final byte[] SIZE = utf8(",\"size\":");
    private static final byte[] CONTENT_TYPE = utf8(",\"contentType\":\"");
    private static final byte[] QUOTE = utf8("\"");
    private static final byte[] TTL = utf8(",\"ttl\":");
    private static final byte[] NULL = utf8("null");
    private static final byte[] ETAG = utf8(",\"etag\":\"\\");
    private static final byte[] END_OF_ETAG = utf8("\\\"\"");
    private static final byte[] BASE64 = utf8(",\"base64\":");
    private static final byte[] VALUE = utf8(",\"value\":");
    private static final int TYPICAL_FIELD_BYTES = 192;
    /** Longer values are often not copied into the response. */
    private static final int SHORT_VALUE_BYTES = 1_024;

    private final HttpExchange exchange;
    private final List<BatchItem> items;
    private final Result[] results;

    private final ResponseBody out = new ResponseBody(0);
    private final byte[] digits = new byte[Math.max(Etags.MAX_BYTES, Math.max(Ttls.MAX_BYTES, Decimal.MAX_DIGITS))];
    /** Reused for each value. */
    private byte[] value = {};

    /** The last content type and its JSON field, because most batches have only one. */
    private @Nullable String contentType;

    private byte[] contentTypeField = {};

    /** @param isVersioned whether the entry has an ETag and a TTL, which those of a source lack */
    private record Result(
            int status, @Nullable String detail, @Nullable CacheEntry entry, boolean isVersioned) {}

    BatchResults(HttpExchange exchange, List<BatchItem> items) {
        this.exchange = exchange;
        this.items = items;
        this.results = new Result[items.size()];
    }

    /** About how long the response to these items is, apart from values. */
    static long bytesWithoutValues(List<BatchItem> items) {
        long bytes = 16;
        for (BatchItem item : items) {
            bytes += TYPICAL_FIELD_BYTES + item.key.length;
        }
        return bytes;
    }

    boolean has(BatchItem item) {
        return results[item.index] != null;
    }

    /** @param entry gives its ETag, with 304 its TTL too, and with 200 all that it has */
    void set(BatchItem item, int status, @Nullable CacheEntry entry) {
        results[item.index] = new Result(status, null, entry, true);
    }

    void setFromSource(BatchItem item, CacheEntry entry) {
        results[item.index] = new Result(200, null, entry, false);
    }

    void refuse(BatchItem item, int status, String detail) {
        results[item.index] = new Result(status, detail, null, false);
    }

    /** Sends the response. Each item has to have its result. */
    void send() {
        out.expect(bytesWithoutValues(items) + shortValueBytes());
        out.write(utf8("{\"entries\":["));
        for (BatchItem item : items) {
            if (item.index > 0) {
                out.write(',');
            }
            addKey(item.key);
            addResult(results[item.index]);
            out.write('}');
        }
        out.write(utf8("]}"));
        exchange.answer(200, MediaType.JSON, out);
    }

    private long shortValueBytes() {
        long bytes = 0;
        for (Result result : results) {
            int size = result.status == 200 && result.entry != null ? result.entry.valueLength() : 0;
            bytes += size <= SHORT_VALUE_BYTES ? size : 0;
        }
        return bytes;
    }

    private void addKey(byte[] address) {
        out.write(KEY);
        if (ByteKeyCache.keyOf(address) == address) {
            out.writeString(address, address.length);
            return;
        }
        String key = KeyText.ofAddress(address);
        addString(key);
        addField("encodedKey", KeyText.percentEncoded(key));
    }

    private void addResult(Result result) {
        out.write(STATUS);
        addNumber(result.status);
        addField("detail", result.detail);
        CacheEntry entry = result.entry;
        if (entry == null) {
            return;
        }
        if (result.isVersioned) {
            addEtag(entry);
        }
        if (result.isVersioned && (result.status == 200 || result.status == 304)) {
            addTtl(entry.ttlNanos());
        }
        if (result.status == 200) {
            addContentType(entry.contentType());
            addField("type", KeyPageJson.nameOf(entry.type()));
            addValue(entry);
        }
    }

    private void addContentType(String type) {
        if (!type.equals(contentType)) {
            contentType = type;
            contentTypeField = Bytes.concat(CONTENT_TYPE, JsonText.escaped(type), QUOTE);
        }
        out.write(contentTypeField);
    }

    private void addEtag(CacheEntry entry) {
        if (entry.type() != null) {
            addField("etag", '"' + entry.version() + '"');
            return;
        }
        out.write(ETAG);
        // Without its closing quote, which has to be escaped.
        out.write(digits, 0, exchange.loop().etags().write(entry.origin(), entry.number(), digits, 0) - 1);
        out.write(END_OF_ETAG);
    }

    private void addTtl(long ttlNanos) {
        out.write(TTL);
        if (ttlNanos == WriteOptions.FOREVER) {
            out.write(NULL);
        } else {
            out.write(digits, 0, Ttls.write(ttlNanos, digits, 0));
        }
    }

    private void addValue(CacheEntry entry) {
        int size = entry.valueLength();
        out.write(SIZE);
        addNumber(size);
        if (out.prefersCopy(size)) {
            value = value.length < size ? new byte[size] : value;
            entry.copyValue(value, 0);
            if (Utf8.isValid(value, 0, size)) {
                out.write(VALUE);
                out.writeString(value, size);
                return;
            }
        }
        ByteBuf stored = ResponseBody.valueOf(entry);
        boolean isText = Utf8.isValid(stored);
        out.write(isText ? VALUE : BASE64);
        out.addString(stored, isText);
    }

    // ---- JSON

    /** Adds nothing if there is no text. */
    private void addField(String name, @Nullable String text) {
        if (text != null) {
            out.write(utf8(",\"" + name + "\":"));
            addString(text);
        }
    }

    private void addString(String text) {
        byte[] bytes = utf8(text);
        out.writeString(bytes, bytes.length);
    }

    private void addNumber(int number) {
        out.write(digits, 0, Decimal.write(number, digits, 0));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
