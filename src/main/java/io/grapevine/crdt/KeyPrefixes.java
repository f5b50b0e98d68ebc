package io.grapevine.crdt;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Beginnings of keys that live elsewhere: in the Raft log ({@code redis.strong}) or on a server ({@code sources}). A text such as {@code bull:} is for all
 * databases, {@code @1} for all keys of database 1, and {@code @1:bull:} for some of them. Of several that fit, one for the database counts, and then the
 * longest. Immutable.
 */
public final class KeyPrefixes {

    /** No prefix. */
    public static final int NONE = -1;

    private static final Pattern FORM = Pattern.compile("@(0|[1-9][0-9]{0,3})(?::(.*))?", Pattern.DOTALL);
    private static final int ALL_DATABASES = -1;

    private final List<String> texts;
    private final int[] databases;
    private final byte[][] beginnings;

    public KeyPrefixes(List<String> texts) {
        this.texts = List.copyOf(texts);
        this.databases = new int[texts.size()];
        this.beginnings = new byte[texts.size()][];
        for (int i = 0; i < databases.length; i++) {
            Matcher form = FORM.matcher(texts.get(i));
            boolean isOfOne = form.matches();
            databases[i] = isOfOne ? Integer.parseInt(form.group(1)) : ALL_DATABASES;
            String beginning = !isOfOne ? texts.get(i) : form.group(2) == null ? "" : form.group(2);
            beginnings[i] = beginning.getBytes(StandardCharsets.UTF_8);
        }
    }

    public boolean isEmpty() {
        return beginnings.length == 0;
    }

    public int count() {
        return beginnings.length;
    }

    /** As the config has it. */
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
            if (fits && (found == NONE || rank(i) > rank(found))) {
                found = i;
            }
        }
        return found;
    }

    /** The prefix of a key, by its {@linkplain EscapedKey#address address}; {@link #NONE} if it has none. */
    public int find(byte[] address) {
        int from = EscapedKey.isAddress(address) ? EscapedKey.PREFIX_BYTES : 0;
        return find(EscapedKey.database(address), address, from, address.length - from);
    }

    /** Whether a key that begins with these bytes can have one of the prefixes. */
    public boolean overlaps(int database, byte[] beginning) {
        for (int i = 0; i < beginnings.length; i++) {
            int length = Math.min(beginning.length, beginnings[i].length);
            if (isIn(i, database) && Arrays.equals(beginning, 0, length, beginnings[i], 0, length)) {
                return true;
            }
        }
        return false;
    }

    /** All keys of a database stay together, although some of them have a prefix of their own elsewhere. */
    private int rank(int prefix) {
        return beginnings[prefix].length + (databases[prefix] == ALL_DATABASES ? 0 : 1 << 16);
    }

    /** The prefix that all keys of a database have, so that commands without a key belong to it, too; {@link #NONE} if there is none. */
    public int find(int database) {
        return find(database, new byte[0], 0, 0);
    }
}
