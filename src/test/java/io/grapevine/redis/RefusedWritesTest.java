package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.cache.threads.CallerName;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.WriteObserver;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that write more than once, on a node whose log of writes can be full at any moment. */
final class RefusedWritesTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    /** As a log does. */
    @BeforeAll
    static void wantNames() {
        CallerName.want();
    }

    /** A log that is full after one write. */
    private static final class SmallLog implements WriteObserver {
        private boolean full;

        @Override
        public void onPut(Now now, long clock, Entry entry) {
            full = true;
        }

        @Override
        public void onTouch(Now now, long clock, Entry entry) {
            full = true;
        }

        @Override
        public void onRemove(Now now, long clock, byte[] address, Dot dot, RemovalCause cause) {
            full = true;
        }

        @Override
        public @Nullable String refusal() {
            return full ? "the log is full" : null;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SWAPDB 0 1", "MSET a 3 b 3", "RENAME a c", "DEL a b", "LMOVE from to LEFT LEFT",
        "EVAL redis.call('SET','a',1)redis.call('SET','b',1) 0", "EXEC"})
    void areDoneWholeOrNotAtAll(String command) throws IOException {
        try (RespClient client = NODE.client()) {
            client.run("FLUSHALL");
            client.run("MSET a 1 b 2");
            client.run("RPUSH from x y");
            if (command.equals("EXEC")) {
                client.run("MULTI");
                client.run("SET a 3");
                client.run("SET b 3");
            }
            NODE.observeWrites(new SmallLog());
            try {
                assertThat(client.run(command)).doesNotContain("MISCONF");
                assertThat(client.run("SET a 4")).startsWith("-MISCONF ");
            } finally {
                NODE.observeWrites(null);
            }
        }
    }
}
