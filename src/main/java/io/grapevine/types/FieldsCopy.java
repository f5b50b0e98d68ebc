package io.grapevine.types;

import io.grapevine.base.ContentHash;
import java.lang.ref.WeakReference;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * Copies the fields of a value for another key, as if one write had made them all. Nearly all of the work does not depend on that write, so it can be done
 * beforehand, in slices and without the node's lock: packed leaves name their writer by its place, and count time from its first
 * write. For one thread, until all is prepared.
 */
public final class FieldsCopy {

    /** Each takes about a millisecond. */
    private static final int SLICE_FIELDS = 4_096;
    private static final Writer PLACEHOLDER = Write.LATER.newWriter();

    private final Fields source;
    private final TreeRow<Field> leaves;
    /** For each field what its hash is made of, beside the write. */
    private final long[] nameHashes;
    private final long[] textHashes;
    private final boolean[] hasText;
    private int copied;
    private long weightBytes;
    private long textBytes;
    private @Nullable Tree<Field> tree;

    FieldsCopy(Fields source) {
        this.source = source;
        LeafWriter<Field> writer = new LeafWriter<>(null);
        this.leaves = new TreeRow<>(source.size() >= TypedValue.LARGE_FIELDS ? writer.packing() : writer);
        leaves.expect(Math.max(1, source.size()));
        this.nameHashes = new long[source.size()];
        this.textHashes = new long[source.size()];
        this.hasText = new boolean[source.size()];
    }

    /** Begins to prepare a {@linkplain TypedValue#copy copy} of a value. That uses it once it is complete, while the caller keeps it. */
    public static FieldsCopy prepare(TypedValue value) {
        return new FieldsCopy(value.fields());
    }

    /** Whether this prepares the copy of a value. */
    public boolean isOf(TypedValue value) {
        return value.fields() == source;
    }

    /** Does one slice of the work. Returns false if nothing is left. */
    public boolean step() {
        if (copied == source.size()) {
            return false;
        }
        source.visit(copied, Math.min(source.size(), copied + SLICE_FIELDS), this::add);
        if (copied == source.size()) {
            tree = leaves.tree();
            // Nothing changes from here on, so any thread may use it.
            source.setPreparedCopy(new WeakReference<>(this));
        }
        return copied < source.size();
    }

    private void add(Field field) {
        Cell content = field.content();
        BigDecimal total = content.sum() == null ? null : content.total();
        Field plain = field.with(total == null
                ? content.rewritten(PLACEHOLDER, PLACEHOLDER.since()) : new Cell(PLACEHOLDER, PLACEHOLDER.since(), Decimals.text(total), null));
        Object text = plain.newest().storedText();
        leaves.add(plain);
        nameHashes[copied] = ContentHash.ofStored(field.storedName());
        textHashes[copied] = text == null ? 0 : ContentHash.ofStored(text);
        hasText[copied++] = text != null;
        weightBytes += plain.weightBytes();
        textBytes += plain.textBytes();
    }

    /** Returns the copy, after doing what is left to prepare. */
    Fields writtenBy(Write write) {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = step();
        }
        Writer writer = write.newWriter();
        Cell cell = new Cell(writer, write.timestamp(), null, null);
        long cellHash = cell.hash();
        long hash = 0;
        for (int i = 0; i < copied; i++) {
            hash += Field.hash(nameHashes[i], hasText[i] ? Cell.hashWithText(cellHash, textHashes[i]) : cellHash);
        }
        Tree<Field> written = tree == null ? null : stamped(tree, cell, FieldPacking.EMPTY.including(Field.of(new byte[0], cell)));
        return new Fields(Writers.NONE.with(writer, write.timestamp()), written, new Sums(hash, weightBytes, textBytes, weightBytes));
    }

    /** The same node with the writer and the time of a cell. */
    private static Tree<Field> stamped(Tree<Field> node, Cell cell, Packing<Field> packing) {
        if (node instanceof PackedLeaf<Field> leaf) {
            return leaf.readBy(packing);
        }
        if (node instanceof InnerNode<Field> inner) {
            return inner.withChildren(child -> stamped(child, cell, packing));
        }
        Leaf<Field> leaf = (Leaf<Field>) node;
        Object[] fields = leaf.items().stream()
                .map(field -> field.with(field.newest().rewritten(cell.writer(), cell.timestamp())))
                .toArray();
        return new PlainLeaf<>(fields, leaf.writer().isPacking() ? packing : null);
    }
}
