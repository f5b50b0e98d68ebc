package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What Redis clients get from collections that have reached {@code cache.maxCollectionBytes}. */
final class FullCollectionsTest {

    private static final String HALF = "e".repeat(ServedRedis.MAX_VALUE_BYTES / 2);

    private final ServedRedis node = ServedRedis.startWithSmallCollections();
    private final RespClient client;

    FullCollectionsTest() throws IOException {
        client = node.client();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        node.close();
    }

    private static void assertRefused(String reply) {
        assertThat(reply).startsWith("-ERR ").contains("cache.maxCollectionBytes", "200000");
    }

    @Test
    void aFullHashRefusesFields() throws IOException {
        assertThat(client.ask("HSET", "h", "a", HALF)).isEqualTo(":1");
        assertRefused(client.ask("HSET", "h", "b", HALF));
        assertThat(client.run("HLEN h")).isEqualTo(":1");
    }

    @Test
    void aFullSetRefusesElements() throws IOException {
        assertThat(client.ask("SADD", "s", HALF)).isEqualTo(":1");
        assertRefused(client.ask("SADD", "s", HALF + "x"));
        assertThat(client.run("SCARD s")).isEqualTo(":1");
    }

    @Test
    void anElementThatAFullListRefusesStaysInItsOwn() throws IOException {
        assertThat(client.ask("RPUSH", "l", HALF)).isEqualTo(":1");
        assertRefused(client.ask("RPUSH", "l", HALF));
        client.run("RPUSH m a");
        assertThat(client.run("LMOVE l m LEFT LEFT")).isEqualTo('"' + HALF + '"');
        assertThat(client.ask("RPUSH", "l", HALF)).isEqualTo(":1");
        assertRefused(client.run("LMOVE l m LEFT LEFT"));
        assertThat(client.run("LLEN l")).as("nothing is lost").isEqualTo(":1");
    }
}
