package io.grapevine.replication.common;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.FreedDots;
import io.grapevine.protocol.ReplicationMessage.TouchAnswer;
import io.grapevine.protocol.ReplicationMessage.TouchQuery;
import io.grapevine.protocol.ReplicationMessage.TouchState;
import io.grapevine.protocol.WireSizes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntSupplier;

/**
 * Answers the {@linkplain TouchRequest requests} of peers, and frees the expired entries that they have freed.
 *
 * <p>Both kinds of messages wait in one queue for the {@link WorkBudget}. A peer that confirms expiries therefore gets
 * its next answer only when this node has freed the previous entries, and cannot outrun it.
 */
public final class TouchServer {

    /** Further messages are dropped like lost datagrams. */
    public static final int MAX_WAITING = 256;
    /** An upper bound for the bytes of a {@link TouchState} without its number and the time left. */
    private static final int STATE_BYTES = 14;

    private record Received(Address from, ReplicationMessage message) {}

    private final OrMap map;
    private final ReplicationOutput wire;
    private final WorkBudget budget;
    private final int payloadBytes;
    private final IntSupplier membersHash;
    private final ArrayDeque<Received> waiting = new ArrayDeque<>(0);

    public TouchServer(
            OrMap map, ReplicationOutput wire, WorkBudget budget, int payloadBytes, IntSupplier membersHash) {
        this.map = map;
        this.wire = wire;
        this.budget = budget;
        this.payloadBytes = payloadBytes;
        this.membersHash = membersHash;
    }

    /** @param message a {@link TouchQuery} or {@link FreedDots} */
    public void onMessage(Address from, ReplicationMessage message) {
        if (waiting.size() < MAX_WAITING) {
            waiting.add(new Received(from, message));
        }
    }

    /** Handles as many messages as the budget allows. */
    public void advance(Now now) {
        while (!waiting.isEmpty() && budget.left(now) > 0) {
            Received next = waiting.remove();
            if (next.message() instanceof TouchQuery query) {
                wire.send(next.from(), answer(now, query));
                budget.spendOnReads(now, query.numbers().size());
            } else if (next.message() instanceof FreedDots freed) {
                free(now, freed);
                budget.spendOnExpiry(now, (int) freed.numbers().size());
            }
        }
    }

    public long nextWakeupNanos() {
        return waiting.isEmpty() ? Deadlines.NEVER : budget.nextNanos();
    }

    private void free(Now now, FreedDots freed) {
        map.prefetch().expired(freed.origin(), freed.numbers());
        freed.numbers().forEach(number -> {
            Dot dot = new Dot(freed.origin(), number);
            if (freed.areDead()) {
                map.expiry().onConfirmedAtPeer(now, dot);
            } else {
                map.expiry().onLapsedAtPeer(now, dot);
            }
        });
    }

    /** Answers for as many numbers as fit into a datagram. */
    private TouchAnswer answer(Now now, TouchQuery query) {
        LongRangeSet numbers = query.numbers();
        long[] fingerprints = map.dots().fingerprints(now, query.origin(), numbers);
        AnswerBuilder answer = new AnswerBuilder(query);
        int index = 0;
        for (int run = 0; run < numbers.rangeCount(); run++) {
            for (long number = numbers.first(run); number <= numbers.last(run) && answer.hasRoom(); number++) {
                answer.add(now, number, fingerprints[index], query.tags().get(index));
                index++;
            }
        }
        return answer.build();
    }

    private final class AnswerBuilder {

        private final TouchQuery query;
        private final LongRangeSet dead = new LongRangeSet();
        private final LongRangeSet freed = new LongRangeSet();
        private final LongRangeSet unknown = new LongRangeSet();
        private final List<TouchState> differing = new ArrayList<>();
        private long last;
        private long sum;
        private int bytes = TouchRequest.OVERHEAD_BYTES;

        AnswerBuilder(TouchQuery query) {
            this.query = query;
        }

        boolean hasRoom() {
            return bytes + STATE_BYTES + 2 * WireSizes.ofVarint(Long.MAX_VALUE) <= payloadBytes;
        }

        void add(Now now, long number, long fingerprint, byte tag) {
            last = number;
            if (fingerprint == 0) {
                Dot dot = new Dot(query.origin(), number);
                boolean isDead = map.dots().state(dot) == OrMap.State.DEAD;
                LongRangeSet numbers = isDead ? dead : map.lapsed().wasFreed(dot) ? freed : unknown;
                boolean extendsRun = !numbers.isEmpty() && numbers.highest() == number - 1;
                bytes += extendsRun ? 0 : WireSizes.ofVarint(number - numbers.highest()) + 2;
                numbers.add(number);
            } else if (TouchRequest.tag(fingerprint, query.request()) == tag) {
                sum += fingerprint;
            } else {
                Entry entry = Objects.requireNonNull(map.dots().entry(new Dot(query.origin(), number)));
                long leftNanos = entry.leftNanos(now.nanos());
                differing.add(new TouchState(
                        number, entry.touch(), leftNanos, entry.contentTag(), entry.mayHavePredecessor()));
                bytes += STATE_BYTES + WireSizes.ofVarint(number) + WireSizes.ofVarint(leftNanos);
            }
        }

        TouchAnswer build() {
            return new TouchAnswer(
                    query.exchange(),
                    query.request(),
                    query.origin(),
                    last,
                    membersHash.getAsInt(),
                    sum,
                    dead,
                    freed,
                    unknown,
                    differing);
        }
    }
}
