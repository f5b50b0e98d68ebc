package io.grapevine.ops.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.ops.verify.Finding.Copy;
import io.grapevine.ops.verify.Finding.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class FindingTest {

    /** @param values one letter for the hash that each node has; upper-case if the value is not what the node had received */
    private static @Nullable Finding of(@Nullable String logged, String values) {
        List<Copy> copies = new ArrayList<>();
        for (int i = 0; i < values.length(); i++) {
            String value = values.substring(i, i + 1);
            copies.add(new Copy("node-" + (i + 1), "key", value.toLowerCase(Locale.ROOT), Character.isUpperCase(value.charAt(0))));
        }
        return Finding.of("version", copies, logged);
    }

    private static void expect(@Nullable String logged, String values, Evidence evidence, String... wrong) {
        assertThat(Objects.requireNonNull(of(logged, values), values)).satisfies(found -> {
            assertThat(found.evidence()).as(values).isEqualTo(evidence);
            assertThat(found.wrong()).as(values).containsExactly(wrong);
        });
    }

    @Test
    void saysNoMoreThanIsKnown() {
        assertThat(of(null, "")).isNull();
        assertThat(of(null, "aaa")).isNull();
        assertThat(of("a", "aaa")).isNull();
        expect("a", "aba", Evidence.LOG, "node-2");
        expect("a", "bbb", Evidence.LOG, "node-1", "node-2", "node-3");
        expect("a", "abB", Evidence.LOG, "node-2", "node-3");
        expect("a", "aAa", Evidence.DIGEST, "node-2");
        expect(null, "B", Evidence.DIGEST, "node-1");
        expect(null, "aBa", Evidence.DIGEST, "node-2");
        expect(null, "aab", Evidence.MAJORITY, "node-3");
        expect(null, "ab", Evidence.NONE);
        expect(null, "aabb", Evidence.NONE);
    }
}
