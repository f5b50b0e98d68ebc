package io.grapevine.replication.receive;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Announcement;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.Edit;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.replication.common.DotSet;
import io.grapevine.replication.common.ReplicationCounters;
import io.grapevine.replication.send.PeerRecord;
import io.grapevine.replication.send.RttEstimator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches entries that were announced and are missing on this node. It asks the nodes that announced an entry, then others. If
 * none of them knows the entry, it is dropped, together with the removals that the announcement named.
 *
 * <p>Large entries come over streams, one at a time from each node; what is announced meanwhile waits for the next stream.
 */
public final class EntryFetcher {

    /** Announced entries that are being fetched. Past it, announcements are dropped and counted, and an exchange brings them. */
    static final int MAX_WANTED = 16_384;
    private static final int MAX_HOLDERS = 4;
    /** How often a node that does not answer is asked for the same entry. */
    private static final int ASKED_AT_MOST = 4;
    private static final int MAX_DOUBLINGS = 3;
    /**
     * The overhead of an answer in a datagram, in nearly all cases. If it is more, the answer says that the entry is too large.
     */
    private static final int ANSWER_OVERHEAD_BYTES = 64;
    /** For this long after the time-out a late answer is still accepted, although another node is asked already. */
    private static final long LATE_NANOS = 2_000_000_000L;
    private static final long STREAM_SILENCE_NANOS = 10_000_000_000L;
    /** A stream that has taken this long stays open, because on a slow link half of that was the handshake. */
    private static final long SLOW_STREAM_NANOS = 40_000_000L;
    /** For so many entries, a request says which one they have replaced here. */
    private static final int MAX_REPLACED = 32;

    private final PullClient pulls;
    private final ReplicationCounters counters;
    private final int payloadBytes;
    private final RttEstimator overallRtt;
    private final Supplier<List<PeerRecord>> others;
    private final Map<Dot, WantedEntry> wanted = new LinkedHashMap<>();
    /** The dots in {@link #wanted} that are requested next. */
    private Set<Dot> waiting = new LinkedHashSet<>();
    private final Map<Integer, Asking> requests = new LinkedHashMap<>();
    private final Map<Address, Asking> streams = new LinkedHashMap<>();
    private final Map<Address, DotSet> nextStreams = new LinkedHashMap<>();
    private final AnnouncedKills replaced = new AnnouncedKills();
    private @Nullable DeltaReceiver deltaReceiver;
    private long nextTimeoutNanos = Deadlines.NEVER;

    private static final class WantedEntry {
        final Announcement announcement;
        /** The nodes to ask, in this order. A node that did not answer is added again. */
        final List<Address> holders = new ArrayList<>();
        private int holderCount;
        int asked;
        boolean large;
        /** The current request; null while the entry waits for one. */
        @Nullable Asking asking;

        WantedEntry(Announcement announcement) {
            this.announcement = announcement;
        }

        /** Adds a node that may have the entry. Returns false if it is known already, or if there are enough. */
        boolean meet(Address holder) {
            if (holderCount >= MAX_HOLDERS || holders.contains(holder)) {
                return false;
            }
            holderCount++;
            return holders.add(holder);
        }
    }

    /**
     * @param overallRtt the round-trip time over all peers
     * @param others gives some peers to ask if the nodes that announced an entry do not have it
     */
    public EntryFetcher(PullClient pulls, ReplicationCounters counters, int payloadBytes, RttEstimator overallRtt,
            Supplier<List<PeerRecord>> others) {
        this.pulls = pulls;
        this.counters = counters;
        this.payloadBytes = payloadBytes;
        this.overallRtt = overallRtt;
        this.others = others;
    }

    public void setDeltaReceiver(DeltaReceiver deltaReceiver) {
        this.deltaReceiver = deltaReceiver;
    }

    /** A peer announced an entry that this node does not know. */
    public void onAnnouncement(Now now, Address holder, Announcement announcement) {
        WantedEntry want = wanted.get(announcement.dot());
        if (want == null) {
            if (wanted.size() >= MAX_WANTED) {
                counters.changesDropped++;
                return;
            }
            want = new WantedEntry(announcement);
            want.large = announcement.blockBytes() > payloadBytes - ANSWER_OVERHEAD_BYTES;
            wanted.put(announcement.dot(), want);
            waiting.add(announcement.dot());
        }
        onReplaced(now, announcement.dot(), announcement.kills());
        want.meet(holder);
    }

    /**
     * An entry that is not here yet has replaced these dots, which die with its arrival. Forgets the large ones among them, unless they are on their way already: where
     * clients change a collection without a pause, each version would else be fetched.
     */
    void onReplaced(Now now, Dot entry, List<Dot> kills) {
        replaced.add(now, entry, kills);
        for (Dot dot : kills) {
            WantedEntry older = wanted.get(dot);
            if (older != null && older.large && older.asking == null) {
                drop(dot);
                replaced.forget(dot);
            }
        }
    }

    /** Whether an entry is wanted, and waits for its request. */
    boolean isQueued(Dot dot) {
        WantedEntry want = wanted.get(dot);
        return want != null && want.asking == null;
    }

