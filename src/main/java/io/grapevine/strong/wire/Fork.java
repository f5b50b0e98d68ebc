package io.grapevine.strong.wire;

/**
 * The state from which a group was founded. A node that has got further in the predecessor holds writes that the group lacks.
 *
 * @param parentTag the {@linkplain Group#tag tag} of the predecessor; 0 if the founder had its state from a file, or had none
 */
public record Fork(long parentTag, Position position) {

    static Fork read(Input in) {
        return new Fork(in.i64(), Position.read(in));
    }

    void write(Output out) {
        position.write(out.i64(parentTag));
    }

    /** Whether the founder had all records of a group up to a position. */
    public boolean includes(Group group, Position end) {
        return (parentTag == 0 || parentTag == group.tag()) && end.generation() == position.generation() && end.compareTo(position) <= 0;
    }
}
