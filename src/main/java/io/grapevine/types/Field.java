package io.grapevine.types;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.ContentHash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One field of a hash, or one element of a set, with its cells. It has one cell, unless several nodes wrote it at the same
 * time.
 *
 * <p>Fields are ordered by name, as unsigned bytes.
 */
final class Field implements Packable<Field> {

    /** The part of a field in the tree around it. */
    private static final int OVERHEAD_BYTES = 8;
    private static final Cell NO_CELL = new Cell(new Writer(0, 0), 0, null, null);

    /** A {@linkplain ChunkedBytes stored} byte string. */
    private final Object name;
    private final Cell newest;
    /** Cells that were written at the same time as the newest one, newest first. */
    private final List<Cell> others;

    private Field(Object name, Cell newest, List<Cell> others) {
        this.name = name;
        this.newest = newest;
        this.others = others;
    }

    /** @param cells newest first, at least one */
    static Field of(byte[] name, List<Cell> cells) {
        return ofStored(ChunkedBytes.store(name), cells);
    }

    private static Field ofStored(Object name, List<Cell> cells) {
        return new Field(name, cells.get(0), List.copyOf(cells.subList(1, cells.size())));
    }

    static Field of(byte[] name, Cell cell) {
        return new Field(ChunkedBytes.store(name), cell, List.of());
    }

    /** A field that shares this name, and has another cell. */
    Field with(Cell cell) {
        return new Field(name, cell, List.of());
    }

    /** This field, with the name object of one that has an equal name. */
    Field sharingNameOf(Field other) {
        return new Field(other.name, newest, others);
    }

    /** Creates a field without content, to look up the one with this name. */
    static Field probe(byte[] name) {
        return new Field(name, NO_CELL, List.of());
    }

    @Override
    public byte[] name() {
        return ChunkedBytes.array(name);
    }

    /** The name, for the methods of {@link ChunkedBytes}. */
    Object storedName() {
        return name;
    }

    Cell newest() {
        return newest;
    }

    boolean hasOneCell() {
        return others.isEmpty();
    }

    /** All cells, newest first. */
    List<Cell> cells() {
        if (others.isEmpty()) {
            return List.of(newest);
        }
        List<Cell> cells = new ArrayList<>(1 + others.size());
        cells.add(newest);
        cells.addAll(others);
        return cells;
    }

    /** What readers see, and the next write starts from. */
    Cell content() {
        return others.isEmpty() ? newest : Cell.combined(cells());
    }

    /** Returns the field without the cells that another replica has seen and does not have; null if none is left. */
    @Nullable Field unseenBy(Writers seen) {
        if (others.isEmpty()) {
            return seen.contains(newest) ? null : this;
        }
        List<Cell> left = cells().stream().filter(cell -> !seen.contains(cell)).toList();
        return left.isEmpty() ? null : left.size() == 1 + others.size() ? this : ofStored(name, left);
    }

    /**
     * Merges two versions of a field. A cell stays if both have it, or if the one that lacks it has never seen it.
     *
     * @param mySeen what the replica with this version has seen
     * @param otherSeen what the replica with the other version has seen
     */
    @Nullable Field join(Writers mySeen, Field other, Writers otherSeen) {
        if (others.isEmpty() && other.others.isEmpty() && newest.hasSameId(other.newest)) {
            return Cell.sameOf(newest, other.newest) == newest ? this : other;
        }
        List<Cell> left = new ArrayList<>();
        for (Cell cell : cells()) {
            Cell same = other.find(cell);
            if (same != null) {
                left.add(Cell.sameOf(cell, same));
            } else if (!otherSeen.contains(cell)) {
                left.add(cell);
            }
        }
        for (Cell cell : other.cells()) {
            if (find(cell) == null && !mySeen.contains(cell)) {
                left.add(cell);
            }
        }
        left.sort(Cell.NEWEST_FIRST);
        return left.isEmpty() ? null : ofStored(name, left);
    }

    private @Nullable Cell find(Cell like) {
        for (Cell cell : cells()) {
            if (cell.hasSameId(like)) {
                return cell;
            }
        }
        return null;
    }

    /** A hash over all that the field contains. */
    long hash() {
        long hash = hash(ContentHash.ofStored(name), newest.hash());
        for (Cell cell : others) {
            hash = ContentHash.of(hash, cell.hash(), 1);
        }
        return hash;
    }

    /** The {@link #hash()} of a field with one cell. */
    static long hash(long nameHash, long cellHash) {
        return ContentHash.of(nameHash, cellHash, 0);
    }

    /** About how much memory the field takes, the same on all nodes. */
    int weightBytes() {
        return packedBytes() + OVERHEAD_BYTES;
    }

    /** The bytes of the name and of the texts that are encoded as they are. The encoded field is never shorter. */
    long textBytes() {
        long bytes = (long) ChunkedBytes.length(name) + newest.textBytes();
        for (int i = 0; i < others.size(); i++) {
            bytes += others.get(i).textBytes();
        }
        return bytes;
    }

    @Override
    public boolean hasLongName() {
        return ChunkedBytes.length(name) > Leaf.MAX_PACKED_NAME_BYTES;
    }

    @Override
    public Field guide() {
        return newest == NO_CELL ? this : with(NO_CELL);
    }

    @Override
    public int sameBeginning(Field other) {
        return ByteOrders.sameBeginning(ChunkedBytes.prefix(name), ChunkedBytes.prefix(other.name));
    }

    @Override
    public long head(int from) {
        return ByteOrders.head(ChunkedBytes.prefix(name), from);
    }

    @Override
    public Packing<Field> packing() {
        return FieldPacking.EMPTY;
    }

    @Override
    public int packedBytes() {
        int bytes = ChunkedBytes.length(name) + 2 + newest.packedBytes();
        for (Cell cell : others) {
            bytes += cell.packedBytes();
        }
        return bytes;
    }

    @Override
    public boolean isSame(Field other) {
        return newest.isSame(other.newest) && others.size() == other.others.size() && ChunkedBytes.equal(name, other.name) && areSame(others, other.others);
    }

    private static boolean areSame(List<Cell> cells, List<Cell> others) {
        for (int i = 0; i < cells.size(); i++) {
            if (!cells.get(i).isSame(others.get(i))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int compareTo(Field other) {
        return ChunkedBytes.compare(name, other.name);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Field field && ChunkedBytes.equal(name, field.name);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(name());
    }
}
