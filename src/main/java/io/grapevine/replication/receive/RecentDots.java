package io.grapevine.replication.receive;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.BirthAnswer;
import io.grapevine.protocol.ReplicationMessage.BirthQuery;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.replication.common.DotSet;
import io.grapevine.replication.common.ReplicationOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the dots that became live on this node most recently, in order. A peer asks for them before it applies removals at
 * the end of an exchange.
 *
 * <p>Why? An exchange compares one range of numbers after the other while clients write. The peer can learn that A-1 is dead
 * because B-1 replaced it, and later that B-1 is dead because C-1 replaced it, but C-1 lies in a range that it had compared
 * before C-1 was written. If the peer applied both removals, it would show nothing for a key that always had a value. So it first
 * asks which dots became live since the exchange began, and fetches those that it lacks. Then it knows a complete state of this
 * node, as of one moment, in which each dead entry was replaced by a live one or was really removed.
 *
 * <p>The answer names only dots, most of which the peer has already, however fast clients write. The entries are kept for some
 * seconds, so the peer does not have to chase newer writes.
 *
 * <p>A shed entry is missing from this list, so after shedding no older position is accepted.
 */
public final class RecentDots {

    /** With 10,000 writes a second, these are enough for a comparison with another region, which takes some seconds. */
    public static final int MAX_REMEMBERED = 65_536;
    /** The most of them that one answer covers, so that it does not take long to make. */
    static final int MAX_ANSWERED = 16_384;
    private static final int FIRST_REMEMBERED = 64;
    /** How long an answer is kept, for peers that ask for a part of it again, or for its entries. */
    static final long KEPT_NANOS = 5_000_000_000L;
    static final int MAX_KEPT = 8;
    /** The most bytes of entries in kept answers. */
    static final long MAX_KEPT_BYTES = 16 << 20;

    private final OrMap map;
    private final ReplicationOutput wire;
    private final int payloadBytes;
    /**
     * The dots by position, which begins with 1: their origins and their numbers, because an object for each would keep the garbage collector busy. The arrays grow up to
     * {@link #MAX_REMEMBERED}, and are rings from then on.
     */
    private @Nullable Origin[] origins = new @Nullable Origin[FIRST_REMEMBERED];
    private long[] numbers = new long[FIRST_REMEMBERED];
    /** When each of these dots became live. */
    private long[] bornNanos = new long[FIRST_REMEMBERED];
    private long next = 1;
    private long oldest = 1;
    private long shedCount;
    private final Map<Integer, RecentDotsSnapshot> kept = new LinkedHashMap<>();
    private long keptBytes;
    private long maxKeptBytes = MAX_KEPT_BYTES;
    private int lastAnswer;

    public RecentDots(OrMap map, ReplicationOutput wire, int payloadBytes) {
        this.map = map;
        this.wire = wire;
        this.payloadBytes = payloadBytes;
    }

    public void add(Now now, Origin origin, long number) {
        if (next >= numbers.length && numbers.length < MAX_REMEMBERED) {
            origins = Arrays.copyOf(origins, 2 * origins.length);
            numbers = Arrays.copyOf(numbers, origins.length);
            bornNanos = Arrays.copyOf(bornNanos, origins.length);
        }
        int place = (int) (next++ % numbers.length);
        // Each datagram brings a new object for the same origin, and the garbage collector takes note of each reference that is written.
        if (!origin.equals(origins[place])) {
            origins[place] = origin;
        }
        numbers[place] = number;
        bornNanos[place] = now.nanos();
        oldest = Math.max(oldest, next - MAX_REMEMBERED);
    }

    /** When the dot became live on this node; {@link Deadlines#NEVER} if that is not remembered. Searches all remembered dots. */
    public long bornNanos(Dot dot) {
        for (long position = next - 1; position >= Math.max(1, next - numbers.length); position--) {
            int place = (int) (position % numbers.length);
            if (numbers[place] == dot.number() && dot.origin().equals(origins[place])) {
                return bornNanos[place];
            }
        }
        return Deadlines.NEVER;
    }

