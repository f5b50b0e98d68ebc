package io.grapevine.store.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KeyPrefixesTest {

    private static final KeyPrefixes PREFIXES = new KeyPrefixes(List.of("bull:", "bull:a", "@1", "@2:rq:"));

    private static String find(int database, String key) {
        byte[] bytes = ("-" + key).getBytes(StandardCharsets.UTF_8);
        int found = PREFIXES.find(database, bytes, 1, bytes.length - 1);
        return found == KeyPrefixes.NONE ? "none" : PREFIXES.text(found);
    }

    @Test
    void findsThePrefixOfAnAddress() {
        byte[] binary = {'b', 'u', 'l', 'l', ':', -1};
        assertThat(List.of(0, 1, 2)).map(database -> PREFIXES.text(PREFIXES.find(EscapedKey.address(database, binary)))).containsExactly("bull:", "@1", "bull:");
        assertThat(PREFIXES.find(EscapedKey.address(2, new byte[] {'x'}))).isEqualTo(KeyPrefixes.NONE);
    }

    @Test
    void takesTheLongestOfTheDatabaseAndThenOfAll() {
        assertThat(find(0, "bull:x")).isEqualTo("bull:");
        assertThat(find(0, "bull:ab")).isEqualTo("bull:a");
        assertThat(find(0, "bul")).isEqualTo("none");
        assertThat(find(1, "anything")).isEqualTo("@1");
        assertThat(find(1, "bull:ab")).as("all keys of the database stay together").isEqualTo("@1");
        assertThat(find(2, "rq:x")).isEqualTo("@2:rq:");
        assertThat(find(2, "bull:x")).isEqualTo("bull:");
        assertThat(find(0, "rq:x")).isEqualTo("none");
    }

    @Test
    void knowsWhichDatabasesAreCoveredAsAWhole() {
        assertThat(PREFIXES.find(1)).isEqualTo(2);
        assertThat(PREFIXES.find(2)).isEqualTo(KeyPrefixes.NONE);
    }
}
