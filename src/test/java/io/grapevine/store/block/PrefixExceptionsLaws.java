package io.grapevine.store.block;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A key is selected if it has one of the prefixes and none of the exceptions. */
final class PrefixExceptionsLaws {

    private static final List<String> KEYS = List.of("", "a", "b", "aa", "ab", "ba", "bb", "aaa", "aab", "aba", "abb", "c");

    private static List<String> prefixes(SplittableRandom random) {
        return Stream.generate(() -> List.of("", "", "@0:", "@1:").get(random.nextInt(4)) + KEYS.get(random.nextInt(7))).limit(random.nextInt(3)).toList();
    }

    private static boolean has(List<String> prefixes, int database, String key) {
        return prefixes.stream().anyMatch(prefix -> (prefix.startsWith("@") ? "@" + database + ":" + key : key).startsWith(prefix));
    }

    @Test
    void exceptionsWinOverPrefixes() {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 500; round++) {
            List<String> keys = prefixes(random);
            List<String> except = prefixes(random);
            KeyPrefixes prefixes = new KeyPrefixes(keys.stream().map(prefix -> KeyPrefixes.withExceptions(prefix, except)).toList());
            IntStream.range(0, 2).forEach(database -> KEYS.forEach(key -> {
                boolean isSelected = has(keys, database, key) && !has(except, database, key);
                byte[] bytes = key.getBytes(UTF_8);
                assertThat(prefixes.find(database, bytes, 0, bytes.length) != KeyPrefixes.NONE).as("%s in %d: %s except %s", key, database, keys, except)
                        .isEqualTo(isSelected);
                assertThat(isSelected || prefixes.find(database) == KeyPrefixes.NONE).as("the whole database: %s except %s", keys, except).isTrue();
                assertThat(!isSelected || prefixes.overlaps(database, key.substring(0, key.length() / 2).getBytes(UTF_8))).isTrue();
            }));
        }
    }

    /** So nodes agree on a prefix whatever the order in their configs, and an unrelated exception does not change it. */
    @Test
    void aTextHasOnlyTheExceptionsThatConcernIt() {
        assertThat(KeyPrefixes.withExceptions("bull:", List.of("stats:"))).isEqualTo("bull:");
        assertThat(KeyPrefixes.withExceptions("@1", List.of("@2:a"))).isEqualTo("@1");
        assertThat(KeyPrefixes.withExceptions("", List.of("b", "a"))).isEqualTo(KeyPrefixes.withExceptions("", List.of("a", "b")));
        assertThat(KeyPrefixes.describe(KeyPrefixes.withExceptions("s:", List.of("s:x", "t")))).isEqualTo("\"s:\" except \"s:x\"");
    }
}
