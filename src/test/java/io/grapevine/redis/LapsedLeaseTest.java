package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.driver.NodeClock;
import io.grapevine.testkit.Patience;
import java.io.EOFException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary stands still between two writes of one step, for longer than its lease. Nobody takes over, so what it has written stays. */
final class LapsedLeaseTest {

    private static final long PAUSE_MILLIS = 10_000;

    private volatile BooleanSupplier isPauseOver = () -> false;

    private long pausedMillis() {
        return isPauseOver.getAsBoolean() ? PAUSE_MILLIS : 0;
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "EVAL \"redis.call('set', KEYS[1], 1) redis.call('rpush', KEYS[2], 1)\" 2 q:first q:second\r\n",
        "MULTI\r\nSET q:first 1\r\nRPUSH q:second 1\r\nEXEC\r\n",
        "RPUSH q:first 1\r\nLMOVE q:first q:second LEFT LEFT\r\n",
    })
    void aStepThatHasWrittenGoesOnToItsEnd(String commands) throws IOException {
        NodeClock clock = new NodeClock(() -> System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pausedMillis()), () -> System.currentTimeMillis() + pausedMillis(), () -> -1);
        try (ServedRedis node = ServedRedis.startOneWriter(clock, "q:"); RespClient client = node.client()) {
            await().atMost(Patience.TIME).until(() -> client.run("GET q:first").equals("null"));
            long firstOfStep = node.writeCount() + (commands.contains("LMOVE") ? 2 : 1);
            isPauseOver = () -> node.writeCount() >= firstOfStep;
            client.send(commands + "QUIT\r\n");
            try {
                while (true) {
                    assertThat(client.reply()).doesNotContain("TRYAGAIN");
                }
            } catch (EOFException e) {
                assertThat(node.cache.list("q:", null, 10).entries()).map(row -> row.key()).contains("q:second").hasSize(commands.contains("LMOVE") ? 1 : 2);
            }
        }
    }
}
