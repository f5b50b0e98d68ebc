package io.grapevine.replication.receive;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.protocol.ByteBudget;
import io.grapevine.protocol.ReplicationMessage.BirthAnswer;
import io.grapevine.protocol.ReplicationMessage.Dots;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The dots that became live on this node since a given position and were live at one moment. It is sent in one or more
 * {@link BirthAnswer}s.
 *
 * <p>The entries are kept with it for some seconds. So the peer can still fetch an entry that was overwritten after the answer,
 * and does not have to chase what clients write meanwhile.
 */
final class RecentDotsSnapshot {

    final int answer;
    final long from;
    final long next;
    final boolean more;
    final long takenNanos;
    final List<List<Dots>> parts;
    final long weightBytes;
    private final Map<Dot, Entry> entries;

    RecentDotsSnapshot(int answer, long from, long next, boolean more, long takenNanos, List<List<Dots>> parts, List<Entry> live) {
        this.answer = answer;
        this.from = from;
        this.next = next;
        this.more = more;
        this.takenNanos = takenNanos;
        this.parts = parts;
        entries = new LinkedHashMap<>();
        long bytes = 0;
        for (Entry entry : live) {
            entries.put(entry.dot(), entry);
            bytes += entry.weightBytes();
        }
        weightBytes = bytes;
    }

    @Nullable Entry entry(Dot dot) {
        return entries.get(dot);
    }

    /** Splits the dots into as many messages as they need, each within the payload of a datagram. */
    static List<List<Dots>> parts(Origin self, BirthAnswer empty, int payloadBytes, List<Dots> dots) {
        List<List<Dots>> parts = new ArrayList<>();
        List<Dots> part = new ArrayList<>();
        ByteBudget budget = new ByteBudget(self, empty, payloadBytes);
        for (Dots of : dots) {
            LongRangeSet rest = of.numbers();
            while (!rest.isEmpty()) {
                LongRangeSet head = rest;
                while (!budget.tryTake(new Dots(of.origin(), head))) {
                    if (part.isEmpty()) {
                        head = head.head(head.size() / 2);
                    } else {
                        parts.add(part);
                        part = new ArrayList<>();
                        budget = new ByteBudget(self, empty, payloadBytes);
                    }
                }
                part.add(new Dots(of.origin(), head));
                rest = rest.minus(head);
            }
        }
        parts.add(part);
        return parts;
    }
}
