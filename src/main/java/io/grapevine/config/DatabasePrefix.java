package io.grapevine.config;

import java.util.regex.Matcher;

/**
 * The keys that a prefix of strong keys selects, such as {@code bull:} or {@code @1:bull:}.
 *
 * @param database {@link #ALL_DATABASES}, or the only one
 */
record DatabasePrefix(int database, String beginning) {

    static final int ALL_DATABASES = -1;

    static DatabasePrefix parse(String text) {
        Matcher form = RedisConfig.OF_DATABASE.matcher(text);
        return form.matches() ? new DatabasePrefix(Integer.parseInt(form.group(1)), form.group(2) == null ? "" : form.group(2))
                : new DatabasePrefix(ALL_DATABASES, text);
    }

    /** Whether it selects all keys that the other one selects. */
    boolean covers(DatabasePrefix other) {
        return (database == ALL_DATABASES || database == other.database) && other.beginning.startsWith(beginning);
    }

    /** Whether both select some key. */
    boolean overlaps(DatabasePrefix other) {
        return (database == ALL_DATABASES || other.database == ALL_DATABASES || database == other.database)
                && (other.beginning.startsWith(beginning) || beginning.startsWith(other.beginning));
    }
}
