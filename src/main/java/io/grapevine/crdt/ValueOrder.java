package io.grapevine.crdt;

import io.grapevine.base.Origin;
import io.grapevine.base.ValueId;
import io.grapevine.base.VersionContext;
import io.grapevine.store.block.EntryKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of two versions of a key wins, by the {@linkplain ValueId values} that they belong to. Thread-safe.
 *
 * <pre>
 * two versions                                                 result
 * of one type, and one's value has ended the other's           that one wins
 * of one type, and of one value or of two that can merge       both stay, and clients see them merged
 * any others                                                   the value that began later wins
 * </pre>
 *
 * <p>Ranking by the beginning is a total order that follows causality. So all nodes pick the same winner, and a late
 * change to an overwritten value cannot displace its successor.
 */
public final class ValueOrder {

    private volatile CopyReader reader;

    public ValueOrder(CopyReader reader) {
        this.reader = reader;
    }

    void setReader(CopyReader copyReader) {
        reader = copyReader;
    }

    CopyReader reader() {
        return reader;
    }

    public ValueId idOf(Version version) {
        if (version.kind() != EntryKind.TYPED) {
            ValueId id = ValueId.ofPut(version.timestamp(), version.origin());
            return version.creation() == 0 ? id : id.createdAt(version.creation());
        }
        VersionContext context = version.context(reader);
        return context != null ? context.id() : ValueId.ofChange(version.timestamp(), 0, List.of());
    }

    /** As {@link VersionContext#contains}; false unless both are readable versions of one type. */
    public boolean contains(Version one, Version other) {
        VersionContext mine = one.context(reader);
        VersionContext theirs = other.context(reader);
        return mine != null && theirs != null && one.isSameType(other) && mine.contains(theirs);
    }

    /** Whether changes have created both versions, and they share no write. Backdated beginnings may still be equal. */
    boolean areUnrelated(Version one, Version other) {
        if (idOf(one).isExclusive() || idOf(other).isExclusive()) {
            return false;
        }
        VersionContext mine = one.context(reader);
        VersionContext theirs = other.context(reader);
        return mine != null && theirs != null && !mine.overlaps(theirs);
    }

    /** As {@link VersionContext#lastWrite}. */
    long lastWrite(Version version, Origin run) {
        VersionContext context = version.context(reader);
        return context == null ? 0 : context.lastWrite(run);
    }

    /**
     * The versions that add something to what clients see. That leaves out tombstones, and each version that a
     * tombstone or a later version contains: during a repair, those arrive before the news that they have replaced it.
     */
    public <V extends Version> List<V> current(List<V> versions) {
        return versions.stream()
                .filter(version ->
                        !version.isEmptied() && versions.stream().noneMatch(other -> supersedes(other, version)))
                .toList();
    }

    private boolean supersedes(Version one, Version other) {
        return (one.isEmptied() || one.timestamp() > other.timestamp()) && contains(one, other);
    }

    /** Returns a positive number if the first version wins, a negative one if it loses, and 0 if both stay. */
    public int compare(Version one, Version other) {
        ValueId mine = idOf(one);
        ValueId theirs = idOf(other);
        if (one.isSameType(other)) {
            if (mine.ends(theirs) || theirs.ends(mine)) {
                return Boolean.compare(mine.ends(theirs), theirs.ends(mine));
            } else if (mine.isSameValue(theirs) || !mine.isExclusive() && !theirs.isExclusive()) {
                return 0;
            }
        }
        int order = mine.began() != theirs.began()
                ? Long.compare(mine.began(), theirs.began())
                : Long.compare(one.timestamp(), other.timestamp());
        return order != 0 ? order : one.origin().compareTo(other.origin()) >= 0 ? 1 : -1;
    }

    /** One of the entries to which a version loses; null if there is none. */
    public @Nullable Entry winnerOver(Version version, List<Entry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (compare(entry, version) > 0) {
                return entry;
            }
        }
        return null;
    }
}
