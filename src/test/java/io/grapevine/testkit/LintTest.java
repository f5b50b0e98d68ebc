package io.grapevine.testkit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compiles all sources again with Error Prone and NullAway, which takes minutes of one core. As a test it does so beside the others, and in this package
 * it is one of the first. {@code .ci/run} excludes it by its tag, and starts the same command before the build.
 */
@Tag("lint")
final class LintTest {

    @Test
    void noSourceHasAWarning() {
        Shell.run(Maven.command("-Plint", "test-compile", "-Doutput.directory=target/lint").toArray(String[]::new));
    }
}
