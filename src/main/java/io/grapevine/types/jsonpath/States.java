package io.grapevine.types.jsonpath;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The states of a regular expression. They are made from the end to the beginning, so that each one knows those that follow. Not thread-safe until all are there. */
final class States {

    static final int MATCH = 0;
    static final int NONE = -1;

    /** An expression with more is refused. Counts such as {@code {100}} repeat all states of what they count. */
    static final int MAX_STATES = 2_000;

    private enum Kind {
        MATCH,
        /** Waits for a character. */
        SET,
        /** Leads to one state or two. */
        FORK,
        /** Leads on only at certain places of the text. */
        EDGE
    }

    private record State(Kind kind, @Nullable CharacterSet set, RegexPart.@Nullable Edge edge, int next, int other) {}

    private final List<State> states = new ArrayList<>();
    private final int place;

    /** @param place the index of the expression in the path, for the message */
    States(int place) {
        this.place = place;
        states.add(new State(Kind.MATCH, null, null, NONE, NONE));
    }

    int count() {
        return states.size();
    }

    @Nullable CharacterSet set(int state) {
        return states.get(state).set;
    }

    int next(int state) {
        return states.get(state).next;
    }

    int other(int state) {
        return states.get(state).other;
    }

    /** Whether a state leads to others without a character. */
    boolean leadsOn(int state, String text, int index) {
        return switch (states.get(state).kind) {
            case MATCH, SET -> false;
            case FORK -> true;
            case EDGE -> Objects.requireNonNull(states.get(state).edge).isAt(text, index);
        };
    }

    int addSet(CharacterSet set, int next) throws JsonPathException {
        return add(new State(Kind.SET, set, null, next, NONE));
    }

    int addFork(int next, int other) throws JsonPathException {
        return add(new State(Kind.FORK, null, null, next, other));
    }

    int addEdge(RegexPart.Edge edge, int next) throws JsonPathException {
        return add(new State(Kind.EDGE, null, edge, next, NONE));
    }

    /** Says where a fork leads that was made before its way back. */
    void setFork(int fork, int next, int other) {
        states.set(fork, new State(Kind.FORK, null, null, next, other));
    }

    private int add(State state) throws JsonPathException {
        if (states.size() == MAX_STATES) {
            throw new JsonPathException("the regular expression is too large", place);
        }
        states.add(state);
        return states.size() - 1;
    }
}
