package io.grapevine.caspaxos;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.caspaxos.AtomicMessage.Answer;
import io.grapevine.caspaxos.AtomicMessage.Refused;
import io.grapevine.caspaxos.AtomicMessage.Request;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/**
 * A request to some voters, and their answers. A voter gets it again when it has not answered for longer than usual: a near one soon, and a far one not
 * for nothing.
 */
final class Question {

    /** Who was asked so often without an answer may be gone. */
    private static final int MANY_REQUESTS = 4;

    private final AtomicContext context;
    private final List<Voter> asked;
    private final Request message;
    private final long beganNanos;
    /** When each voter gets the next request. */
    private final long[] dueNanos;
    private final TreeMap<String, Answer> answers = new TreeMap<>();

    Question(AtomicContext context, Now now, List<Voter> asked, Request message) {
        this.context = context;
        this.asked = asked;
        this.message = message;
        beganNanos = now.nanos();
        dueNanos = new long[asked.size()];
        Arrays.fill(dueNanos, beganNanos);
    }

    long request() {
        return message.request();
    }

    /** Sends the request to all whose time has come. Returns when to call this again. */
    long send(Now now) {
        long next = Deadlines.NEVER;
        for (int i = 0; i < dueNanos.length; i++) {
            Voter voter = asked.get(i);
            if (!answers.containsKey(voter.name())) {
                if (Deadlines.isDue(now.nanos(), dueNanos[i])) {
                    context.send(voter, message);
                    dueNanos[i] = Deadlines.after(now.nanos(), context.roundTrips.timeoutNanos(voter));
                }
                next = Deadlines.earlier(next, dueNanos[i]);
            }
        }
        return next;
    }

    /** Whether a voter has not answered yet. If so, this tells how long it took. */
    boolean awaits(Now now, Voter from) {
        if (!asked.contains(from) || answers.containsKey(from.name())) {
            return false;
        }
        context.roundTrips.measure(from, now.nanos() - beganNanos);
        return true;
    }

    void add(Voter from, Answer answer) {
        answers.put(from.name(), answer);
    }

    Collection<Answer> answers() {
        return answers.values();
    }

    int refusals() {
        return (int) answers.values().stream().filter(Refused.class::isInstance).count();
    }

    /** Whether so many voters can still agree: those that have, and those that are alive and have not answered. */
    boolean canReach(int count) {
        return asked.stream().filter(voter -> {
            Answer answer = answers.get(voter.name());
            return answer == null ? context.isLive(voter) : !(answer instanceof Refused);
        }).count() >= count;
    }

    /** Whether the answer of a voter is missing that had enough time. */
    boolean isLate(Now now) {
        return asked.stream().anyMatch(voter -> !answers.containsKey(voter.name())
                && now.nanos() - beganNanos >= MANY_REQUESTS * context.roundTrips.timeoutNanos(voter));
    }
}
