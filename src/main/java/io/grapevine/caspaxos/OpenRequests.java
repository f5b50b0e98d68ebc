package io.grapevine.caspaxos;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.caspaxos.AtomicMessage.Answer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** The open requests of a node: passes on answers, and tells when a request has waited long enough. */
final class OpenRequests {

    /** Made a request, and gets its answers. */
    interface Owner {
        void onAnswer(Now now, Voter from, Answer answer);

        /** The time of the request has come. It stays open until it is closed. */
        void onDue(Now now);
    }

    private record Open(Owner owner, long dueNanos) {}

    private record Timer(long nanos, long request) implements Comparable<Timer> {
        @Override
        public int compareTo(Timer other) {
            return nanos != other.nanos ? Long.compare(nanos - other.nanos, 0) : Long.compare(request, other.request);
        }
    }

    private final Map<Long, Open> open = new LinkedHashMap<>();
    private final PriorityQueue<Timer> timers = new PriorityQueue<>();
    private long last;

    /** @param first random, so that an answer to this node before its restart matches no request */
    OpenRequests(long first) {
        last = first;
    }

    /** A number that was not used before. */
    long next() {
        return ++last;
    }

    /** Opens a request, or changes when it is due. */
    void open(long request, Owner owner, long dueNanos) {
        open.put(request, new Open(owner, dueNanos));
        timers.add(new Timer(dueNanos, request));
    }

    void close(long request) {
        open.remove(request);
    }

    void onAnswer(Now now, Voter from, Answer answer) {
        Open asked = open.get(answer.request());
        if (asked != null) {
            asked.owner.onAnswer(now, from, answer);
        }
    }

    void onWakeup(Now now) {
        for (Timer timer = next(timers); timer != null && Deadlines.isDue(now.nanos(), timer.nanos); timer = next(timers)) {
            timers.remove();
            Open due = open.get(timer.request);
            if (due != null) {
                due.owner.onDue(now);
            }
        }
    }

    long nextWakeupNanos() {
        Timer timer = next(timers);
        return timer == null ? Deadlines.NEVER : timer.nanos;
    }

    /** The next timer that still counts. */
    private @Nullable Timer next(PriorityQueue<Timer> queue) {
        for (Timer timer = queue.peek(); timer != null; timer = queue.peek()) {
            Open asked = open.get(timer.request);
            if (asked != null && asked.dueNanos == timer.nanos) {
                return timer;
            }
            queue.remove();
        }
        return null;
    }
}
