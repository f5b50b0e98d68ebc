package io.grapevine.replication.repair;

import io.grapevine.base.LongRangeSet;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.BirthAnswer;
import io.grapevine.protocol.ReplicationMessage.Dots;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks the peer's {@code RecentDotsSnapshot} near the end of an exchange: which dots became live on the peer since the exchange
 * began, and are unknown here?
 *
 * <p>Once this node knows all of these dots, it knows the complete state of the peer at one moment. For each key that the peer
 * showed then, this node has that entry, or knows that a later write or a removal ended it.
 */
final class RecentDotsCheck {

    private final int answer;
    private final long next;
    private final boolean more;
    private boolean gone;

    RecentDotsCheck(BirthAnswer first) {
        answer = first.answer();
        next = first.next();
        more = first.more();
    }

    boolean isOlderThan(BirthAnswer other) {
        return other.answer() - answer > 0;
    }

    /** The position from which the next question has to ask. */
    long next() {
        return next;
    }

    /** The dots of one part of the answer that this node does not know. */
    List<Dots> onPart(BirthAnswer part, OrMap map) {
        List<Dots> unknown = new ArrayList<>();
        for (Dots dots : part.live()) {
            LongRangeSet numbers = dots.numbers();
            if (!numbers.isEmpty()) {
                LongRangeSet rest = numbers.minus(map.dots().seen(dots.origin(), numbers.first(0), numbers.highest()));
                unknown.add(new Dots(dots.origin(), rest));
            }
        }
        return unknown;
    }

    /** The peer no longer has one of the entries, and this node does not know what replaced it: a newer snapshot is needed. */
    void onMissingEntry() {
        gone = true;
    }

    /** Whether the snapshot was complete, and all its entries could be fetched. */
    boolean isCompleteSnapshot() {
        return !more && !gone;
    }
}
