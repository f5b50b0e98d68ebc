package io.grapevine.redis.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Patterns that make backtracking slow match what they should. */
final class LongPatternLaws {

    @Test
    void matchAsTheirDefinitionSays() {
        int matches = 0;
        for (int seed = 0; seed < 600; seed++) {
            Random random = new Random(seed);
            StringBuilder pattern = new StringBuilder(random.nextInt(4) == 0 ? "" : "*");
            StringBuilder text = new StringBuilder("a".repeat(random.nextInt(400)));
            for (int parts = 1 + random.nextInt(3); parts > 0; parts--) {
                int run = 20 + random.nextInt(120);
                pattern.append((random.nextBoolean() ? "a" : "?").repeat(run)).append('b').append(random.nextInt(4) == 0 ? "" : "*");
                text.append("a".repeat(run - 3 + random.nextInt(30))).append(random.nextInt(8) == 0 ? 'c' : 'b');
            }
            byte[] bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
            boolean expected = matches(pattern, text);
            matches += expected ? 1 : 0;
            assertThat(Glob.of(pattern.toString().getBytes(StandardCharsets.US_ASCII)).accepts(bytes, 0, bytes.length)).as("seed %d", seed).isEqualTo(expected);
        }
        assertThat(matches).isBetween(100, 500);
    }

    private static boolean matches(CharSequence pattern, CharSequence text) {
        boolean[] matched = new boolean[text.length() + 1];
        matched[0] = true;
        for (int step = 0; step < pattern.length(); step++) {
            char wanted = pattern.charAt(step);
            boolean[] next = new boolean[matched.length];
            for (int at = 0; at < next.length; at++) {
                next[at] = wanted == '*' ? matched[at] || at > 0 && next[at - 1]
                        : at > 0 && matched[at - 1] && (wanted == '?' || wanted == text.charAt(at - 1));
            }
            matched = next;
        }
        return matched[text.length()];
    }
}