    /**
     * The entry has arrived, by any way.
     *
     * @param kills the dots that it has replaced, as far as the sender knew
     * @return these, and all others of which announcements told
     */
    List<Dot> onArrived(Dot dot, List<Dot> kills) {
        drop(dot);
        return onDead(dot, kills);
    }

    /** These dots are dead, and have no successor that is not here. Returns them, and what they had replaced themselves before they could be fetched. */
    List<Dot> onDead(List<Dot> dots) {
        return onDead(null, dots);
    }

    private List<Dot> onDead(@Nullable Dot arrived, List<Dot> dots) {
        List<Dot> dead = replaced.take(arrived, dots);
        if (!wanted.isEmpty()) {
            dead.forEach(this::drop);
        }
        return dead;
    }

    /** The entry need not be fetched any more. */
    private void drop(Dot dot) {
        if (wanted.remove(dot) != null) {
            waiting.remove(dot);
        }
    }

    /** Forgets what was announced long ago. */
    public void forget(Now now) {
        replaced.forget(now, wanted::containsKey);
        pulls.closeIdle(now);
    }

    /** Drops all wanted entries, and ends all requests. */
    public void stop() {
        requests.keySet().forEach(pulls::forget);
        streams.values().forEach(asking -> pulls.abandon(asking.stream));
        pulls.closeAllIdle();
        wanted.clear();
        waiting.clear();
        requests.clear();
        streams.clear();
        nextStreams.clear();
        replaced.clear();
        nextTimeoutNanos = Deadlines.NEVER;
    }

    int size() {
        return wanted.size();
    }

    /** How many requests and streams are open. */
    int requestCount() {
        return requests.size() + streams.size();
    }

    /** Requests all entries that wait. */
    public void flush(Now now) {
        if (!waiting.isEmpty()) {
            Map<Address, DotSet> small = new LinkedHashMap<>();
            Set<Dot> next = waiting;
            waiting = new LinkedHashSet<>();
            for (Dot dot : next) {
                WantedEntry want = Objects.requireNonNull(wanted.get(dot));
                Address holder = holder(want);
                if (holder == null) {
                    wanted.remove(dot);
                    counters.changesGivenUp++;
                } else if (want.large) {
                    nextStreams.computeIfAbsent(holder, of -> new DotSet()).add(dot);
                } else {
                    DotSet dots = small.computeIfAbsent(holder, of -> new DotSet());
                    dots.add(dot);
                    if (dots.size() == pulls.dotsPerDatagram()) {
                        ask(now, holder, dots);
                        small.remove(holder);
                    }
                }
            }
            small.forEach((holder, dots) -> ask(now, holder, dots));
        }
        if (!nextStreams.isEmpty()) {
            nextStreams.entrySet().removeIf(next -> stream(now, next.getKey(), next.getValue()));
        }
    }

    private @Nullable Address holder(WantedEntry want) {
        if (want.asked < want.holders.size()) {
            return want.holders.get(want.asked++);
        }
        for (PeerRecord peer : others.get()) {
            if (want.meet(peer.address())) {
                want.asked++;
                return peer.address();
            }
        }
        return null;
    }

    private void ask(Now now, Address holder, DotSet dots) {
        Asking asking = new Asking(now, holder, dots);
        asking.wait(now, overallRtt.timeoutNanos() << Math.min(asking.tries / ASKED_AT_MOST, MAX_DOUBLINGS));
        asking.request = pulls.ask(holder, dots.list(), asking);
        requests.put(asking.request, asking);
    }

    /** Opens a stream, unless there is one to that node already. Returns whether the dots need not wait any longer. */
    private boolean stream(Now now, Address holder, DotSet dots) {
        if (streams.containsKey(holder)) {
            return false;
        }
        dots.removeAll(dots.list().stream().map(this::unwanted).toList());
        if (!dots.isEmpty()) {
            Asking asking = new Asking(now, holder, dots);
            asking.wait(now, STREAM_SILENCE_NANOS);
            boolean isRepeated = asking.tries > 0;
            List<Dot> have = isRepeated ? List.of() : Objects.requireNonNull(deltaReceiver).sharedLarge(replacedBy(dots));
            asking.stream = pulls.stream(now, holder, dots.list(), have, asking);
            streams.put(holder, asking);
        }
        return true;
    }

    /** The first dot that each of these entries has replaced: mostly the one that this node has. */
    private List<Dot> replacedBy(DotSet dots) {
        List<Dot> firsts = new ArrayList<>();
        for (Dots of : dots.list()) {
            of.numbers().forEach(number -> {
                Dot first = replaced.first(new Dot(of.origin(), number));
                if (first != null && firsts.size() < MAX_REPLACED) {
                    firsts.add(first);
                }
            });
        }
        return firsts;
    }

    private Dots unwanted(Dots of) {
        LongRangeSet numbers = new LongRangeSet();
        of.numbers().forEach(number -> {
            if (!wanted.containsKey(new Dot(of.origin(), number))) {
                numbers.add(number);
            }
        });
        return new Dots(of.origin(), numbers);
    }

