package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.base.Quorum;
import io.grapevine.base.ValueId;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Difference;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Touch;
import io.grapevine.protocol.ReplicationMessage.Write;
import io.grapevine.replication.receive.DeferredAcks;
import io.grapevine.replication.send.Disseminator;
import io.grapevine.replication.send.PeerState;
import io.grapevine.store.block.EntryKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the acknowledgement of a client's change while this node shows another value of the same key.
 *
 * <p>A third node may have ended that value and begun the changed one, with writes that have reached only the changing
 * node. The change itself says nothing about that. So this node compares the key with its sender, as a quorum read does.
 *
 * <p>It does the same for the touch of an entry that an earlier put has replaced here. The sender lacks that put, and
 * gives it the new TTL when it arrives.
 */
final class OtherValueCheck implements DeferredAcks.Check {

    private final MemberQueries queries;
    private final List<MajorityRead> reads;

    private OtherValueCheck(MemberQueries queries, List<MajorityRead> reads) {
        this.queries = queries;
        this.reads = reads;
    }

    /** For items that have been applied. Returns null if there is nothing to compare. */
    static @Nullable OtherValueCheck of(Now now, OrMap map, MemberQueries queries, PeerState from, List<Item> items) {
        List<MajorityRead> reads = new ArrayList<>(0);
        for (Item item : items) {
            Entry doubtful = doubtfulEntry(now, map, item);
            if (doubtful != null) {
                Set<String> sender = new TreeSet<>(List.of(from.peer().name()));
                reads.add(new MajorityRead(doubtful.keyHash(), Quorum.of(2, sender)));
            }
        }
        return reads.isEmpty() ? null : new OtherValueCheck(queries, reads);
    }

    /** An entry of the item's key if the key has to be compared; else null. */
    private static @Nullable Entry doubtfulEntry(Now now, OrMap map, Item item) {
        Dot dot = changedVersion(item);
        Entry changed = dot == null ? null : map.dots().entry(dot);
        if (changed != null) {
            return changed.kind() == EntryKind.TYPED && showsOtherValue(now, map, changed) ? changed : null;
        } else if (dot != null && item instanceof Touch touch) {
            Entry shown = map.successorOf(dot, now.nanos());
            boolean isOlder = shown != null && Math.max(shown.writtenAt(), shown.touch()) < touch.touch();
            return shown != null && isOlder && shown.kind() == EntryKind.PLAIN && !shown.isLocal() ? shown : null;
        }
        return null;
    }

    private static @Nullable Dot changedVersion(Item item) {
        if (item instanceof Write write) {
            boolean merges = write.version().kind() == EntryKind.TYPED;
            return merges && Disseminator.isFirstHop(write.hops())
                    ? write.version().dot()
                    : null;
        } else if (item instanceof Touch touch) {
            return Disseminator.isFirstHop(touch.hops()) ? touch.dot() : null;
        }
        return item instanceof Difference difference ? difference.dot() : null;
    }

    private static boolean showsOtherValue(Now now, OrMap map, Entry changed) {
        if (map.typed().isOnlyVersion(changed)) {
            return false;
        }
        for (Entry version : map.typed().versions(changed.keyHash(), now.nanos())) {
            if (!version.dot().equals(changed.dot()) && !version.isEmptied()) {
                ValueId other = map.values().idOf(version);
                if (!other.isSameValue(map.values().idOf(changed))) {
                    return true;
                }
            }
        }
        return false;
    }

    @Override
    public boolean isDone(Now now) {
        for (int index = reads.size() - 1; index >= 0; index--) {
            if (queries.isConfirmed(now, reads.get(index))) {
                queries.end(reads.remove(index));
            }
        }
        return reads.isEmpty();
    }

    @Override
    public void cancel() {
        reads.forEach(queries::end);
    }
}
