package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.LoneNode;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Tests that time stands still while a command, a script or a transaction runs, as in Redis. The node's clock moves a millisecond whenever somebody looks at it, so that a
 * key expires between any two looks, sooner or later.
 */
final class CommandTimeTest {

    /** More than a command looks at the clock. */
    private static final int LONGEST_TTL = 60;

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start(LoneNode.hastyClock());

    @AutoClose
    private final RespClient client = NODE.clientOfEmptyNode();

    /** Runs the command on keys that have from 1 to {@link #LONGEST_TTL} milliseconds left, and returns the replies to it and to the one behind it. */
    private List<String> replies(String create, String command, String then) throws IOException {
        List<String> replies = new ArrayList<>();
        for (int ttl = 1; ttl <= LONGEST_TTL; ttl++) {
            client.run("DEL k other");
            client.run(create);
            client.run("PEXPIRE k " + ttl);
            replies.add(client.run(command) + " " + client.run(then));
        }
        return replies;
    }

    @Test
    void aScriptSeesTheKeysThatItHasSeen() throws IOException {
        String script = """
                redis.call(unpack(ARGV))
                redis.call('PEXPIRE', KEYS[1], 5)
                local left, now = redis.call('PTTL', KEYS[1]), redis.call('TIME')
                for i = 1, 100 do
                    if redis.call('EXISTS', KEYS[1]) == 0 then return 'gone' end
                end
                local later = redis.call('TIME')
                return {left, redis.call('PTTL', KEYS[1]), redis.call('TYPE', KEYS[1]).ok, now[1] == later[1] and now[2] == later[2]}
                """;
        assertThat(client.ask("EVAL", script, "1", "k", "SET", "k", "v")).isEqualTo("[:5, :5, \"string\", :1]");
        assertThat(client.ask("EVAL", script, "1", "h", "HSET", "h", "f", "v")).isEqualTo("[:5, :5, \"hash\", :1]");
        assertThat(client.ask("EVAL", script, "1", "l", "RPUSH", "l", "v")).isEqualTo("[:5, :5, \"list\", :1]");
    }

    @Test
    void aTransactionSeesTheKeysThatItHasSeen() throws IOException {
        client.run("MULTI");
        client.run("SET k v PX 3");
        client.run("HSET h f v");
        client.run("HPEXPIRE h 3 FIELDS 1 f");
        for (int i = 0; i < 20; i++) {
            client.run("GET k");
            client.run("HGET h f");
        }
        client.run("PTTL k");
        client.run("HPTTL h FIELDS 1 f");
        assertThat(client.run("EXEC")).isEqualTo("[+OK, :1, [:1]" + ", \"v\", \"v\"".repeat(20) + ", :3, [:3]]");
    }

    @Test
    void aCommandSeesAllItsKeysAtOneTime() throws IOException {
        String exists = "EXISTS" + " k".repeat(20);
        assertThat(replies("SET k v", exists, "PING")).containsOnly(":20 +PONG", ":0 +PONG").contains(":20 +PONG");
        assertThat(replies("SET k v", "MGET k k k", "PING")).containsOnly("[\"v\", \"v\", \"v\"] +PONG", "[null, null, null] +PONG");
        assertThat(replies("SADD k v", "SUNION k k k", "PING")).containsOnly("[\"v\"] +PONG", "[] +PONG");
        assertThat(replies("SADD k v", "SINTER k k k k k", "PING")).containsOnly("[\"v\"] +PONG", "[] +PONG");
        assertThat(replies("SADD k v", "SDIFF k k", "PING")).containsOnly("[] +PONG");
    }

    /** As locks do: who prolongs one has it, or is told that it is gone. */
    @Slow
    @Test
    void whatACommandHasProlongedIsThere() throws IOException {
        for (String create : List.of("SET k v", "HSET k f v", "RPUSH k v", "INCR k")) {
            for (String command : List.of("PERSIST k", "EXPIRE k 1000", "PEXPIRE k 1000000", "EXPIREAT k 4000000000", "EXPIRE k 1000 XX", "PEXPIRE k 1000000 GT")) {
                assertThat(replies(create, command, "EXISTS k")).as("%s, %s", create, command).containsOnly(":1 :1", ":0 :0").contains(":1 :1");
            }
        }
        for (String command : List.of("GETEX k PERSIST", "GETEX k EX 1000", "SET k v XX GET", "SET k v XX GET EX 1000", "EVAL return(redis.call('getex',KEYS[1],'ex',100)) 1 k")) {
            assertThat(replies("SET k v", command, "EXISTS k")).as(command).containsOnly("\"v\" :1", "null :0").contains("\"v\" :1");
        }
        assertThat(replies("SET k v", "SET k w XX", "GET k")).containsOnly("+OK \"w\"", "null null");
        assertThat(replies("SET k v", "SET k w NX", "GET k")).containsOnly("+OK \"w\"", "null \"v\"", "null null");
    }

    /** A key that was there has kept its end, and a new one has none. */
    @Test
    void whatACommandHasChangedHasTheRightEnd() throws IOException {
        assertThat(replies("SET k 5", "INCR k", "PTTL k")).allMatch(reply -> reply.matches(":1 :-1|:6 :(-2|\\d+)"));
    }
}
