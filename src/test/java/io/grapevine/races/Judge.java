package io.grapevine.races;

import io.grapevine.races.Request.Action;
import io.grapevine.races.Request.Condition;
import io.grapevine.races.Request.Ttl;
import io.grapevine.races.Side.Call;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Says which results a story may have: those of a single server for some order of its requests, and those of a
 * {@link Basis named exception}. Of these, {@link Rules} excludes some. The judge knows nothing of how nodes merge.
 */
final class Judge {

    /** Why a result is possible. */
    enum Basis {
        SERIAL_ORDER,
        /** A PUT can lose to a concurrent later change that found the key missing. */
        EXCEPTION_A,
        /** A PUT that keeps the TTL may keep that of the value which its node knew, with its touches. */
        EXCEPTION_B,
        /** Values that were created concurrently may each keep their own TTL. */
        EXCEPTION_C,
        /** A precondition, a type check, a bound, a removal or the end of a list depends on what its node showed. */
        EXCEPTION_D,
        /** An element that outlives the removal of its collection keeps a TTL of that collection. */
        EXCEPTION_E
    }

    /**
     * A key reads as {@code first} until the second {@code end}, and then as {@code rest}.
     *
     * @param brokenRule null if the result is allowed
     */
    record Result(
            Reading first,
            int end,
            Reading rest,
            Basis basis,
            @Nullable String brokenRule) {

        Reading at(int second) {
            return second < end ? first : rest.at(second);
        }

        @Override
        public String toString() {
            return at(0)
                    + (rest.equals(Reading.MISSING) ? "" : ", from " + end + " " + rest)
                    + (basis == Basis.SERIAL_ORDER ? "" : " (" + basis + ")");
        }
    }

    private final Story.Start start;
    private final List<Side> sides;
    private final List<Side> others;
    private final Side a;
    private final Side b;
    private final Map<Value, Basis> values = new LinkedHashMap<>();

    private Judge(Story story) {
        start = story.start();
        sides = IntStream.range(0, story.writerCount())
                .mapToObj(node -> Side.of(story, node))
                .toList();
        others = sides.stream().map(side -> side.othersIn(sides)).toList();
        a = sides.get(Story.A);
        b = sides.get(Story.B);
    }

    /** All possible results, those of a serial order first. */
    static List<Result> results(Story story) {
        Judge judge = new Judge(story);
        judge.interleave(story.start().valueAt(Story.B), new int[story.writerCount()], Basis.SERIAL_ORDER);
        judge.sides.forEach(side -> judge.addKeptTtls(side, side.othersIn(judge.sides)));
        Rules rules = new Rules(judge.sides);
        List<Result> results = new ArrayList<>();
        judge.values.forEach((value, basis) -> {
            String broken = rules.brokenBy(value);
            results.add(new Result(value.reading(), value.deadline(), Reading.MISSING, basis, broken));
            if (story.writerCount() == 2) {
                judge.addSeparateTtls(value, broken, results);
            }
        });
        results.sort(Comparator.comparing(Result::basis));
        return results;
    }

    /** @param done how many requests of each node have run */
    private void interleave(Value value, int[] done, Basis basis) {
        if (IntStream.range(0, done.length)
                .allMatch(node -> done[node] == sides.get(node).calls().size())) {
            values.merge(value, basis, (one, other) -> one.compareTo(other) < 0 ? one : other);
            return;
        }
        // The deadline of an expiring value passes at some point before A writes.
        boolean expires = value.deadline() == Value.EXPIRING;
        if (expires) {
            interleave(Value.MISSING, done, basis);
        }
        for (int node = 0; node < done.length; node++) {
            List<Call> calls = sides.get(node).calls();
            if (done[node] < calls.size()
                    && (!expires
                            || node != Story.A
                            || calls.get(done[node]).request().action() == Action.TOUCH)) {
                int[] further = done.clone();
                further[node]++;
                apply(
                        calls.get(done[node]),
                        value,
                        others.get(node),
                        basis,
                        (next, why) -> interleave(next, further, why));
            }
        }
    }

