package io.grapevine.strong.wire;

import java.util.Comparator;

/** How far a node has got in the history of strong keys. Within one generation, this is the order by which Raft elects leaders. */
public record Position(long generation, int term, long index) implements Comparable<Position> {

    /** The position of a node that has never had strong keys. */
    public static final Position NONE = new Position(0, 0, 0);

    private static final Comparator<Position> ORDER =
            Comparator.comparingLong(Position::generation).thenComparingInt(Position::term).thenComparingLong(Position::index);

    public static Position read(Input in) {
        return new Position(in.i64(), in.i32(), in.i64());
    }

    public void write(Output out) {
        out.i64(generation).i32(term).i64(index);
    }

    @Override
    public int compareTo(Position other) {
        return ORDER.compare(this, other);
    }
}
