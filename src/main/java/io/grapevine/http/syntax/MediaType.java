package io.grapevine.http.syntax;

import io.grapevine.cache.WriteOptions;
import io.netty.util.AsciiString;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** A stored content type, and how the HTTP interfaces treat it. */
public final class MediaType {

    public static final AsciiString JSON = AsciiString.cached("application/json");
    public static final AsciiString EVENT_STREAM = AsciiString.cached("text/event-stream; charset=utf-8");
    public static final AsciiString PROBLEM = AsciiString.cached("application/problem+json");
    public static final AsciiString PLAIN = AsciiString.cached("text/plain; charset=utf-8");
    public static final AsciiString BYTES = AsciiString.cached(WriteOptions.DEFAULT.contentType());
    public static final AsciiString HTML = AsciiString.cached("text/html; charset=utf-8");

    /** How the interfaces that answer in JSON show a value of this type. */
    public enum Kind {
        /** {@code application/json}, {@code text/json}, and all types that end in {@code +json}. */
        JSON,
        /** {@code text/…}. */
        TEXT,
        BYTES
    }

    private final AsciiString header;
    private final Kind kind;
    private final Charset charset;

    private MediaType(AsciiString header, Kind kind, Charset charset) {
        this.header = header;
        this.kind = kind;
        this.charset = charset;
    }

    /** Parses a content type. One that is not valid in a header becomes {@code application/octet-stream}. */
    public static MediaType of(byte[] contentType) {
        String text = new String(contentType, StandardCharsets.ISO_8859_1);
        if (text.isEmpty() || !WriteOptions.isContentType(text)) {
            return new MediaType(BYTES, Kind.BYTES, StandardCharsets.UTF_8);
        }
        return new MediaType(new AsciiString(contentType, true), kindOf(text), charsetOf(text));
    }

    public static Kind kindOf(String contentType) {
        String essence = essenceOf(contentType);
        if (essence.equals("application/json") || essence.equals("text/json") || essence.endsWith("+json")) {
            return Kind.JSON;
        }
        return essence.startsWith("text/") ? Kind.TEXT : Kind.BYTES;
    }

    /** Returns type and subtype in lower case, without parameters. */
    public static String essenceOf(String contentType) {
        int semicolon = contentType.indexOf(';');
        String essence = semicolon < 0 ? contentType : contentType.substring(0, semicolon);
        return essence.strip().toLowerCase(Locale.ROOT);
    }

    public AsciiString header() {
        return header;
    }

    public Kind kind() {
        return kind;
    }

    /** The charset of a text: ISO-8859-1 if the type declares it, else UTF-8. */
    public Charset charset() {
        return charset;
    }

    private static Charset charsetOf(String contentType) {
        String lower = contentType.toLowerCase(Locale.ROOT);
        int at = lower.indexOf("charset=");
        String name = at < 0 ? "" : lower.substring(at + "charset=".length());
        return name.startsWith("iso-8859-1") && !isDigitAt(name, 10) || name.startsWith("\"iso-8859-1\"")
                ? StandardCharsets.ISO_8859_1
                : StandardCharsets.UTF_8;
    }

    /** Keeps iso-8859-15 from matching iso-8859-1. */
    private static boolean isDigitAt(String text, int index) {
        return index < text.length() && Character.isDigit(text.charAt(index));
    }
}
