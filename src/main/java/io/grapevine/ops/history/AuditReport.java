package io.grapevine.ops.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the audit of a log has found.
 *
 * @param name the name of the log; null if it cannot be told
 * @param publicKey the key that the checkpoint was checked with; null as for the name
 * @param size how many records are signed
 * @param rootHash the root of their tree, in Base64; empty if it cannot be told
 * @param firstIndex the number of the first record that was not deleted because of its age
 * @param missing how many writes are known to be missing, because the log could not be written
 * @param gaps when that was
 * @param unsignedBytes how many bytes stand behind the signed ones. A process that was killed, or still runs, has written them.
 * @param kills how often the node has ended without signing its last records
 * @param damage null if all is as it was signed
 */
public record AuditReport(@Nullable String name, @Nullable String publicKey, long size, String rootHash, long firstIndex, long missing, List<Gap> gaps,
        long unsignedBytes, long kills, @Nullable Damage damage) {

    /** What became of an earlier checkpoint. */
    public enum Comparison {
        /** The log still begins with all that the checkpoint has signed. */
        CONTAINED,
        /** The log was rewritten since. */
        DIFFERENT,
        /** The records of that time were deleted because of their age, so nobody can tell. */
        TOO_OLD
    }
}