    private void apply(Call call, Value value, Side other, Basis basis, BiConsumer<Value, Basis> next) {
        Request request = call.request();
        Value serial = request.apply(value, call.position(), call.deadline());
        // A refused write must not take effect, but a DELETE that found nothing may still end a value.
        if (call.isAllowed() || serial.equals(value) || request.action() == Action.DELETE) {
            next.accept(serial, basis);
        }
        // A touch and the removal of an element have the precondition that the key exists.
        boolean foundNothing = !call.before().exists() && !call.after().exists() && !request.endsValues();
        if (!call.isAllowed() || foundNothing) {
            next.accept(value, Basis.EXCEPTION_D);
            return;
        }
        if (call.createsValue()
                && value.beginning() < call.position()
                && (other.hasPut(value) || isRenewedRival(value, call))) {
            next.accept(call.after(), Basis.EXCEPTION_A);
        }
        // A value can lose to one of another type, before a third value arrives with which it would have merged.
        if (sides.stream().filter(side -> side.last().type() == value.type()).count() == 2
                && sides.size() > 2
                && call.createsValue()
                && request.hasWrongType(value)
                && value.beginning() < call.position()) {
            next.accept(call.after(), Basis.EXCEPTION_D);
        }
        if (request.isChange()
                && call.before().type().isCollection()
                && !value.exists()
                && other.any(Judge::removesValue)) {
            next.accept(serial.withDeadline(call.before().deadline()), Basis.EXCEPTION_E);
            other.calls().stream()
                    .filter(theirs ->
                            theirs.before().beginning() == call.before().beginning())
                    .forEach(theirs ->
                            next.accept(serial.withDeadline(theirs.before().deadline()), Basis.EXCEPTION_E));
        }
        if (request.action() == Action.PUT && request.ttl() == Ttl.KEEP) {
            next.accept(call.after(), Basis.EXCEPTION_B);
        }
        boolean touchesOtherType = request.action() == Action.TOUCH
                && value.type() != call.before().type();
        if (value.exists() && touchesOtherType && other.hasCreated(value)) {
            next.accept(value, Basis.EXCEPTION_D);
        }
        if (request.action() == Action.ADD
                && value.type() == request.type()
                && value.type().isOrdered()) {
            List<Value.Element> elements = new ArrayList<>(serial.elements());
            for (int i = elements.size() - 1; i > 0 && !call.before().elements().contains(elements.get(i - 1)); i--) {
                Collections.swap(elements, i, i - 1);
                next.accept(serial.withElements(elements), Basis.EXCEPTION_D);
            }
        }
        if (!request.isAllowedOn(value, call.position())) {
            next.accept(
                    request.onlyIf(Condition.ALWAYS).apply(value, call.position(), call.deadline()), Basis.EXCEPTION_D);
        }
        boolean removesFromOtherValue =
                (request.action() == Action.REMOVE_NESTED || request.action() == Action.REMOVE_SHARED)
                        && value.beginning() != call.before().beginning();
        if ((request.action() == Action.POP || request.action() == Action.CLEAR || removesFromOtherValue)
                && value.type() == request.type()) {
            Value rest = value.without(
                    name -> call.before().has(name) && !call.after().has(name));
            next.accept(
                    rest.elements().isEmpty() && rest.type().endsWhenEmpty() ? Value.MISSING : rest, Basis.EXCEPTION_D);
        }
    }

    private static boolean removesValue(Call call) {
        return call.request().endsValues()
                || call.before().exists() && !call.after().exists();
    }

    /** The touches of a value also apply to a PUT that has overwritten it and kept its TTL. */
    private void addKeptTtls(Side own, Side other) {
        if (own.any(call -> call.request().action() == Action.PUT
                && call.request().ttl() == Ttl.KEEP
                && call.position() == own.last().beginning()
                && call.before().exists())) {
            other.calls().stream()
                    .filter(call -> call.request().setsTtl() && call.after().exists() && !call.beginsValue())
                    .forEach(touch -> values.putIfAbsent(
                            own.last().withDeadline(touch.after().deadline()), Basis.EXCEPTION_B));
        }
    }

    /** Whether the value of the start, which B has renewed, cannot merge with one that A creates after its expiry. */
    private boolean isRenewedRival(Value value, Call creation) {
        return b.hasRenewed()
                && a.calls().contains(creation)
                && value.exists()
                && value.beginning() < Story.FIRST_STEP
                && (!start.requests().get(value.beginning()).isChange()
                        || value.type() != creation.after().type());
    }

    /** The merged value shows either TTL. When the shorter one has passed, the other node's value remains. */
    private void addSeparateTtls(Value merged, @Nullable String broken, List<Result> results) {
        Value ofA = separateValue(a, b);
        Value ofB = separateValue(b, a);
        boolean lacksRenewed = ofB.elements().stream().anyMatch(element -> element.request() < Story.FIRST_STEP)
                && merged.beginning() >= Story.FIRST_STEP;
        if (ofA.exists() && ofA.type() == ofB.type() && !lacksRenewed) {
            int end = Math.min(ofA.deadline(), ofB.deadline());
            Reading rest = (ofA.deadline() == end ? ofB : ofA).reading();
            Basis basis = ofA.equals(a.last()) && ofB.equals(b.last()) ? Basis.EXCEPTION_C : Basis.EXCEPTION_E;
            for (int shown : List.of(end, rest.deadline())) {
                results.add(new Result(merged.withDeadline(shown).reading(), end, rest.at(end), basis, broken));
            }
        }
    }

    /** What one side holds apart from a value that the other has created; missing if it holds nothing apart. */
    private static Value separateValue(Side own, Side other) {
        Value value = own.last();
        if (own.hasCreated(value)) {
            return value;
        } else if (!other.hasCreated(other.last()) || value.beginning() >= Story.FIRST_STEP) {
            return Value.MISSING;
        } else if (own.hasRenewed() && !other.any(call -> call.request().endsValues())) {
            return value;
        }
        List<Value.Element> added = value.elements().stream()
                .filter(element -> element.request() >= Story.FIRST_STEP)
                .toList();
        boolean outlivesRemoval = value.type().isCollection() && !added.isEmpty() && other.any(Judge::removesValue);
        return outlivesRemoval ? value.withElements(added) : Value.MISSING;
    }
}
