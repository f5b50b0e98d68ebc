package io.grapevine.strong.state;

import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Payload;
import io.grapevine.strong.wire.Position;

/**
 * Some entries of a {@link Backup} on their way to the leader. A part with {@code after == upTo} only announces the backup.
 *
 * @param ancestry and {@code position} identify the backup
 * @param lastNumber the last number that was issued before the backup
 * @param after the part has all entries with a higher number, up to {@code upTo}. Atomic keys and locks are numbered on from {@code lastNumber}
 * @param entries as {@link Effects}, with ttls that count from the arrival
 */
public record BackupPart(Ancestry ancestry, Position position, long lastNumber, long after, long upTo, Payload entries) {

    public static BackupPart read(Input in) {
        return new BackupPart(Ancestry.read(in), Position.read(in), in.i64(), in.i64(), in.i64(), Payload.read(in));
    }

    public void write(Output out) {
        ancestry.write(out);
        position.write(out);
        out.i64(lastNumber).i64(after).i64(upTo).bytes(entries.bytes());
    }

    public boolean isAnnouncement() {
        return after == upTo;
    }
}
