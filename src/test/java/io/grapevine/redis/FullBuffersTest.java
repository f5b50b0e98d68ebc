package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.net.tls.BufferBudget;
import io.grapevine.redis.command.RedisSettings;
import io.grapevine.testkit.Patience;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What becomes of commands while others have all of the memory for clients. */
final class FullBuffersTest {

    private static final String VALUE = "x".repeat(150_000);

    private final BufferBudget budget = BufferBudget.ofProcess();
    private final List<BufferBudget.Lease> others = new ArrayList<>();

    /** The overdraft, and the budget. */
    private void fill() {
        for (int i = 0; i < 2; i++) {
            others.add(budget.lease(Runnable::run, () -> {}));
            others.get(i).hold(budget.maxBytes());
        }
    }

    @AfterEach
    void release() {
        others.forEach(BufferBudget.Lease::release);
    }

    @Test
    void aCommandThatWaitsInVainIsRefusedAndItsClientGoesOn() throws IOException {
        try (ServedRedis node = ServedRedis.start(new RedisSettings("127.0.0.1", 0, 10, 500, 0));
                RespClient reader = node.client(); RespClient writer = node.client()) {
            reader.ask("SET", "long", VALUE);
            fill();
            reader.send(RespClient.command(List.of("MGET", "long", "long", "long")));
            assertThat(writer.ask("MSET", "a", VALUE, "b", VALUE, "c", VALUE)).startsWith("-TRYAGAIN").contains("MiB of client buffers");
            assertThat(reader.reply()).startsWith("-TRYAGAIN");
            assertThat(writer.run("EXISTS a b c")).isEqualTo(":0");
            assertThat(reader.run("STRLEN long")).isEqualTo(":150000");
        }
    }

    @Test
    void aPostponedTransactionStillWatchesItsKeys() throws IOException {
        try (ServedRedis node = ServedRedis.start(); RespClient client = node.client(); RespClient other = node.client()) {
            client.ask("SET", "long", VALUE);
            for (String command : List.of("WATCH watched", "MULTI", "MGET long long long", "INCR runs")) {
                assertThat(client.run(command)).startsWith("+");
            }
            fill();
            client.send("EXEC\r\nPING\r\n");
            Patience.soon().until(() -> budget.waitingCount() > 0);
            assertThat(other.run("SET watched 1")).isEqualTo("+OK");
            release();
            assertThat(client.reply()).doesNotContain("x");
            assertThat(client.reply()).isEqualTo("+PONG");
            assertThat(other.run("EXISTS runs")).isEqualTo(":0");
        }
    }
}
