package io.grapevine.cache;

import io.grapevine.base.Origin;
import io.grapevine.cache.MemberEvent.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What one listener knows of the members, and the thread that tells it what has changed since. So no event has to wait for it in a queue, and none is
 * lost.
 */
final class MemberWatch {

    /** How often to look without being woken: nobody reports a change of this node's own record. */
    private static final long LOOK_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(MemberWatch.class);

    private final Members members;
    private final MemberListener listener;
    private final Thread thread;
    /** Used by one thread at a time. */
    private Map<Origin, Member> known;
    private final Semaphore woken = new Semaphore(0);
    private volatile boolean ended;

    MemberWatch(Members members, String nodeName, MemberListener listener) {
        this.members = members;
        this.listener = listener;
        this.known = members.living();
        this.thread = new Thread(this::run, nodeName + "-members");
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    void wake() {
        woken.release();
    }

    void end() {
        ended = true;
        wake();
    }

    private void run() {
        try {
            while (awaitChange()) {
                tellChanges();
            }
        } catch (InterruptedException e) {
            // An interrupt ends this thread.
        }
    }

    /** Returns false when nobody listens any more, or the node has stopped. */
    private boolean awaitChange() throws InterruptedException {
        if (woken.tryAcquire(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
            woken.drainPermits();
        }
        return !ended && !members.hasEnded();
    }

    /** Those that are gone come first: the next run of a node joins after the last one has ended. */
    private void tellChanges() {
        Map<Origin, Member> living = members.living();
        Map<Origin, Member> told = new LinkedHashMap<>(known);
        for (Map.Entry<Origin, Member> before : known.entrySet()) {
            if (!living.containsKey(before.getKey())) {
                told.remove(before.getKey());
                tell(members.isDead(before.getKey()) ? Kind.DIED : Kind.LEFT, before.getValue(), told);
            }
        }
        living.forEach((run, member) -> {
            Member old = told.put(run, member);
            if (!member.equals(old)) {
                tell(old == null ? Kind.JOINED : Kind.CHANGED, member, told);
            }
        });
        known = living;
    }

    private void tell(Kind kind, Member member, Map<Origin, Member> told) {
        if (ended) {
            return;
        }
        try {
            listener.onEvent(new MemberEvent(kind, member, List.copyOf(told.values())));
        } catch (RuntimeException | Error e) {
            LOG.error("A listener threw an exception; it still gets the next event", e);
        }
    }
}
