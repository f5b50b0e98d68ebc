package io.grapevine.http.syntax;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.grapevine.base.Reason;
import io.grapevine.cache.WriteOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes JSON as bytes (RFC 8259). Values are checked and located, but never converted to objects, so numbers keep every digit.
 *
 * <p>The bytes must be valid UTF-8, with at most {@value #MAX_DEPTH} levels of nesting.
 */
public final class JsonText {

    static final int MAX_DEPTH = 1_000;

    /** Jackson holds a name about seven times while it reads it. */
    private static final int MAX_NAME_BYTES = (int) Math.max(1 << 20, Runtime.getRuntime().maxMemory() >> 8);
    private static final int MAX_ENVELOPE_TOKEN_BYTES = 64 << 10;
    private static final JsonFactory FACTORY = factory(MAX_NAME_BYTES, Integer.MAX_VALUE);
    private static final ParserFactory VALUES = new ParserFactory(FACTORY);
    private static final ParserFactory ENVELOPES =
            new ParserFactory(factory(MAX_ENVELOPE_TOKEN_BYTES, MAX_ENVELOPE_TOKEN_BYTES));

    private JsonText() {}

    private static JsonFactory factory(int maxNameBytes, int maxValueBytes) {
        return JsonFactory.builder()
                .disable(JsonFactory.Feature.CHARSET_DETECTION)
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .maxNumberLength(maxValueBytes)
                        .maxStringLength(maxValueBytes)
                        .maxNameLength(maxNameBytes)
                        .build())
                .build();
    }

    /** Writes an answer. */
    @FunctionalInterface
    public interface Content {
        void writeTo(JsonGenerator json) throws IOException;
    }

    /** @param expectedBytes about how long it will be */
    public static byte[] write(int expectedBytes, Content content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(expectedBytes);
        write(out, content);
        return out.toByteArray();
    }

    public static void write(OutputStream out, Content content) {
        try (JsonGenerator json = FACTORY.createGenerator(out)) {
            content.writeTo(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void writeTexts(JsonGenerator json, String name, Collection<String> texts) throws IOException {
        json.writeArrayFieldStart(name);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }

    /** Writes the field {@code ttl}: seconds with three decimals, or null for {@link WriteOptions#FOREVER}. */
    public static void writeTtl(JsonGenerator json, long nanos) throws IOException {
        if (nanos == WriteOptions.FOREVER) {
            json.writeNullField("ttl");
        } else {
            json.writeNumberField("ttl", BigDecimal.valueOf(nanos / 1_000_000, 3));
        }
    }

    /** @throws IOException also when the bytes are not UTF-8 */
    public static JsonParser parser(byte[] bytes, int from, int length) throws IOException {
        return parser(VALUES, bytes, from, length);
    }

    /** A parser for a body with many values. It refuses long tokens, so {@link JsonStrings} has to read the values. */
    public static JsonParser envelopeParser(byte[] body) throws IOException {
        return parser(ENVELOPES, body, 0, body.length);
    }

    private static JsonParser parser(ParserFactory factory, byte[] bytes, int from, int length) throws IOException {
        if (!Utf8.isValid(bytes, from, from + length)) {
            throw new IOException("it is not UTF-8");
        }
        if (length > 0 && (bytes[from] & 0xff) == 0xef) {
            throw new IOException("it begins with a byte order mark");
        }
        return factory.forText(length).createParser(bytes, from, length);
    }

    /** Removes the byte order mark that programs on Windows put before a text. */
    public static byte[] withoutByteOrderMark(byte[] text) {
        boolean marked = text.length >= 3 && (text[0] & 0xff) == 0xef && (text[1] & 0xff) == 0xbb && (text[2] & 0xff) == 0xbf;
        return marked ? Arrays.copyOfRange(text, 3, text.length) : text;
    }

    /** Returns the name of the current field in lower case, for requests that ignore case. */
    public static String fieldName(JsonParser parser) throws IOException {
        return parser.currentName().toLowerCase(Locale.ROOT);
    }

    /** Whether the bytes are one JSON text and nothing else. */
    public static boolean isJson(byte[] bytes, int from, int length) {
        try (JsonParser parser = parser(bytes, from, length)) {
            if (parser.nextToken() == null) {
                return false;
            }
            parser.skipChildren();
            return parser.nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the value of a JSON text that is one string, or null for everything else. */
    public static @Nullable String stringOf(byte[] bytes, int from, int length) {
        int first = from;
        while (first < from + length && isSpace(bytes[first])) {
            first++;
        }
        if (first == from + length || bytes[first] != '"') {
            return null;
        }
        try (JsonParser parser = parser(bytes, from, length)) {
            if (parser.nextToken() != JsonToken.VALUE_STRING) {
                return null;
            }
            String text = parser.getText();
            return parser.nextToken() == null ? text : null;
        } catch (IOException e) {
            return null;
        }
    }

    /** Escapes a text for a JSON string, without its quotes, in UTF-8. */
    public static byte[] escaped(String text) {
        return JsonStringEncoder.getInstance().quoteAsUTF8(text);
    }

    /** Whether the text can be encoded in UTF-8: it has no lone surrogate. */
    public static boolean isUnicode(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                if (!Character.isHighSurrogate(c)
                        || i + 1 == text.length()
                        || !Character.isLowSurrogate(text.charAt(i + 1))) {
                    return false;
                }
                i++;
            }
        }
        return true;
    }

    /** Returns Jackson's message for an error, without its hints about Jackson's settings. */
    public static String reason(IOException e) {
        String words = e instanceof JsonProcessingException broken ? broken.getOriginalMessage() : Reason.of(e);
        return String.valueOf(words).replaceAll(
                " \\(start marker at \\[Source: .*?\\]\\)| \\(not recognized as one since .*?\\)|: enable `[^`]*` to allow|, from `[^`]*`", "");
    }

    /** Converts a duration to seconds with three decimals, as all JSON responses have it. */
    public static double seconds(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos) / 1e3;
    }

    private static boolean isSpace(byte b) {
        return b == ' ' || b == '\t' || b == '\n' || b == '\r';
    }
}
