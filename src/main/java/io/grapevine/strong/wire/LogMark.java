package io.grapevine.strong.wire;

/**
 * A position in the log of one group. A position alone is ambiguous, because the two sides of a partition can give
 * their groups the same generation.
 *
 * @param groupTag the {@linkplain Group#tag tag} of the group; 0 if it is not known
 */
public record LogMark(long groupTag, Position position) {

    public static LogMark read(Input in) {
        return new LogMark(in.i64(), Position.read(in));
    }

    public void write(Output out) {
        position.write(out.i64(groupTag));
    }

    /** Whether the other mark is in the same log, and no later than this one. */
    public boolean covers(LogMark other) {
        return groupTag == other.groupTag
                && position.generation() == other.position.generation()
                && position.compareTo(other.position) >= 0;
    }
}
