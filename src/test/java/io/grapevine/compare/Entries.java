package io.grapevine.compare;

import java.util.Locale;

/** The entries of the comparisons with many entries: keys of 16 bytes, values of 100 bytes that do not compress, and a ttl. */
final class Entries {

    static final int KEY_BYTES = 16;
    static final int VALUE_BYTES = 100;
    private static final int TTL_SECONDS = 36_000;
    private static final int FIELDS = 10;

    private Entries() {}

    static String key(long number) {
        return String.format(Locale.ROOT, "key-%012d", number);
    }

    /** Letters and digits, different for each number. */
    static String value(long number) {
        StringBuilder value = new StringBuilder(VALUE_BYTES);
        long state = number * 0x9e3779b97f4a7c15L + 1;
        while (value.length() < VALUE_BYTES) {
            state ^= state << 13;
            state ^= state >>> 7;
            state ^= state << 17;
            value.append(Character.forDigit((int) (state >>> 59), 36));
        }
        return value.toString();
    }

    static byte[] put(long number) {
        return Requests.putFor(TTL_SECONDS + "s", key(number), value(number));
    }

    static byte[] delete(long number) {
        return Requests.delete(key(number));
    }

    /** The command that writes the entry to Redis. */
    static String set(long number) {
        return "SET " + key(number) + " " + value(number) + " EX " + TTL_SECONDS + "\r\n";
    }

    /** The command that writes a hash with 10 fields of 8 + 20 bytes. Its values are different for each number. */
    static String hset(String key, long number) {
        StringBuilder command = new StringBuilder("HSET ").append(key);
        for (int field = 0; field < FIELDS; field++) {
            command.append(String.format(Locale.ROOT, " field-%02d %020d", field, number * FIELDS + field));
        }
        return command.append("\r\n").toString();
    }
}
