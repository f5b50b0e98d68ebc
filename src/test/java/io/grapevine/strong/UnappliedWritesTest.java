package io.grapevine.strong;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class UnappliedWritesTest {

    private final UnappliedWrites writes = new UnappliedWrites();

    private static byte[] key(Object name) {
        return name.toString().getBytes(UTF_8);
    }

    @Test
    void aKeyStaysUntilItsLastWriteIsApplied() {
        writes.onEarlyAnswer(10);
        writes.add(key("twice"));
        writes.add(key("once"));
        writes.onEarlyAnswer(20);
        writes.add(key("twice"));
        assertThat(writes.includes(key("once"))).isTrue();
        assertThat(writes.includes(key("never"))).isFalse();

        writes.onApplied(19);
        assertThat(writes.includes(key("once"))).isFalse();
        assertThat(writes.includes(key("twice"))).isTrue();
        writes.onApplied(20);
        assertThat(writes.includes(key("twice"))).isFalse();
    }

    @Test
    void aNodeThatHasCaughtUpKeepsNothing() {
        writes.onEarlyAnswer(10);
        writes.onApplied(10);
        writes.add(key("late"));
        writes.addAllKeys();
        assertThat(writes.isLagging()).isFalse();
        assertThat(writes.includes(key("late"))).isFalse();
    }

    @Test
    void tooManyKeysCountAsAllKeysUntilTheyAreApplied() {
        writes.onEarlyAnswer(10);
        IntStream.rangeClosed(0, UnappliedWrites.MAX_KEYS).forEach(number -> writes.add(key(number)));
        assertThat(writes.includes(key(UnappliedWrites.MAX_KEYS))).isTrue();

        writes.onEarlyAnswer(20);
        writes.onApplied(10);
        assertThat(writes.includes(key(UnappliedWrites.MAX_KEYS))).isFalse();
    }
}
