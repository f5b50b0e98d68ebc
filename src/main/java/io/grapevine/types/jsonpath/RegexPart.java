package io.grapevine.types.jsonpath;

import java.util.List;

/** A part of a regular expression. */
interface RegexPart {

    /**
     * Makes the states of this part.
     *
     * @param next the state that follows it
     * @return its first state; {@code next} if it has none
     */
    int addTo(States states, int next) throws JsonPathException;

    record One(CharacterSet set) implements RegexPart {

        @Override
        public int addTo(States states, int next) throws JsonPathException {
            return states.addSet(set, next);
        }
    }

    /** A place between two characters. */
    enum Edge implements RegexPart {
        BEGIN,
        END,
        WORD_BOUNDARY,
        NO_WORD_BOUNDARY;

        @Override
        public int addTo(States states, int next) throws JsonPathException {
            return states.addEdge(this, next);
        }

        boolean isAt(String text, int index) {
            return switch (this) {
                case BEGIN -> index == 0;
                case END -> index == text.length();
                case WORD_BOUNDARY -> (index > 0 && CharacterSet.WORD.contains(text.codePointBefore(index), false))
                        != (index < text.length() && CharacterSet.WORD.contains(text.codePointAt(index), false));
                case NO_WORD_BOUNDARY -> !WORD_BOUNDARY.isAt(text, index);
            };
        }
    }

    record Sequence(List<RegexPart> parts) implements RegexPart {

        @Override
        public int addTo(States states, int next) throws JsonPathException {
            int first = next;
            for (int i = parts.size() - 1; i >= 0; i--) {
                first = parts.get(i).addTo(states, first);
            }
            return first;
        }
    }

    record Choice(List<RegexPart> parts) implements RegexPart {

        @Override
        public int addTo(States states, int next) throws JsonPathException {
            int first = parts.get(0).addTo(states, next);
            for (RegexPart part : parts.subList(1, parts.size())) {
                first = states.addFork(first, part.addTo(states, next));
            }
            return first;
        }
    }

    /** @param most {@link #WITHOUT_END} for any number */
    record Repetition(RegexPart part, int least, int most) implements RegexPart {

        static final int WITHOUT_END = Integer.MAX_VALUE;

        @Override
        public int addTo(States states, int next) throws JsonPathException {
            int first = next;
            if (most == WITHOUT_END) {
                first = states.addFork(next, States.NONE);
                states.setFork(first, next, part.addTo(states, first));
            } else {
                for (int i = least; i < most; i++) {
                    first = states.addFork(next, part.addTo(states, first));
                }
            }
            for (int i = 0; i < least; i++) {
                int before = part.addTo(states, first);
                if (before == first) {
                    // A part without states, of which there may be any number.
                    break;
                }
                first = before;
            }
            return first;
        }
    }
}
