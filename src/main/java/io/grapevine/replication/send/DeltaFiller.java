package io.grapevine.replication.send;

import io.grapevine.base.Now;
import io.grapevine.protocol.ByteBudget;
import io.grapevine.protocol.ReplicationMessage.Announcement;
import io.grapevine.protocol.ReplicationMessage.Deaths;
import io.grapevine.protocol.ReplicationMessage.Edit;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.Part;
import io.grapevine.protocol.ReplicationMessage.Touch;
import io.grapevine.store.block.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Fills the deltas of a {@link DeltaQueue} with items, and cuts the entries that have to travel in parts. */
final class DeltaFiller {

    /**
     * @param cutNanos when the part had the TTL that it carries
     * @param change stands for the part: if it is lost, the peer fetches the entry
     */
    private record PendingPart(Part part, long cutNanos, PendingChange change) {}

    private final ChangeBuffer buffer;
    private final DeltaItems items;
    private final PendingMoves moves;
    private final Consumer<PendingChange> onUndeliverable;
    /** What is left of an entry that is sent in parts, ahead of all other changes. */
    private final ArrayDeque<PendingPart> parts = new ArrayDeque<>();

    DeltaFiller(ChangeBuffer buffer, DeltaItems items, PendingMoves moves, Consumer<PendingChange> onUndeliverable) {
        this.buffer = buffer;
        this.items = items;
        this.moves = moves;
        this.onUndeliverable = onUndeliverable;
    }

    /**
     * Returns the items of a delta. A datagram takes changes or one part. A frame takes both in turn.
     *
     * @param frameBytes the most bytes of long entries in a frame; 0 for a datagram
     * @param isSlow whether the peer may be dead
     * @param told receives the changes that the items stand for
     */
    List<Item> fill(
            Now now, long sequence, ByteBudget budget, int frameBytes, boolean isSlow, List<PendingChange> told) {
        items.begin(isSlow, frameBytes);
        boolean isFrame = frameBytes > 0;
        List<Item> taken = new ArrayList<>();
        for (int before = -1; before < taken.size() && (isFrame || taken.isEmpty()); ) {
            before = taken.size();
            if (parts.isEmpty()) {
                List<Key> withheld = fillChanges(now, sequence, budget, frameBytes, told, taken);
                // A source that was queued before its targets can still follow them in this delta.
                if (buffer.resume(withheld, keyHash -> moves.withholds(keyHash, taken)) && parts.isEmpty()) {
                    fillChanges(now, sequence, budget, frameBytes, told, taken);
                }
            }
            if (isFrame || taken.isEmpty()) {
                takePart(now, budget, told, taken);
            }
        }
        return taken;
    }

    int partCount() {
        return parts.size();
    }

    Stream<PendingChange> partChanges() {
        return parts.stream().map(PendingPart::change);
    }

    void clear() {
        parts.clear();
    }

    /** Adds the next part if it fits. For one that has expired, or fits into no delta, the entry is announced. */
    private void takePart(Now now, ByteBudget budget, List<PendingChange> told, List<Item> taken) {
        PendingPart part = parts.peek();
        Part item = part == null ? null : part.part.after(now.nanos() - part.cutNanos);
        if (part != null && item != null && budget.tryTake(item)) {
            taken.add(item);
            told.add(part.change);
        } else if (item != null && !taken.isEmpty()) {
            return;
        } else if (part != null) {
            // The peer still has to hear what the entry has replaced.
            buffer.requeue(part.change);
        }
        parts.poll();
    }

    /**
     * @param frameBytes the most bytes of long entries in this delta
     * @return the keys whose changes it has withheld
     */
    private List<Key> fillChanges(
            Now now, long sequence, ByteBudget budget, int frameBytes, List<PendingChange> told, List<Item> all) {
        List<PendingChange> rests = new ArrayList<>(0);
        List<PendingChange> successors = new ArrayList<>(0);
        List<Key> withheld = new ArrayList<>(0);
        Iterator<PendingChange> changes = buffer.nextChanges(now);
        while (changes.hasNext()) {
            PendingChange change = changes.next();
            boolean isWithheld = moves.withholds(change.key.hash(), all);
            Item item = isWithheld ? null : items.item(now, change);
            // Parts leave in later deltas, so the targets in this one do not count for them.
            if (isWithheld || item instanceof Part && moves.withholds(change.key.hash())) {
                changes.remove();
                buffer.onTaken(change);
                buffer.withhold(change);
                withheld.add(change.key);
                continue;
            }
            if (item instanceof Part whole) {
                changes.remove();
                buffer.onTaken(change);
                cut(now, change, whole);
                break;
            }
            boolean taken = item == null || tryTake(budget, frameBytes, item);
            while (!taken && all.isEmpty()) {
                change.forgetOldKills();
                item = items.item(now, change);
                taken = item == null || tryTake(budget, frameBytes, item);
            }
            Deaths removal = taken ? DeltaItems.removalToo(item, change) : null;
            if (removal != null && !budget.tryTake(removal)) {
                // Both leave with the next datagram. If this one has nothing else, they do not fit into any.
                removal = null;
                taken = all.isEmpty();
            }
            if (!taken) {
                break;
            }
            changes.remove();
            buffer.onTaken(change);
            PendingChange sent = change;
            if (item instanceof Edit edit && !edit.dot().equals(change.entry)) {
                sent = items.takeOut(now, change, edit);
                rests.add(change);
            }
            PendingChange touch = items.touchBehind(item, change);
            if (touch != null) {
                rests.add(touch);
            }
            if (item != null) {
                all.add(item);
                sent.told = sent.entry;
                sent.isAnnounced = item instanceof Announcement || item instanceof Touch && !sent.isTouch;
                long before = sent.toldSince == 0 ? Long.MAX_VALUE : sent.announcedSince;
                sent.announcedSince = sent.isAnnounced ? Math.min(before, sequence) : before;
                sent.toldSince = sent.toldSince == 0 ? sequence : sent.toldSince;
                told.add(sent);
            }
            if (removal != null) {
                all.add(removal);
            }
            if (item == null && sent.isAwaited()) {
                if (successors.addAll(items.successors(now, sent)) || sent.entry == null) {
                    sent.release();
                } else {
                    onUndeliverable.accept(sent);
                }
            }
        }
        // A collection that is written without a pause always has a rest, for which other keys must not wait.
        rests.forEach(buffer::append);
        successors.forEach(buffer::requeue);
        return withheld;
    }

    private boolean tryTake(ByteBudget budget, int frameBytes, Item item) {
        int longBytes = frameBytes == 0 ? 0 : items.longBytes(item);
        return budget.extraBytes() + longBytes <= frameBytes && budget.tryTake(item, longBytes);
    }

    private void cut(Now now, PendingChange change, Part whole) {
        for (Part part : items.cut(whole)) {
            parts.add(new PendingPart(part, now.nanos(), change.part()));
        }
        change.release();
    }
}
