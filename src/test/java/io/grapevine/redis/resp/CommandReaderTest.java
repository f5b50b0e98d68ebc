package io.grapevine.redis.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.redis.RespClient;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CommandReaderTest {

    private static final int CONNECTIONS = 400;
    private static final int VALUE_BYTES = 500_000;

    /** Otherwise each idle connection would need as much memory as its last command. */
    @Test
    void keepsNothingOfACommandThatHasRun() throws ProtocolException {
        byte[] command = RespClient.bytes(RespClient.command(List.of("SET", "key", "x".repeat(VALUE_BYTES))));
        List<CommandReader> readers = new ArrayList<>();
        long before = usedBytes();
        for (int i = 0; i < CONNECTIONS; i++) {
            CommandReader reader = new CommandReader(new byte[16]);
            reader.add(Unpooled.wrappedBuffer(command, 0, 1_000));
            assertThat(reader.next()).isFalse();
            reader.add(Unpooled.wrappedBuffer(command, 1_000, command.length - 1_000));
            assertThat(reader.next()).isTrue();
            assertThat(reader.request().length(2)).isEqualTo(VALUE_BYTES);
            assertThat(reader.next()).isFalse();
            reader.leaveSharedBuffer();
            readers.add(reader);
        }
        assertThat(usedBytes() - before).isLessThan((long) CONNECTIONS * VALUE_BYTES / 10);
        assertThat(readers).hasSize(CONNECTIONS);
    }

    /** As behind a command that waits for another node. */
    @Test
    void aCommandThatWasFoundStaysWhatItIsWhenMoreArrives() throws ProtocolException {
        byte[] first = RespClient.bytes(RespClient.command(List.of("LPOP", "a-key-with-a-long-name".repeat(3))));
        byte[] found = RespClient.bytes(RespClient.command(List.of("ECHO", "mine")));
        // Some of them take the place of the first one, up to where the second one was.
        for (int length = 1; length < 100; length++) {
            String more = "x".repeat(length);
            CommandReader reader = new CommandReader(new byte[16]);
            reader.add(Unpooled.wrappedBuffer(first, found));
            assertThat(reader.next()).isTrue();
            assertThat(reader.next()).isTrue();
            reader.add(Unpooled.wrappedBuffer(RespClient.bytes(RespClient.command(List.of("ECHO", more)))));
            assertThat(reader.request().text(1)).isEqualTo("mine");
            assertThat(reader.next()).isTrue();
            assertThat(reader.request().text(1)).isEqualTo(more);
        }
    }

    private static long usedBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
