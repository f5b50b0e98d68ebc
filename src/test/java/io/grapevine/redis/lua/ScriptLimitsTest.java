package io.grapevine.redis.lua;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** Tests the limits of a script without running one. */
final class ScriptLimitsTest {

    /** Otherwise a script that writes in an endless loop would never end. */
    @Test
    void writesExtendTheLimitOnlyUpToAMaximum() {
        ScriptLimits limits = new ScriptLimits();
        limits.begin();
        for (int i = 0; i < 2 * ScriptLimits.MAX_WRITES; i++) {
            limits.onWrite();
        }
        assertThatThrownBy(() -> limits.use(11_000_001)).hasMessageContaining("the script takes too long; allowed: 11000000 steps");
    }
}
