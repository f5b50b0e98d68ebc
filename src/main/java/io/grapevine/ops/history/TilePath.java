package io.grapevine.ops.history;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of a tile or of a bundle of records, as c2sp.org/tlog-tiles defines it, such as {@code 0/x001/234.p/17}.
 *
 * @param level {@link #ENTRIES} for records
 * @param number how many tiles are left of it
 * @param width how many hashes or records it has
 */
record TilePath(int level, long number, int width) {

    static final int ENTRIES = -1;

    private static final Pattern PATH =
            Pattern.compile("(entries|[0-7])/((?:x[0-9]{3}/){0,4}[0-9]{3})(?:\\.p/([1-9][0-9]{0,2}))?");

    /** Returns null if this names no tile that a log could have. */
    static @Nullable TilePath parse(String text) {
        Matcher parts = PATH.matcher(text);
        if (!parts.matches() || parts.group(2).startsWith("x000")) {
            return null;
        }
        int width = parts.group(3) == null ? LogFiles.TILE : Integer.parseInt(parts.group(3));
        if (parts.group(3) != null && width >= LogFiles.TILE) {
            return null;
        }
        int level = parts.group(1).equals("entries") ? ENTRIES : Integer.parseInt(parts.group(1));
        return new TilePath(level, Long.parseLong(parts.group(2).replaceAll("[x/]", "")), width);
    }

    /** The number of its first hash or record. */
    long first() {
        return number * LogFiles.TILE;
    }
}
