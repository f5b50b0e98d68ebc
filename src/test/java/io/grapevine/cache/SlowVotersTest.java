package io.grapevine.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.LockResult.Status;
import io.grapevine.testkit.LoneNode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests locks whose voters need long to answer, on a clock that only the test moves. */
final class SlowVotersTest {

    private static final Duration TTL = Duration.ofSeconds(1);

    /** A lock that may be over soon is renewed first. With voters that need longer than that for each answer, this must have an end. */
    @ParameterizedTest
    @CsvSource({"300, ACQUIRED, HELD", "400, ACQUIRED, HELD", "1000, UNKNOWN, NOT_HELD"})
    void whoeverAsksForALockGetsAnAnswer(long answerMillis, Status expected, Status after) {
        LoneNode node = new LoneNode(List.of("node-1"));
        Cache cache = node.cache(new CacheSettings(1_000, WriteOptions.FOREVER));
        Locks slow = cache.keys.locks(step -> {
            node.advance(Duration.ofMillis(answerMillis));
            step.run();
        });
        assertThat(slow.acquire("l", "me", TTL, Duration.ZERO).join().status()).isEqualTo(expected);
        assertThat(cache.locks().get("l").toCompletableFuture().join().status()).isEqualTo(after);
    }
}
