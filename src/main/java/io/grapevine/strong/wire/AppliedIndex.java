package io.grapevine.strong.wire;

/**
 * A question whether the receiver has applied the log of a group up to an index, or the answer that the sender has.
 *
 * @param isQuestion if so, the receiver answers as soon as it has applied that much
 */
public record AppliedIndex(Group group, long index, boolean isQuestion) {

    public static AppliedIndex read(Input in) {
        return new AppliedIndex(Group.read(in), in.i64(), in.flag());
    }

    public void write(Output out) {
        group.write(out);
        out.i64(index).flag(isQuestion);
    }
}
