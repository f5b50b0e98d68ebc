package io.grapevine.http.syntax;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.keys.KeyText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the parameters of a query. They are encoded like HTML forms, as client libraries do: {@code +} is a space here, unlike in the key
 * of a path.
 */
public final class Query {

    private static final int MAX_LIMIT = 1_000;
    private static final int DEFAULT_LIMIT = 100;
    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]+");

    private final String raw;
    private final boolean hasEscapes;

    /** @param raw as {@link RequestTarget#query} returns it */
    public Query(@Nullable String raw) {
        this.raw = raw == null ? "" : raw;
        this.hasEscapes = this.raw.indexOf('%') >= 0 || this.raw.indexOf('+') >= 0;
    }

    /**
     * Returns the value of a parameter, or null if it is absent.
     *
     * @throws BadRequestException if it is given twice, or is not percent-encoded UTF-8
     */
    public @Nullable String value(String name) throws BadRequestException {
        byte[] found = bytes(name);
        return found == null ? null : new String(checked(name, found), StandardCharsets.UTF_8);
    }

    /** Returns all values of a parameter in UTF-8, in their order. */
    public List<byte[]> each(String name) throws BadRequestException {
        List<byte[]> found = found(name);
        for (byte[] value : found) {
            checked(name, value);
        }
        return found;
    }

    private static byte[] checked(String name, byte[] value) throws BadRequestException {
        if (!Utf8.isValid(value, 0, value.length)) {
            throw new BadRequestException(name, name + " is not percent-encoded UTF-8");
        }
        return value;
    }

    /** Returns the value of a parameter in UTF-8; no bytes if it is absent. */
    public byte[] utf8(String name) throws BadRequestException {
        String value = value(name);
        return value == null ? new byte[0] : value.getBytes(StandardCharsets.UTF_8);
    }

    /** The parameter {@code limit}: the most rows of a page. */
    public int limit() throws BadRequestException {
        return count("limit", DEFAULT_LIMIT, MAX_LIMIT);
    }

    /** Returns a number from 1 to {@code most}. */
    public int count(String name, int ifAbsent, int most) throws BadRequestException {
        String text = value(name);
        if (text == null) {
            return ifAbsent;
        }
        try {
            int count = Integer.parseInt(text);
            if (count >= 1 && count <= most) {
                return count;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new BadRequestException(name, name + " is '" + text + "'; allowed: 1 to " + most);
    }

    /** Reads a parameter that is a whole number of 64 bits; null if there is none. */
    public @Nullable Long number(String name) throws BadRequestException {
        String text = value(name);
        if (text == null) {
            return null;
        }
        try {
            if (WHOLE_NUMBER.matcher(text).matches()) {
                return Long.valueOf(text);
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new BadRequestException(name,
                name + " is '" + text + "'; allowed: a whole number from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE);
    }

    /** The parameter {@code database}: one of those of Redis clients; 0 if it is absent. */
    public int database() throws BadRequestException {
        String text = value("database");
        if (text != null && (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) >= ByteKeyCache.MAX_DATABASES)) {
            throw new BadRequestException("database", "database is " + Quote.of(text) + "; allowed: 0 to " + (ByteKeyCache.MAX_DATABASES - 1));
        }
        return text == null ? 0 : Integer.parseInt(text);
    }

    /** Whether a parameter is {@code true}; false if it is absent. */
    public boolean isTrue(String name) throws BadRequestException {
        String value = value(name);
        if (value != null && !value.equals("true") && !value.equals("false")) {
            throw new BadRequestException(name, name + " is " + Quote.of(value) + "; allowed: true, false");
        }
        return "true".equals(value);
    }

    /**
     * Returns the bytes of a key, or of the beginning of one; none if the parameter is absent. They may be given as they are, or as {@link KeyText}.
     *
     * @throws BadRequestException if it is given twice, or has a bad escape
     */
    public byte[] key(String name) throws BadRequestException {
        byte[] given = bytes(name);
        byte[] key = given == null ? new byte[0] : KeyText.decode(given);
        if (key == null) {
            throw new BadRequestException(name, name + " begins with %00val:, but no key that is not UTF-8 follows in percent-encoding");
        }
        return key;
    }

    /** All parameters in their order. It never fails: text with a bad escape is left as it is. */
    public List<Field> fields() {
        List<Field> fields = new ArrayList<>();
        for (String parameter : raw.split("&")) {
            int equals = parameter.indexOf('=');
            if (equals >= 0) {
                String name = leniently(parameter.substring(0, equals));
                fields.add(new Field(name, leniently(parameter.substring(equals + 1))));
            } else if (!parameter.isEmpty()) {
                fields.add(new Field(leniently(parameter), ""));
            }
        }
        return fields;
    }

    private static String leniently(String text) {
        try {
            return new String(decode("query", text), StandardCharsets.UTF_8);
        } catch (BadRequestException e) {
            return text;
        }
    }

    /** All names and values, one after the other. A name without a value stands alone. */
    public List<byte[]> all() throws BadRequestException {
        List<byte[]> all = new ArrayList<>();
        for (String parameter : raw.split("&")) {
            int equals = parameter.indexOf('=');
            if (!parameter.isEmpty()) {
                all.add(decode("query", equals < 0 ? parameter : parameter.substring(0, equals)));
            }
            if (equals >= 0) {
                all.add(decode("query", parameter.substring(equals + 1)));
            }
        }
        return all;
    }

    private byte @Nullable [] bytes(String name) throws BadRequestException {
        List<byte[]> found = found(name);
        if (found.size() > 1) {
            throw new BadRequestException(name, name + " is given twice");
        }
        return found.isEmpty() ? null : found.get(0);
    }

    private List<byte[]> found(String name) throws BadRequestException {
        List<byte[]> found = new ArrayList<>(1);
        int from = 0;
        while (from < raw.length()) {
            int to = raw.indexOf('&', from);
            if (to < 0) {
                to = raw.length();
            }
            int equals = raw.indexOf('=', from);
            int nameTo = equals < 0 || equals > to ? to : equals;
            if (isName(name, from, nameTo)) {
                found.add(decode(name, raw.substring(Math.min(nameTo + 1, to), to)));
            }
            from = to + 1;
        }
        return found;
    }

    private boolean isName(String name, int from, int to) throws BadRequestException {
        return hasEscapes
                ? Arrays.equals(decode(name, raw.substring(from, to)), name.getBytes(StandardCharsets.UTF_8))
                : to - from == name.length() && raw.startsWith(name, from);
    }

    private static byte[] decode(String name, String text) throws BadRequestException {
        if (text.indexOf('%') < 0 && text.indexOf('+') < 0) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        byte[] bytes = new byte[text.length()];
        int length = 0;
        for (int i = 0; i < text.length(); i++) {
            int c = text.charAt(i);
            if (c == '%') {
                c = KeyPath.escaped(text, i);
                i += 2;
            } else if (c == '+') {
                c = ' ';
            }
            if (c < 0 || c > 0xff) {
                throw new BadRequestException(name, "'" + text + "' has a bad escape");
            }
            bytes[length++] = (byte) c;
        }
        return Arrays.copyOf(bytes, length);
    }
}
