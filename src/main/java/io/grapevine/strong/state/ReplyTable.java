package io.grapevine.strong.state;

import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Payload;
import io.grapevine.strong.wire.Slot;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The last request of each slot that has changed something, with its replies. The table is part of the replicated state, and a row commits in the same record
 * as the effects of its request. So any later leader knows whether a request has run.
 */
public final class ReplyTable {

    /** Past it, the slot that was not used for longest is forgotten. */
    private static final int MAX_SLOTS = 50_000;

    /**
     * @param replies null if they were dropped for lack of room
     * @param entryNumber the last number that the leader had issued when the request ran
     */
    public record Row(Slot slot, long number, long entryNumber, @Nullable Payload replies) {

        static Row read(Input in) {
            return new Row(new Slot(in.i64(), in.i32()), in.i64(), in.i64(), in.flag() ? Payload.read(in) : null);
        }

        public void write(Output out) {
            out.i64(slot.run()).i32(slot.index()).i64(number).i64(entryNumber).flag(replies != null);
            if (replies != null) {
                out.bytes(replies.bytes());
            }
        }

        Row withoutReplies() {
            return new Row(slot, number, entryNumber, null);
        }

        int size() {
            return replies == null ? 0 : replies.size();
        }
    }

    /** Both have the oldest first. */
    private final Map<Slot, Row> rows = new LinkedHashMap<>();
    private final Set<Slot> withReplies = new LinkedHashSet<>();
    private final long maxBytes;
    private long bytes;
    /** The highest {@link Row#entryNumber} of a forgotten row. */
    private long forgottenNumber;

    /** @param maxBytes past it, the oldest replies are dropped. Their requests still count as run */
    ReplyTable(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    long bytes() {
        return bytes;
    }

    public @Nullable Row get(Slot slot) {
        return rows.get(slot);
    }

    /** Whether a request may have run although its slot has no row, given the last entry number that its sender knew when it first sent it. */
    public boolean mayHaveForgotten(long sinceNumber) {
        return forgottenNumber > 0 && forgottenNumber >= sinceNumber;
    }

    void put(Row row) {
        remove(row.slot);
        rows.put(row.slot, row);
        withReplies.add(row.slot);
        bytes += row.size();
        while (bytes > maxBytes && withReplies.size() > 1) {
            Row oldest = Objects.requireNonNull(rows.get(withReplies.iterator().next()));
            withReplies.remove(oldest.slot);
            rows.put(oldest.slot, oldest.withoutReplies());
            bytes -= oldest.size();
        }
        if (rows.size() > MAX_SLOTS) {
            Row oldest = rows.values().iterator().next();
            forgottenNumber = Math.max(forgottenNumber, oldest.entryNumber);
            remove(oldest.slot);
        }
    }

    private void remove(Slot slot) {
        Row old = rows.remove(slot);
        withReplies.remove(slot);
        bytes -= old == null ? 0 : old.size();
    }

    /**
     * @param includesReplies false for a file, which should not keep values that were removed. It still tells which requests have run, because nodes that
     *     outlive the voters repeat them
     */
    void write(Output out, boolean includesReplies) {
        out.i64(forgottenNumber).list(includesReplies ? rows.values() : rows.values().stream().map(Row::withoutReplies).toList(), Row::write);
    }

    /** Replaces the table by one that was {@linkplain #write written}. */
    void read(Input in) {
        rows.clear();
        withReplies.clear();
        bytes = 0;
        forgottenNumber = in.i64();
        in.list(Row::read).forEach(this::put);
    }
}
