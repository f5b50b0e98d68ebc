package io.grapevine.redis.values;

import io.grapevine.cache.CursorScan.KeyFilter;
import io.grapevine.cache.Message;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * A pattern such as {@code user:*}, as Redis reads it: {@code *}, {@code ?}, {@code [a-z]}, {@code [^a-z]}, and a backslash before a letter that stands for
 * itself. It works on bytes, so {@code ?} is one byte.
 *
 * <p>After a mismatch only the last star takes another byte. If that takes many attempts, all ways to match are followed at once, 64 in
 * each step (Baeza-Yates and Gonnet, "A New Approach to Text Searching", 1992).
 */
public final class Glob implements KeyFilter {

    private static final int STAR = -1;
    /** How many comparisons for each byte backtracking may take. */
    private static final int MAX_TRIES = 8;
    /** A pattern with more steps needs more bytes than any key or channel has, so the rest of it is not read. */
    private static final int MAX_STEPS = 2 * Message.MAX_CHANNEL_BYTES + 2;

    /** For each step the index in {@link #sets}, or {@link #STAR}. */
    private final int[] steps;
    private final BitSet[] sets;
    private final byte[] prefix;
    private final int leastBytes;
    private final boolean matchesAll;

    private Glob(int[] steps, BitSet[] sets, byte[] prefix) {
        this.steps = steps;
        this.sets = sets;
        this.prefix = prefix;
        this.leastBytes = (int) Arrays.stream(steps).filter(step -> step != STAR).count();
        this.matchesAll = steps.length == 1 && steps[0] == STAR;
    }

    public static Glob of(byte[] pattern) {
        return new Parser(pattern).parse();
    }

    @Override
    public byte[] prefix() {
        return prefix;
    }

    @Override
    public boolean accepts(byte[] bytes, int from, int to) {
        if (matchesAll) {
            return true;
        }
        if (to - from < leastBytes || !Arrays.equals(bytes, from, from + prefix.length, prefix, 0, prefix.length)) {
            return false;
        }
        int step = 0;
        int at = from;
        int star = -1;
        int starEnd = 0;
        for (long tries = (long) MAX_TRIES * (to - from + steps.length); at < to; tries--) {
            if (tries == 0) {
                return acceptsInParallel(bytes, from, to);
            }
            if (step < steps.length && steps[step] == STAR) {
                star = step++;
                starEnd = at;
            } else if (step < steps.length && sets[steps[step]].get(bytes[at] & 0xff)) {
                step++;
                at++;
            } else if (star >= 0) {
                step = star + 1;
                at = ++starEnd;
            } else {
                return false;
            }
        }
        while (step < steps.length && steps[step] == STAR) {
            step++;
        }
        return step == steps.length;
    }

    /** Bit {@code i} of the state says whether the bytes so far can have matched the first {@code i} steps. */
    private boolean acceptsInParallel(byte[] bytes, int from, int to) {
        int words = steps.length / Long.SIZE + 1;
        long[] stars = stepsThat(step -> step == STAR, words);
        long[][] taking = new long[1 << Byte.SIZE][];
        long[] state = new long[words];
        // A star may match nothing. No two of them are side by side.
        state[0] = 1 | (stars[0] & 1) << 1;
        for (int at = from; at < to; at++) {
            int letter = bytes[at] & 0xff;
            if (taking[letter] == null) {
                taking[letter] = stepsThat(step -> step != STAR && sets[step].get(letter), words);
            }
            long movedCarry = 0;
            long skippedCarry = 0;
            for (int i = 0; i < words; i++) {
                long moved = state[i] & taking[letter][i];
                long next = moved << 1 | movedCarry | state[i] & stars[i];
                long skipped = next & stars[i];
                state[i] = next | skipped << 1 | skippedCarry;
                movedCarry = moved >>> Long.SIZE - 1;
                skippedCarry = skipped >>> Long.SIZE - 1;
            }
        }
        return (state[words - 1] >>> steps.length % Long.SIZE & 1) != 0;
    }

    private long[] stepsThat(IntPredicate has, int words) {
        long[] bits = new long[words];
        for (int i = 0; i < steps.length; i++) {
            bits[i / Long.SIZE] |= has.test(steps[i]) ? 1L << i % Long.SIZE : 0;
        }
        return bits;
    }

    private static final class Parser {

        private final byte[] pattern;
        private int at;
        private int[] steps;
        private int count;
        /** One for each byte, made when it is needed, then {@code ?}, then those in brackets. */
        private BitSet[] sets = new BitSet[257];
        private int setCount = 257;

        Parser(byte[] pattern) {
            this.pattern = pattern;
            this.steps = new int[Math.min(pattern.length, MAX_STEPS)];
            sets[256] = new BitSet();
            sets[256].set(0, 256);
        }

        Glob parse() {
            ByteArrayOutputStream prefix = new ByteArrayOutputStream();
            boolean plain = true;
            while (at < pattern.length && count < MAX_STEPS) {
                byte next = pattern[at++];
                switch (next) {
                    case '*' -> {
                        plain = false;
                        if (count == 0 || steps[count - 1] != STAR) {
                            steps[count++] = STAR;
                        }
                    }
                    case '?' -> {
                        plain = false;
                        steps[count++] = 256;
                    }
                    case '[' -> {
                        plain = false;
                        steps[count++] = add(brackets());
                    }
                    default -> {
                        byte letter = next == '\\' && at < pattern.length ? pattern[at++] : next;
                        steps[count++] = only(letter & 0xff);
                        if (plain) {
                            prefix.write(letter);
                        }
                    }
                }
            }
            return new Glob(Arrays.copyOf(steps, count), sets, prefix.toByteArray());
        }

        private int only(int letter) {
            if (sets[letter] == null) {
                sets[letter] = new BitSet();
                sets[letter].set(letter);
            }
            return letter;
        }

        private int add(BitSet set) {
            if (setCount == sets.length) {
                sets = Arrays.copyOf(sets, 2 * setCount);
            }
            sets[setCount] = set;
            return setCount++;
        }

        /** Reads what follows an opening bracket. A missing closing one is forgiven, as in Redis. */
        private BitSet brackets() {
            boolean not = at < pattern.length && pattern[at] == '^';
            if (not) {
                at++;
            }
            BitSet set = new BitSet();
            while (at < pattern.length && pattern[at] != ']') {
                if (pattern[at] == '\\' && at + 1 < pattern.length) {
                    set.set(pattern[at + 1] & 0xff);
                    at += 2;
                } else if (at + 2 < pattern.length && pattern[at + 1] == '-') {
                    int one = pattern[at] & 0xff;
                    int other = pattern[at + 2] & 0xff;
                    set.set(Math.min(one, other), Math.max(one, other) + 1);
                    at += 3;
                } else {
                    set.set(pattern[at++] & 0xff);
                }
            }
            at++;
            if (not) {
                set.flip(0, 256);
            }
            return set;
        }
    }
}
