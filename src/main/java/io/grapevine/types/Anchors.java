package io.grapevine.types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the members of a removed object out of the next object in the same place.
 *
 * <p>An object that a merge patch creates has a {@linkplain DocumentNames#sharedId shared id}, so that nodes which create it concurrently fill one object. But
 * an object that is created after a removal gets that id, too. Each creation leaves a cell in the object's field: an <i>incarnation</i>. With each write to a
 * member, the writer also rewrites its <i>anchor</i>, a hidden field that names the incarnation it writes to. A member that outlives a concurrent removal
 * therefore comes with an anchor whose incarnation is gone. Such a member is an <i>orphan</i>: readers skip it, and the next write to the object removes it. A
 * removed cell never returns, so neither does an orphan.
 *
 * <p>A generation number in the id would need a tombstone for each removed object, and two nodes that had seen different removals would not fill the same
 * object.
 *
 * <p>An instance holds the broken anchors of one object. Nodes of the last release carry anchors along, but neither read nor write them.
 */
final class Anchors {

    static final Anchors INTACT = new Anchors(List.of());

    /** The cells of the anchors whose incarnation is gone. */
    private final List<Cell> broken;

    private Anchors(List<Cell> broken) {
        this.broken = broken;
    }

    /** @param object the field of an object with this shared id, without orphans */
    static Anchors of(Fields fields, Field object, byte[] id) {
        byte[] prefix = DocumentNames.anchorPrefix(id);
        List<Cell> broken = new ArrayList<>();
        fields.visit(fields.rank(prefix), fields.rank(DocumentNames.behind(prefix)), anchor -> {
            if (!holds(anchor.newest(), object)) {
                broken.add(anchor.newest());
            }
        });
        return broken.isEmpty() ? INTACT : new Anchors(broken);
    }

    /**
     * Rewrites the anchor of a write. It stays with its incarnation as long as that lives. The caller has removed all orphans.
     *
     * @param object as for {@link #of}
     */
    static Fields renew(Fields fields, Write write, Field object, byte[] id) {
        byte[] name = name(id, fields.writers().writer(write));
        Field anchor = fields.find(name);
        if (anchor == null) {
            return withoutUnused(fields, write, id).set(write, name, text(object.newest()));
        } else if (!holds(anchor.newest(), object)) {
            return fields.set(write, name, text(object.newest()));
        }
        return anchor.newest().timestamp() == write.timestamp() ? fields : fields.set(write, name, anchor.newest().text());
    }

    /**
     * Removes the anchors of writers that have no cell in any member, once they are the majority. Every version without
     * such an anchor has seen the end of those cells, and the writer's next write brings a new anchor.
     */
    private static Fields withoutUnused(Fields fields, Write write, byte[] id) {
        byte[] prefix = DocumentNames.anchorPrefix(id);
        int firstAnchor = fields.rank(prefix);
        int anchorsEnd = fields.rank(DocumentNames.behind(prefix));
        int firstMember = fields.rank(id);
        int membersEnd = fields.rank(DocumentNames.behind(id));
        if (anchorsEnd - firstAnchor <= 2 * (membersEnd - firstMember)) {
            return fields;
        }
        Set<Writer> used = new TreeSet<>();
        fields.visit(firstMember, membersEnd, member -> member.cells().forEach(cell -> used.add(cell.writer())));
        SortedSet<Field> unused = new TreeSet<>();
        fields.visit(firstAnchor, anchorsEnd, anchor -> {
            if (!used.contains(anchor.newest().writer())) {
                unused.add(anchor);
            }
        });
        return fields.removeAll(write, unused);
    }

    private static boolean holds(Cell anchor, Field object) {
        for (Cell incarnation : object.cells()) {
            if (Arrays.equals(anchor.text(), text(incarnation))) {
                return true;
            }
        }
        return false;
    }

    private static byte[] name(byte[] id, Writer writer) {
        return DocumentNames.name(DocumentNames.anchorPrefix(id), bytes(writer.hash(0)));
    }

    private static byte[] text(Cell incarnation) {
        return DocumentText.hidden(bytes(incarnation.writer().hash(incarnation.timestamp())));
    }

    private static byte[] bytes(long hash) {
        byte[] bytes = new byte[Long.BYTES];
        GrowingBytes.FIXED_64.set(bytes, 0, hash);
        return bytes;
    }

    boolean areIntact() {
        return broken.isEmpty();
    }

    /** The names of the broken anchors. */
    List<byte[]> brokenNames(byte[] id) {
        return broken.stream().map(anchor -> name(id, anchor.writer())).toList();
    }

    /** Returns a member without its orphaned cells: the same object if it has none, and null if it has no others. */
    @Nullable Field withoutOrphans(@Nullable Field member) {
        if (member == null || broken.isEmpty() || member.cells().stream().noneMatch(this::isOrphan)) {
            return member;
        }
        List<Cell> rest = member.cells().stream().filter(cell -> !isOrphan(cell)).toList();
        return rest.isEmpty() ? null : Field.of(member.name(), rest);
    }

    private boolean isOrphan(Cell cell) {
        return broken.stream().anyMatch(anchor -> anchor.writer().equals(cell.writer()) && cell.timestamp() <= anchor.timestamp());
    }
}
