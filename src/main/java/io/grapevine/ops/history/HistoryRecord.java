package io.grapevine.ops.history;

import org.jspecify.annotations.Nullable;

/**
 * One record about a key, or about a {@link Gap}.
 *
 * @param index its number in the log, from 0 on
 * @param clock the writer's hybrid clock; for a gap at its end
 * @param json the record as it is in the log: one JSON object
 */
public record HistoryRecord(long index, long clock, String json) {

    /** What the record says if it is about a gap; null if it is about the key. */
    @Nullable Gap gap() {
        return json.startsWith("{\"op\":\"" + Gap.OP + '"') ? Gap.of(index, RecordReader.fields(json)) : null;
    }
}
