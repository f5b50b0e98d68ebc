package io.grapevine.ops.history;

import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes of a node that are missing in its log, because the log could not be written.
 *
 * @param index the number of the record that says so; of the next record, if none could be written since
 * @param time when the first of them was made
 * @param until when the last one was made; null if the log cannot be written yet
 * @param missing how many there are; null if nobody knows, because the node ended before it could write that
 */
public record Gap(long index, String time, @Nullable String until, @Nullable Long missing) {

    static final String OP = "gap";
    /** The hybrid clock has Unix milliseconds above so many bits. */
    private static final int CLOCK_SHIFT = 16;

    static Gap of(long index, Map<String, String> fields) {
        String until = fields.get("until");
        String missing = fields.get("missing");
        return new Gap(index, fields.getOrDefault("time", ""), until == null ? null : Instant.ofEpochMilli(Long.parseLong(until) >>> CLOCK_SHIFT).toString(),
                missing == null ? null : Long.valueOf(missing));
    }

    /** That the log has been failing since this time. */
    static Gap open(long index, long sinceMillis) {
        return new Gap(index, Instant.ofEpochMilli(sinceMillis).toString(), null, null);
    }

    static long clock(long wallMillis) {
        return wallMillis << CLOCK_SHIFT;
    }
}
