package io.grapevine.races;

import io.grapevine.races.Request.Action;
import io.grapevine.races.Side.Call;
import io.grapevine.races.Value.Element;
import io.grapevine.races.Value.ValueType;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the rules for concurrent requests promise beyond a serial order, which would let any write lose to a DELETE. A
 * removal may cancel a concurrent write only if that has an earlier timestamp.
 *
 * @param b the requests at all nodes but A
 */
record Rules(List<Side> sides, Side a, Side b) {

    Rules(List<Side> sides) {
        this(sides, sides.get(Story.A), sides.get(Story.A).othersIn(sides));
    }

    /** The rule that this result of the race breaks; null if there is none. */
    @Nullable
    String brokenBy(Value result) {
        if (sides.stream().anyMatch(own -> losesNewValue(own, own.othersIn(sides), result))) {
            return "a new value loses to a change or an earlier request";
        } else if (inheritsExpiredContent(result)) {
            return "a successor has the content of the expired value";
        } else if (sides.stream().anyMatch(own -> losesElement(own, own.othersIn(sides), result))) {
            return "an element is lost to an earlier removal";
        } else if (losesLatestTtl(result)) {
            return "the TTL is not that of the latest request that set one";
        }
        return null;
    }

    /** No change and no earlier DELETE displaces a PUT, and the later beginning wins. */
    private boolean losesNewValue(Side own, Side other, Value result) {
        Value value = own.last();
        boolean isPut = own.hasPut(value);
        if (value.beginning() < Story.FIRST_STEP
                || value.deadline() == Value.EXPIRING
                || other.any(call -> call.position() > value.beginning() && mayDisplace(call, value, isPut))
                // Exception A lets an earlier PUT lose, but does not demand it.
                || !isPut && sides.stream().anyMatch(side -> side.hasPut(side.last()))) {
            return false;
        }
        return result.type() != value.type()
                || !value.elements().stream()
                        .allMatch(element -> isPut ? result.elements().contains(element) : result.has(element.name()));
    }

    private static boolean mayDisplace(Call later, Value value, boolean isPut) {
        if (later.request().action() == Action.DELETE) {
            return true;
        }
        return isPut
                ? later.beginsValue()
                : beginsRival(later, value) || value.elements().stream().anyMatch(element -> removes(later, element));
    }

    private static boolean removes(Call call, Element element) {
        Action action = call.request().action();
        return action == Action.DELETE
                || action == Action.REMOVE_SHARED && element.name().equals(Request.SHARED)
                || action == Action.REMOVE_NESTED && element.name().startsWith(Request.NESTED);
    }

    private boolean inheritsExpiredContent(Value result) {
        boolean isRenewed = b.hasRenewed() && !a.any(call -> call.request().endsValues());
        return !isRenewed
                && a.last().beginning() >= Story.FIRST_STEP
                && result.elements().stream().anyMatch(element -> element.request() < Story.FIRST_STEP);
    }

    /** An element that is added to a collection survives an earlier removal. An increment need not. */
    private static boolean losesElement(Side own, Side other, Value result) {
        Value value = own.last();
        if (!value.type().isCollection() || own.startsExpiring() || other.any(call -> beginsRival(call, value))) {
            return false;
        }
        return value.elements().stream()
                .anyMatch(element -> !result.has(element.name())
                        && !other.any(call -> call.position() > element.request() && removes(call, element))
                        && own.any(call -> call.position() == element.request() && isNews(call, element)));
    }

    /** Adding a member that a set already has changes nothing. */
    private static boolean isNews(Call call, Element element) {
        return call.request().action() != Action.INCREMENT_SHARED
                && !(call.request().type() == ValueType.SET && call.before().has(element.name()));
    }

    /** Applies if both nodes stay with the value of the start, also if it has expired at one of them. */
    private boolean losesLatestTtl(Value result) {
        Predicate<Call> leavesValue = call -> call.request().action() == Action.DELETE
                || call.before().beginning() != call.after().beginning();
        boolean isEmptied = !result.exists() && a.any(call -> call.request().isChange());
        if (a.any(leavesValue) || b.any(leavesValue) || isEmptied) {
            return false;
        }
        return Stream.concat(a.calls().stream(), b.calls().stream())
                .filter(call -> call.request().setsTtl()
                        && call.isAllowed()
                        && call.after().exists())
                .max(Comparator.comparingInt(Call::position))
                .filter(latest -> !result.exists()
                        || result.deadline() != latest.after().deadline()
                                && !a.any(call ->
                                        call.position() > latest.position() && setsTtlOfMissingKey(call, result)))
                .isPresent();
    }

    /** A touch that found the value expired may still count if another node has renewed it. */
    private static boolean setsTtlOfMissingKey(Call call, Value result) {
        return !call.before().exists()
                && call.request().setsTtl()
                && call.request()
                        .apply(result, call.position(), call.deadline())
                        .equals(result);
    }

    /** Whether a request begins a value that does not merge with this one. */
    private static boolean beginsRival(Call call, Value value) {
        return call.beginsValue() && !(call.createsValue() && call.after().type() == value.type());
    }
}
