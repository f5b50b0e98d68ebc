package io.grapevine.http.dialects;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamReadException;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.keys.KeyText;
import io.grapevine.http.exchange.Parameter;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.JsonText;
import io.grapevine.http.syntax.Quote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The body of Gossip-Cache's {@code POST /set}: key, ttl, and the position of the value in the body.
 *
 * <p>Existing clients rely on the rules of Go's JSON decoder: field names ignore case, the last of several fields with one name counts, and
 * a null key or ttl counts as absent.
 */
public final class SetRequest {

    private final byte[] body;
    private @Nullable String key;
    private byte[] address = {};
    private int valueFrom = -1;
    private int valueTo;
    private @Nullable String ttl;

    private SetRequest(byte[] body) {
        this.body = body;
    }

    /**
     * Parses a body.
     *
     * @throws BadRequestException if it is invalid
     */
    public static SetRequest parse(byte[] sent) throws BadRequestException {
        byte[] body = JsonText.withoutByteOrderMark(sent);
        SetRequest request = new SetRequest(body);
        try (JsonParser parser = JsonText.parser(body, 0, body.length)) {
            request.read(parser);
        } catch (StreamReadException e) {
            throw refusal("broken JSON at byte " + e.getLocation().getByteOffset() + ": " + JsonText.reason(e));
        } catch (IOException e) {
            throw refusal("broken JSON: " + JsonText.reason(e));
        }
        request.check();
        return request;
    }

    /** The {@linkplain ByteKeyCache#address address} of the key. */
    public byte[] key() {
        return address;
    }

    /** Returns the JSON text of the value, unchanged. */
    public byte[] value() {
        return Arrays.copyOfRange(body, valueFrom, valueTo);
    }

    int valueLength() {
        return valueTo - valueFrom;
    }

    /**
     * Returns the ttl. Its deadline must be expressible in Unix nanoseconds.
     *
     * @param unixNanos the current time
     */
    public long ttlNanos(long unixNanos) throws BadRequestException {
        String seconds = ttl == null ? "" : ttl;
        long most = (Long.MAX_VALUE - unixNanos) / 1_000_000_000;
        boolean tooLong = seconds.length() > 18;
        if (seconds.startsWith("-") || !tooLong && Long.parseLong(seconds) <= 0) {
            throw refusal("ttl is " + abbreviated(seconds) + "; it is at least 1 (seconds)");
        }
        if (tooLong || Long.parseLong(seconds) > most) {
            throw refusal("ttl is " + abbreviated(seconds) + ", which is past the year 2262; it is at most " + most
                    + " (seconds)");
        }
        return Long.parseLong(seconds) * 1_000_000_000;
    }

    private void read(JsonParser parser) throws IOException, BadRequestException {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            // Nothing after it is read: whatever follows, the request is invalid.
            throw refusal("it is no JSON object");
        }
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String field = JsonText.fieldName(parser);
            JsonToken token = parser.nextToken();
            if (token == JsonToken.VALUE_NULL && !field.equals("value")) {
                continue;
            }
            switch (field) {
                case "key" -> {
                    expect(token == JsonToken.VALUE_STRING, "key is no string");
                    key = parser.getText();
                }
                case "value" -> {
                    valueFrom = (int) parser.currentTokenLocation().getByteOffset();
                    parser.skipChildren();
                    parser.finishToken();
                    valueTo = (int) parser.currentLocation().getByteOffset();
                }
                case "ttl" -> {
                    expect(token == JsonToken.VALUE_NUMBER_INT, "ttl is no integer");
                    ttl = parser.getText();
                }
                default -> {
                    expect(!Parameter.redirectsWrite(field, parser.getText()),
                            Quote.of(field) + " is not supported; allowed: key, value, ttl");
                    parser.skipChildren();
                }
            }
        }
        if (parser.nextToken() != null) {
            throw refusal("broken JSON: something follows the object");
        }
    }

    private void check() throws BadRequestException {
        String name = key;
        expect(name != null && !name.isEmpty(), "key is missing or empty");
        expect(name != null && JsonText.isUnicode(name), "key is no Unicode text");
        byte[] bytes = KeyText.decode(name == null ? address : name.getBytes(StandardCharsets.UTF_8));
        expect(bytes != null, "key begins with \\u0000val:, but no key that is not UTF-8 follows in percent-encoding");
        if (bytes != null) {
            expect(bytes.length <= ByteKeyCache.MAX_KEY_BYTES, "key has " + bytes.length + " bytes; it has at most " + ByteKeyCache.MAX_KEY_BYTES);
            address = ByteKeyCache.address(0, bytes);
        }
        expect(valueFrom >= 0, "value is missing");
        expect(ttl != null, "ttl is missing");
    }

    private static void expect(boolean holds, String why) throws BadRequestException {
        if (!holds) {
            throw refusal(why);
        }
    }

    private static String abbreviated(String digits) {
        return digits.length() <= 24 ? digits : digits.substring(0, 24) + "…";
    }

    private static BadRequestException refusal(String why) {
        return new BadRequestException("", why);
    }
}
