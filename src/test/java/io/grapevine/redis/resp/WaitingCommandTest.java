package io.grapevine.redis.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** What a reader holds of an incomplete command, and how it drops one that has waited for memory in vain. */
final class WaitingCommandTest {

    private static final String SET = "*4\r\n$3\r\nSET\r\n$1\r\nk\r\n$20\r\n01234567890123456789\r\n$2\r\nNX\r\n";
    private static final String PING = "*1\r\n$4\r\nPING\r\n";

    private static void add(CommandReader reader, String text) {
        reader.add(Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII)));
    }

    @Test
    void theNextCommandIsReadWhereverTheRefusalCame() throws ProtocolException {
        for (int cut = "*4\r\n".length(); cut < SET.length(); cut++) {
            CommandReader reader = new CommandReader(new byte[1_024]);
            add(reader, SET.substring(0, cut));
            assertThat(reader.next()).isFalse();
            reader.leaveSharedBuffer();
            assertThat(reader.refuse("TRYAGAIN")).isTrue();
            assertThat(reader.missingBytes()).isZero();
            add(reader, SET.substring(cut) + PING);
            assertThat(reader.next()).as("cut at %d", cut).isTrue();
            assertThat(reader.refusal()).isEqualTo("TRYAGAIN");
            assertThat(reader.next()).isTrue();
            assertThat(reader.refusal()).isNull();
            assertThat(reader.request().text(0)).isEqualTo("PING");
        }
    }

    @Test
    void itNeverHoldsMoreThanItHasAskedFor() throws ProtocolException {
        CommandReader reader = new CommandReader(new byte[1_024]);
        add(reader, "*2\r\n$4\r\nECHO\r\n$1000000\r\n");
        assertThat(reader.next()).isFalse();
        reader.leaveSharedBuffer();
        long asked = reader.heldBytes() + reader.missingBytes();
        assertThat(asked).isBetween(1_000_000L, 1_100_000L);
        for (int i = 0; i < 99; i++) {
            add(reader, "x".repeat(10_000));
            assertThat(reader.next()).isFalse();
            reader.leaveSharedBuffer();
            assertThat(reader.heldBytes()).isLessThanOrEqualTo(asked);
        }
        add(reader, "x".repeat(10_000) + "\r\n*1");
        assertThat(reader.next()).isTrue();
        assertThat(reader.next()).isFalse();
        reader.leaveSharedBuffer();
        assertThat(reader.heldBytes()).isLessThan(100);
    }
}
