package io.grapevine.store.block;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Beginnings of keys that live elsewhere: in the Raft log ({@code strong.keys}) or on a server ({@code sources}). A text such as {@code bull:} is for all
 * databases, {@code @1} for all keys of database 1, and {@code @1:bull:} for some of them. Of several that fit, one for the database counts, and then the
 * longest. Immutable.
 *
 * <p>A text may also carry {@linkplain #withExceptions exceptions}. A prefix with other exceptions is simply another prefix, so the Raft log changes exceptions
 * in the same way in which it adds one prefix and drops another.
 */
public final class KeyPrefixes {

    /** No prefix. */
    public static final int NONE = -1;

    private static final Pattern FORM = Pattern.compile("@(0|[1-9][0-9]{0,3})(?::(.*))?", Pattern.DOTALL);
    private static final int ALL_DATABASES = -1;
    /** Stands before each exception in a text. Unicode reserves this code point for such internal use. */
    private static final String EXCEPT = "\uFFFF";

    private final List<String> texts;
    private final int[] databases;
    private final byte[][] beginnings;
    /** Null for a prefix without exceptions. */
    private final @Nullable KeyPrefixes[] exceptions;

    public KeyPrefixes(List<String> texts) {
        this.texts = List.copyOf(texts);
        this.databases = new int[texts.size()];
        this.beginnings = new byte[texts.size()][];
        this.exceptions = new KeyPrefixes[texts.size()];
        for (int i = 0; i < databases.length; i++) {
            String prefix = withoutExceptions(texts.get(i));
            Matcher form = FORM.matcher(prefix);
            boolean isOfOne = form.matches();
            databases[i] = isOfOne ? Integer.parseInt(form.group(1)) : ALL_DATABASES;
            String beginning = !isOfOne ? prefix : form.group(2) == null ? "" : form.group(2);
            beginnings[i] = beginning.getBytes(StandardCharsets.UTF_8);
            exceptions[i] = hasExceptions(texts.get(i)) ? new KeyPrefixes(exceptionsOf(texts.get(i))) : null;
        }
    }

    // ---- texts

    /** The text for the keys that have a prefix and none of the exceptions. It is the prefix itself if no exception concerns it. */
    public static String withExceptions(String prefix, List<String> exceptions) {
        return prefix + exceptions.stream().filter(exception -> new KeyPrefixes(List.of(prefix, exception)).overlap(0, 1)).distinct().sorted()
                .map(exception -> EXCEPT + exception).collect(Collectors.joining());
    }

    public static boolean hasExceptions(String text) {
        return text.contains(EXCEPT);
    }

    /** The prefix of a text. */
    public static String withoutExceptions(String text) {
        return hasExceptions(text) ? text.substring(0, text.indexOf(EXCEPT)) : text;
    }

    public static List<String> exceptionsOf(String text) {
        return Arrays.stream(text.split(EXCEPT, -1)).skip(1).toList();
    }

    /** A text for people: {@code "stats:" except "stats:hits:"}. */
    public static String describe(String text) {
        return '"' + text.replace(EXCEPT, "\" except \"") + '"';
    }

    private boolean overlap(int one, int other) {
        return (databases[one] == ALL_DATABASES || isIn(other, databases[one])) && sharesKeys(one, beginnings[other]);
    }

    // ---- prefixes

    public boolean isEmpty() {
        return beginnings.length == 0;
    }

    public boolean hasSameTexts(KeyPrefixes other) {
        return texts.equals(other.texts);
    }

    public int count() {
        return beginnings.length;
    }

    /** As the constructor got it. */
    public String text(int prefix) {
        return texts.get(prefix);
    }

    /** Whether keys of a database can have a prefix. */
    public boolean isIn(int prefix, int database) {
        return databases[prefix] == ALL_DATABASES || databases[prefix] == database;
    }

    /** The number of a prefix that the config has; {@link #NONE} if it does not. */
    public int number(String text) {
        return texts.indexOf(text);
    }

    /** The prefix of a key, which stands in an array; {@link #NONE} if it has none. */
    public int find(int database, byte[] bytes, int from, int length) {
        int found = NONE;
        for (int i = 0; i < beginnings.length; i++) {
            byte[] beginning = beginnings[i];
            boolean fits = beginning.length <= length && isIn(i, database);
            for (int at = 0; fits && at < beginning.length; at++) {
                fits = beginning[at] == bytes[from + at];
            }
            if (fits && (found == NONE || rank(i) > rank(found)) && !isExcepted(i, database, bytes, from, length)) {
                found = i;
            }
        }
        return found;
    }

    private boolean isExcepted(int prefix, int database, byte[] bytes, int from, int length) {
        KeyPrefixes except = exceptions[prefix];
        return except != null && except.find(database, bytes, from, length) != NONE;
    }

    /** The prefix of a key, by its {@linkplain EscapedKey#address address}; {@link #NONE} if it has none. */
    public int find(byte[] address) {
        int from = EscapedKey.isAddress(address) ? EscapedKey.PREFIX_BYTES : 0;
        return find(EscapedKey.database(address), address, from, address.length - from);
    }

    /** Whether a key that begins with these bytes can have one of the prefixes. */
    public boolean overlaps(int database, byte[] beginning) {
        for (int i = 0; i < beginnings.length; i++) {
            if (isIn(i, database) && sharesKeys(i, beginning) && !isExcepted(i, database, beginning, 0, beginning.length)) {
                return true;
            }
        }
        return false;
    }

    private boolean sharesKeys(int prefix, byte[] beginning) {
        int length = Math.min(beginning.length, beginnings[prefix].length);
        return Arrays.equals(beginning, 0, length, beginnings[prefix], 0, length);
    }

    /** All keys of a database stay together, although some of them have a prefix of their own elsewhere. */
    private int rank(int prefix) {
        return beginnings[prefix].length + (databases[prefix] == ALL_DATABASES ? 0 : 1 << 16);
    }

    /** The prefix that all keys of a database have, so that commands without a key belong to it, too; {@link #NONE} if there is none. */
    public int find(int database) {
        int found = NONE;
        for (int i = 0; i < beginnings.length; i++) {
            KeyPrefixes except = exceptions[i];
            boolean hasAll = isIn(i, database) && beginnings[i].length == 0 && (except == null || !except.overlaps(database, beginnings[i]));
            found = hasAll && (found == NONE || rank(i) > rank(found)) ? i : found;
        }
        return found;
    }
}
