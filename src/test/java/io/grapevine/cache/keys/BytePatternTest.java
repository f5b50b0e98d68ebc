package io.grapevine.cache.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BytePatternTest {

    private static String text(Random random, int minLength, int maxLength) {
        return random.ints(random.nextInt(minLength, maxLength + 1), 0, 3).mapToObj("abA"::charAt).map(String::valueOf).reduce("", String::concat);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static int end(String key, String wanted) {
        return key.contains(wanted) ? key.indexOf(wanted) + wanted.length() : -1;
    }

    /** Few letters, so that beginnings match again and again. */
    @Test
    void findsWhatStringsFind() {
        Random random = new Random(1977);
        for (int i = 0; i < 5_000; i++) {
            String key = text(random, 0, 16);
            String wanted = text(random, 0, 6);
            byte[] bytes = bytes("b" + key + wanted);
            assertThat(new BytePattern(bytes(wanted), false).endIn(bytes, 1, key.length())).as("%s in %s", wanted, key).isEqualTo(end(key, wanted));
            assertThat(new BytePattern(bytes(wanted), true).endIn(bytes, 1, key.length())).as("%s in %s, whatever the case", wanted, key)
                    .isEqualTo(end(key.toLowerCase(Locale.ROOT), wanted.toLowerCase(Locale.ROOT)));
        }
    }
}
