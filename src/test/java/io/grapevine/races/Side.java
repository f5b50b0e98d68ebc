package io.grapevine.races;

import io.grapevine.races.Story.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The requests of a story at one node, as a single server answers them that hears of no others. */
record Side(List<Call> calls) {

    /** A step, with the values that its node showed before and after it. */
    record Call(int position, Request request, int deadline, Value before, Value after) {

        boolean isAllowed() {
            return request.isAllowedOn(before, position);
        }

        boolean beginsValue() {
            return after.beginning() == position;
        }

        boolean createsValue() {
            return beginsValue() && request.isChange();
        }
    }

    static Side of(Story story, int node) {
        List<Call> calls = new ArrayList<>();
        Value value = story.start().valueAt(node);
        for (Step step : story.steps()) {
            if (step.node() == node) {
                Value after = step.request().apply(value, step.position(), story.deadline(step));
                calls.add(new Call(step.position(), step.request(), story.deadline(step), value, after));
                value = after;
            }
        }
        return new Side(calls);
    }

    /** The requests at all other nodes. */
    Side othersIn(List<Side> sides) {
        return new Side(sides.stream()
                .filter(side -> !side.equals(this))
                .flatMap(side -> side.calls.stream())
                .toList());
    }

    Value last() {
        return calls.get(calls.size() - 1).after;
    }

    /** Whether its node still showed a value that had expired at the other. */
    boolean startsExpiring() {
        return calls.get(0).before.deadline() == Value.EXPIRING;
    }

    /** Whether its node has given such a value another TTL in time, so that the value has not expired after all. */
    boolean hasRenewed() {
        return startsExpiring()
                && any(call -> call.after.exists()
                        && call.after.beginning() < Story.FIRST_STEP
                        && call.after.deadline() != Value.EXPIRING);
    }

    boolean any(Predicate<Call> condition) {
        for (Call call : calls) {
            if (condition.test(call)) {
                return true;
            }
        }
        return false;
    }

    boolean hasPut(Value value) {
        return any(call -> call.position == value.beginning() && !call.request.isChange());
    }

    boolean hasCreated(Value value) {
        return any(call -> call.position == value.beginning() && call.request.isChange());
    }
}