    public void onQuery(Now now, Address from, BirthQuery query) {
        if (map.counts().shed() != shedCount) {
            shedCount = map.counts().shed();
            next++;
            oldest = next;
        }
        long position = query.from();
        if (position == 0) {
            send(from, query, next, false, 0, 0, 1, List.of());
            return;
        }
        if (position < oldest || position > next) {
            send(from, query, 0, false, 0, 0, 1, List.of());
            return;
        }
        RecentDotsSnapshot again = kept.get(query.answer());
        if (again != null && again.from == position && query.part() < again.parts.size()) {
            send(from, query, again, query.part());
            return;
        }
        RecentDotsSnapshot moment = moment(now, query);
        keep(now, moment);
        for (int part = 0; part < moment.parts.size(); part++) {
            send(from, query, moment, part);
        }
    }

    /** Takes a snapshot of the dots up to now, or of as many as fit into an answer. */
    private RecentDotsSnapshot moment(Now now, BirthQuery query) {
        int answer = ++lastAnswer == 0 ? ++lastAnswer : lastAnswer;
        for (long until = Math.min(next, query.from() + MAX_ANSWERED);; until = query.from() + (until - query.from()) / 2) {
            List<Entry> live = new ArrayList<>();
            DotSet dots = new DotSet();
            for (long position = query.from(); position < until; position++) {
                int place = (int) (position % numbers.length);
                Origin origin = origins[place];
                Entry entry = origin == null ? null : map.dots().entry(new Dot(origin, numbers[place]));
                if (entry != null) {
                    live.add(entry);
                    dots.add(entry.dot());
                }
            }
            BirthAnswer empty = new BirthAnswer(query.exchange(), query.round(), query.from(), until, until < next, answer,
                    0, BirthAnswer.MAX_PARTS, List.of());
            List<List<Dots>> parts = RecentDotsSnapshot.parts(map.self(), empty, payloadBytes, dots.list());
            if (parts.size() <= BirthAnswer.MAX_PARTS) {
                return new RecentDotsSnapshot(answer, query.from(), until, until < next, now.nanos(), parts, live);
            }
        }
    }

    private void send(Address to, BirthQuery query, RecentDotsSnapshot moment, int part) {
        send(to, query, moment.next, moment.more, moment.answer, part, moment.parts.size(), moment.parts.get(part));
    }

    private void send(Address to, BirthQuery query, long next, boolean more, int answer, int part, int parts, List<Dots> live) {
        wire.send(to, new BirthAnswer(query.exchange(), query.round(), query.from(), next, more, answer, part, parts, live));
    }

    private void keep(Now now, RecentDotsSnapshot moment) {
        kept.put(moment.answer, moment);
        keptBytes += moment.weightBytes;
        forget(now);
    }

    /** Drops the oldest answers if they are too old, too many or too large together. */
    public void forget(Now now) {
        Iterator<RecentDotsSnapshot> all = kept.values().iterator();
        while (all.hasNext()) {
            RecentDotsSnapshot oldest = all.next();
            if (now.nanos() - oldest.takenNanos < KEPT_NANOS && kept.size() <= MAX_KEPT && keptBytes <= maxKeptBytes) {
                return;
            }
            keptBytes -= oldest.weightBytes;
            all.remove();
        }
    }

    /** An entry of a kept answer, even if it has ended since; null if there is none. */
    @Nullable Entry kept(Dot dot) {
        for (RecentDotsSnapshot moment : kept.values()) {
            Entry entry = moment.entry(dot);
            if (entry != null) {
                return entry;
            }
        }
        return null;
    }

    /** As {@code Replication.shrinkBuffers}. */
    public void shrink(double share) {
        maxKeptBytes = (long) (MAX_KEPT_BYTES * share);
    }
}
