package io.grapevine.races;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Concurrent requests for one key at the nodes A and B, or at all three. None of them hears of the others' requests.
 *
 * @param steps in the order of their timestamps
 * @param ttlsRise whether later requests have longer TTLs
 * @param firstWriter the node that gets the first request of the start; the next node gets the second
 */
record Story(String family, Start start, List<Step> steps, Delivery delivery, boolean ttlsRise, int firstWriter) {

    static final int A = 0;
    static final int B = 1;
    static final int C = 2;
    /** The position of the first step. Lower positions are those of the start. */
    static final int FIRST_STEP = 2;

    private static final int START_DEADLINE = 60;
    private static final List<Integer> DEADLINES = List.of(40, 50, 70, 80);

    /** Whether the value of the start has expired when the race begins. */
    enum Expiry {
        LIVE,
        EXPIRED,
        EXPIRED_AT_A
    }

    /** How the nodes learn of the requests. */
    enum Delivery {
        /** Messages are late, and C hears from A before it hears from B. */
        A_FIRST,
        B_FIRST,
        /** Messages are late, and datagrams arrive in reverse order. */
        REVERSED,
        /** Messages are lost for seconds, and anti-entropy has to repair that. */
        PARTITION
    }

    /** The requests that all nodes know before the race. */
    record Start(List<Request> requests, Expiry expiry) {

        int deadline() {
            return expiry == Expiry.LIVE ? START_DEADLINE : Value.EXPIRING;
        }

        Value valueAt(int node) {
            Value value = Value.MISSING;
            for (int position = 0; position < requests.size(); position++) {
                value = requests.get(position).apply(value, position, deadline());
            }
            return expiry == Expiry.LIVE || expiry == Expiry.EXPIRED_AT_A && node != A ? value : Value.MISSING;
        }

        @Override
        public String toString() {
            return requests.isEmpty()
                    ? "missing"
                    : requests.stream().map(Request::name).collect(Collectors.joining(" "))
                            + (expiry == Expiry.LIVE ? "" : " " + expiry);
        }
    }

    record Step(int position, int node, Request request) {

        @Override
        public String toString() {
            return "ABC".charAt(node) + "." + request.name();
        }
    }

    /** The deadline that a step sets, if it sets one. */
    int deadline(Step step) {
        int index = step.position - FIRST_STEP;
        return DEADLINES.get(ttlsRise ? index : DEADLINES.size() - 1 - index);
    }

    int writerCount() {
        return steps.get(steps.size() - 1).node == C ? 3 : 2;
    }

    /** The story without its variant. */
    String plot() {
        return family + ": " + start + "; " + steps.stream().map(Step::toString).collect(Collectors.joining(" ")) + ";";
    }

    @Override
    public String toString() {
        return plot() + " " + delivery + ", TTLs " + (ttlsRise ? "rise" : "fall") + ", start at "
                + "ABC".charAt(firstWriter);
    }
}
