package io.grapevine.types.jsonpath;

import java.util.Arrays;

/**
 * A regular expression of RFC 9485. It is matched by all states at once that it can be in, so that no text takes more steps than it has characters, times the states.
 * Immutable and thread-safe.
 */
final class Regex {

    /** What a match allocates. */
    private static final int BYTES_PER_STATE = 4 * Integer.BYTES;

    /** The states as {@link States} has made them. The first one is that of a match. */
    private final States states;
    private final int start;
    private final boolean ignoresCase;

    private Regex(States states, int start, boolean ignoresCase) {
        this.states = states;
        this.start = start;
        this.ignoresCase = ignoresCase;
    }

    /** @param index the place of the expression in the path, for the message */
    static Regex of(String expression, int index) throws JsonPathException {
        States states = new States(index);
        int start = new RegexParser(expression, index).parse().addTo(states, States.MATCH);
        return new Regex(states, start, expression.startsWith(RegexParser.IGNORE_CASE));
    }

    int stateCount() {
        return states.count();
    }

    /** @param isWhole whether it has to match the whole text, and not only a part */
    boolean matches(String text, boolean isWhole, Work work) throws JsonPathException {
        work.read((long) BYTES_PER_STATE * states.count());
        Active now = new Active(text);
        Active next = new Active(text);
        int i = 0;
        while (true) {
            if ((i == 0 || !isWhole) && now.add(start, i) && (!isWhole || text.isEmpty())) {
                return true;
            }
            // A step takes a fraction of what a look at a node takes.
            work.look(1 + now.count / 8);
            if (i == text.length()) {
                return isWhole && now.hasMatch;
            }
            int character = text.codePointAt(i);
            i += Character.charCount(character);
            next.clear();
            for (int k = 0; k < now.count; k++) {
                int state = now.members[k];
                CharacterSet set = states.set(state);
                work.read(set == null ? 0 : (long) Long.BYTES * set.steps());
                if (set != null && set.contains(character, ignoresCase) && next.add(states.next(state), i) && !isWhole) {
                    return true;
                }
            }
            if (isWhole && next.count == 0) {
                return false;
            }
            Active last = now;
            now = next;
            next = last;
        }
    }

    /** The states that the expression can be in at one place of the text. */
    private final class Active {

        private final String text;
        private final int[] members = new int[states.count()];
        /** The clearing after which a state was added. */
        private final int[] added = new int[states.count()];
        private int[] open = new int[8];
        private int round = 1;
        private int count;
        private boolean hasMatch;

        Active(String text) {
            this.text = text;
        }

        void clear() {
            round++;
            count = 0;
            hasMatch = false;
        }

        /** Adds a state, and all that it leads to without a character. Returns whether one of all states here is a match. */
        boolean add(int first, int index) {
            int waiting = 0;
            open[waiting++] = first;
            while (waiting > 0) {
                int state = open[--waiting];
                if (added[state] == round) {
                    continue;
                }
                added[state] = round;
                members[count++] = state;
                hasMatch |= state == States.MATCH;
                if (waiting + 2 > open.length) {
                    open = Arrays.copyOf(open, 2 * open.length);
                }
                if (states.leadsOn(state, text, index)) {
                    open[waiting++] = states.next(state);
                    if (states.other(state) != States.NONE) {
                        open[waiting++] = states.other(state);
                    }
                }
            }
            return hasMatch;
        }
    }
}
