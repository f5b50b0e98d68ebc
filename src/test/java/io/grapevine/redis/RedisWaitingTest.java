package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.redis.values.WaitingClients;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests commands that wait for elements. {@link RedisListLaws} and {@link RedisSetLaws} compare their answers with those of Redis where nobody has to wait. */
@Slow
final class RedisWaitingTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    private final List<RespClient> waiting = new ArrayList<>();

    @AutoClose
    private final RespClient client = NODE.clientOfEmptyNode();

    @AfterEach
    void close() throws IOException {
        for (RespClient one : waiting) {
            one.close();
        }
        awaitWaiting(0);
    }

    /** Sends a command on a connection of its own, and returns when the client waits. */
    private RespClient start(String command) throws IOException {
        RespClient one = NODE.client();
        waiting.add(one);
        int before = count();
        one.send(command + "\r\n");
        awaitWaiting(before + 1);
        return one;
    }

    private int count() throws IOException {
        String info = client.run("INFO clients");
        int at = info.indexOf("blocked_clients:") + "blocked_clients:".length();
        return Integer.parseInt(info.substring(at, info.indexOf('\r', at)));
    }

    private void awaitWaiting(int expected) {
        await().atMost(Patience.TIME).untilAsserted(() -> assertThat(count()).isEqualTo(expected));
    }

    @Test
    void servesClientsInTheOrderInWhichTheyCame() throws IOException {
        RespClient first = start("BLPOP other jobs 0");
        RespClient second = start("BRPOP jobs 0");
        RespClient third = start("BLMPOP 0 2 jobs other LEFT COUNT 5");
        assertThat(client.run("CLIENT LIST")).contains("flags=b");
        assertThat(client.send("RPUSH jobs a b c d\r\nLLEN jobs\r\n").reply()).isEqualTo(":4");
        assertThat(client.reply()).as("after all clients were served").isEqualTo(":0");
        assertThat(first.reply()).isEqualTo("[\"jobs\", \"a\"]");
        assertThat(second.reply()).isEqualTo("[\"jobs\", \"d\"]");
        assertThat(third.reply()).isEqualTo("[\"jobs\", [\"b\", \"c\"]]");
        assertThat(first.run("PING")).isEqualTo("+PONG");
    }

    /** New connections take turns among the event loops, so the writer is on another one in some rounds. */
    @Test
    void answersABlockedCommandBeforeTheInvalidationThatItCauses() throws IOException {
        for (int round = 0; round < 8; round++) {
            try (RespClient reader = NODE.client()) {
                reader.run("HELLO 3");
                reader.run("CLIENT TRACKING ON");
                reader.run("LRANGE taken 0 -1");
                reader.send("BLMOVE jobs taken LEFT LEFT 0\r\n");
                awaitWaiting(1);
                client.run("RPUSH jobs a");
                assertThat(reader.reply()).isEqualTo("\"a\"");
                assertThat(reader.reply()).isEqualTo(">[\"invalidate\", [\"taken\"]]");
            }
        }
    }

    /** Writes that arrive together are mostly executed together. */
    @Test
    void servesClientsBeforeTheNextWrite() throws IOException {
        RespClient list = start("BLPOP jobs 0");
        RespClient sortedSet = start("BZPOPMIN board 0");
        client.send("LPUSH jobs a\r\nLPUSH jobs b\r\nZADD board 2 c\r\nZADD board 1 d\r\n");
        assertThat(list.reply()).isEqualTo("[\"jobs\", \"a\"]");
        assertThat(sortedSet.reply()).isEqualTo("[\"board\", \"c\", \"2\"]");
        for (int i = 0; i < 4; i++) {
            assertThat(client.reply()).isEqualTo(":1");
        }
    }

    @Test
    void waitsForSortedSets() throws IOException {
        RespClient lowest = start("BZPOPMIN board 0");
        RespClient list = start("BLPOP board 0");
        RespClient highest = start("BZMPOP 0 1 board MAX COUNT 2");
        assertThat(client.run("ZADD board 1 a 2 b 3 c 4 d")).isEqualTo(":4");
        assertThat(lowest.reply()).isEqualTo("[\"board\", \"a\", \"1\"]");
        assertThat(highest.reply()).isEqualTo("[\"board\", [[\"d\", \"4\"], [\"c\", \"3\"]]]");
        assertThat(client.run("ZRANGE board 0 -1")).isEqualTo("[\"b\"]");
        client.run("DEL board");
        client.run("LPUSH board x");
        assertThat(list.reply()).isEqualTo("[\"board\", \"x\"]");
    }

    @Test
    void passesAnElementOn() throws IOException {
        RespClient last = start("BLPOP c 0");
        RespClient second = start("BLMOVE b c LEFT RIGHT 0");
        RespClient first = start("BRPOPLPUSH a b 0");
        client.run("RPUSH a x");
        assertThat(first.reply()).isEqualTo("\"x\"");
        assertThat(second.reply()).isEqualTo("\"x\"");
        assertThat(last.reply()).isEqualTo("[\"c\", \"x\"]");
        assertThat(client.run("EXISTS a b c")).isEqualTo(":0");
    }

    @Test
    void keepsAnElementThatCannotBeMoved() throws IOException {
        client.run("SET text v");
        RespClient wrong = start("BLMOVE jobs text LEFT LEFT 0");
        RespClient next = start("BLPOP jobs 0");
        client.run("RPUSH jobs a");
        assertThat(wrong.reply()).startsWith("-WRONGTYPE");
        assertThat(next.reply()).isEqualTo("[\"jobs\", \"a\"]");
    }

    /** Nobody sees what a transaction or a script does before its end. */
    @Test
    void looksAtTheEndOfATransaction() throws IOException {
        RespClient one = start("BLPOP jobs 0");
        for (String command : List.of("MULTI", "RPUSH jobs a", "DEL jobs", "SET jobs text", "EXEC", "DEL jobs")) {
            client.run(command);
        }
        assertThat(client.ask("EVAL", "redis.call('RPUSH', KEYS[1], 'b') return redis.call('LPUSH', KEYS[1], 'c')", "1", "jobs")).isEqualTo(":2");
        assertThat(one.reply()).isEqualTo("[\"jobs\", \"c\"]");
        assertThat(client.ask("EVAL", "return redis.call('BLPOP', KEYS[1], 0)", "1", "none")).isEqualTo("null");
    }

    @Test
    void endsWhenTheTimeIsOverOrSomebodySaysSo() throws IOException {
        assertThat(client.run("BLPOP none 0.001")).isEqualTo("null");
        assertThat(client.run("BZPOPMAX none 0.001")).isEqualTo("null");
        RespClient one = NODE.client();
        waiting.add(one);
        String id = one.run("CLIENT ID").substring(1);
        assertThat(client.run("CLIENT UNBLOCK " + id)).isEqualTo(":0");
        for (String reason : List.of("", " TIMEOUT", " ERROR")) {
            one.send("BLPOP none 0\r\n");
            awaitWaiting(1);
            assertThat(client.run("CLIENT UNBLOCK " + id + reason)).isEqualTo(":1");
            assertThat(one.reply()).isEqualTo(reason.equals(" ERROR") ? "-UNBLOCKED client unblocked via CLIENT UNBLOCK" : "null");
        }
        assertThat(client.run("CLIENT UNBLOCK " + id + " LATER")).startsWith("-ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
    }

    /** Also if the answer comes later. */
    @Test
    void doesNotAnswerClientsThatWantNoReply() throws IOException {
        client.send("CLIENT REPLY SKIP\r\nBLPOP none 0.001\r\nECHO a\r\nCLIENT REPLY OFF\r\nBLPOP none 0.001\r\nKEYS *\r\nECHO b\r\nCLIENT REPLY ON\r\n");
        assertThat(client.reply()).isEqualTo("\"a\"");
        assertThat(client.reply()).isEqualTo("+OK");
        assertThat(client.run("ECHO c")).isEqualTo("\"c\"");
    }

    @Test
    void forgetsClientsThatLeave() throws IOException {
        RespClient gone = start("BLPOP jobs 0");
        RespClient killed = start("BLPOP jobs 0");
        gone.close();
        awaitWaiting(1);
        client.run("CLIENT KILL ADDR 127.0.0.1:" + killed.socket.getLocalPort());
        awaitWaiting(0);
        client.run("RPUSH jobs a");
        assertThat(client.run("LLEN jobs")).isEqualTo(":1");
    }

    /** They are read while the client waits, so that the node notices when it leaves. */
    @Test
    void runsLaterCommandsAfterTheAnswer() throws IOException {
        RespClient one = start("BLPOP jobs 0\r\nLLEN jobs");
        one.send("PING\r\n" + "ECHO x\r\n".repeat(20_000));
        client.run("RPUSH jobs a b");
        assertThat(one.reply()).isEqualTo("[\"jobs\", \"a\"]");
        assertThat(one.reply()).isEqualTo(":1");
        assertThat(one.reply()).isEqualTo("+PONG");
        for (int i = 0; i < 20_000; i++) {
            assertThat(one.reply()).isEqualTo("\"x\"");
        }
    }

    @Test
    void limitsTheKeysThatClientsWaitFor() throws IOException {
        StringBuilder keys = new StringBuilder();
        for (int i = 0; i < 100_000; i++) {
            keys.append(" k").append(i);
        }
        for (int i = 0; i < WaitingClients.MAX_KEYS / 100_000; i++) {
            RespClient one = NODE.client();
            waiting.add(one);
            one.send(RespClient.command(List.of(("BLPOP" + keys + " 0").split(" "))));
            awaitWaiting(i + 1);
        }
        assertThat(client.run("BLPOP k 0")).isEqualTo("-ERR the clients of this node wait for 200000 keys already; allowed: 200000 together");
        client.run("RPUSH k99999 a");
        assertThat(waiting.get(0).reply()).isEqualTo("[\"k99999\", \"a\"]");
    }

    /** One key may be named thousands of times. */
    @Test
    void limitsTheMemoryOfCommandsThatWait() throws IOException {
        String key = "k".repeat(1_000);
        List<String> words = new ArrayList<>(Collections.nCopies((int) (WaitingClients.MAX_BYTES / 2 / 1_100), key));
        words.add(0, "BLPOP");
        words.add("0");
        String command = RespClient.command(words);
        for (int i = 1; i <= 2; i++) {
            RespClient one = NODE.client();
            waiting.add(one.send(command));
            awaitWaiting(i);
        }
        assertThat(client.send(command).reply())
                .matches("-ERR the commands of clients that wait at this node take \\d+ bytes already, and this one \\d+; allowed: \\d+ together");
        client.ask("RPUSH", key, "a");
        assertThat(waiting.get(0).reply()).endsWith("\"a\"]");
        waiting.add(start("BLPOP jobs 0"));
    }
}