    public void onWakeup(Now now) {
        if (!Deadlines.isDue(now.nanos(), nextTimeoutNanos)) {
            return;
        }
        nextTimeoutNanos = Deadlines.NEVER;
        Iterator<Asking> all = requests.values().iterator();
        while (all.hasNext()) {
            Asking asking = all.next();
            if (!Deadlines.isDue(now.nanos(), asking.untilNanos)) {
                remind(asking.untilNanos);
            } else if (asking.late) {
                all.remove();
                pulls.forget(asking.request);
            } else {
                asking.late = true;
                asking.askAgain();
                asking.wait(now, LATE_NANOS);
            }
        }
        for (Asking asking : List.copyOf(streams.values())) {
            if (Deadlines.isDue(now.nanos(), asking.untilNanos)) {
                pulls.abandon(asking.stream);
                asking.onStreamEnd(now, false);
            } else {
                remind(asking.untilNanos);
            }
        }
    }

    private void remind(long nanos) {
        nextTimeoutNanos = Deadlines.earlier(nextTimeoutNanos, nanos);
    }

    public long nextWakeupNanos() {
        return nextTimeoutNanos;
    }

    /** One request in flight. */
    private final class Asking implements PullListener {
        final Address holder;
        final DotSet dots;
        int request;
        long stream;
        long untilNanos;
        /** The highest number of earlier requests for one of these dots. */
        int tries;
        boolean answered;
        boolean late;
        private final long askedNanos;

        Asking(Now now, Address holder, DotSet dots) {
            this.holder = holder;
            this.dots = dots;
            askedNanos = now.nanos();
            for (Dots of : dots.list()) {
                each(of, dot -> {
                    WantedEntry want = Objects.requireNonNull(wanted.get(dot));
                    want.asking = this;
                    tries = Math.max(tries, want.asked - 1);
                });
            }
        }

        void wait(Now now, long nanos) {
            untilNanos = now.nanos() + nanos;
            remind(untilNanos);
        }

        @Override
        public void onAnswer(Now now, Address from, PullAnswer answer) {
            if (stream != 0) {
                wait(now, STREAM_SILENCE_NANOS);
            } else if (!answered) {
                answered = true;
                overallRtt.measure(now.nanos() - askedNanos);
            }
            Map<Dot, Entry> bases = Objects.requireNonNull(deltaReceiver).basesOf(answer.edits());
            if (bases == null) {
                // The edit may be the target of a move, whose source is in this answer or a later one. A repeated
                // request gets whole entries.
                pulls.abandon(stream);
                streams.remove(holder, this);
                askAgain();
                return;
            }
            for (VersionedEntry version : answer.live()) {
                WantedEntry want = wanted.get(version.dot());
                int hops = want == null ? 0 : want.announcement.hops();
                Objects.requireNonNull(deltaReceiver).mergeEntry(now, from, version, List.of(), hops);
            }
            for (Edit edit : answer.edits()) {
                WantedEntry want = wanted.get(edit.dot());
                // The target of a move comes without being asked for.
                Edit whole = want == null ? edit : edit.after(want.announcement.kills(), want.announcement.hops());
                Objects.requireNonNull(deltaReceiver).onEdit(now, from, whole, bases.get(edit.old()));
            }
            for (Dots dead : answer.dead()) {
                // What they had replaced dies with the news of their end, which is on its way.
                each(dead, EntryFetcher.this::drop);
            }
            for (Dots unknown : answer.unknown()) {
                each(unknown, dot -> retry(dot, false));
            }
            for (Dots large : answer.large()) {
                each(large, dot -> retry(dot, true));
            }
        }

        @Override
        public void onProgress(Now now) {
            wait(now, STREAM_SILENCE_NANOS);
        }

        @Override
        public boolean keepsStream(Now now) {
            return now.nanos() - askedNanos >= SLOW_STREAM_NANOS;
        }

        /** Queues the dot for another request, unless there is a newer one already. */
        private void retry(Dot dot, boolean large) {
            WantedEntry want = wanted.get(dot);
            if (want != null && want.asking == this) {
                if (large && !want.large) {
                    want.large = true;
                    want.asked = 0;
                }
                want.asking = null;
                waiting.add(dot);
            }
        }

        /** Asks again after a time-out: first the other nodes that announced the entry, then the same node once more. */
        void askAgain() {
            for (Dots of : dots.list()) {
                each(of, dot -> {
                    WantedEntry want = wanted.get(dot);
                    if (want != null && want.asking == this && Collections.frequency(want.holders, holder) < ASKED_AT_MOST) {
                        want.holders.add(holder);
                    }
                });
            }
            retryAll();
        }

        private void retryAll() {
            for (Dots of : dots.list()) {
                each(of, dot -> retry(dot, false));
            }
        }

        @Override
        public void onStreamEnd(Now now, boolean whole) {
            streams.remove(holder, this);
            retryAll();
        }

        private void each(Dots of, Consumer<Dot> action) {
            of.numbers().forEach(number -> action.accept(new Dot(of.origin(), number)));
        }
    }
}
