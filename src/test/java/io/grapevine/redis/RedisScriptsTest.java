package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.access.AccessControl;
import io.grapevine.access.AccessSettings;
import io.grapevine.access.LimitSettings;
import io.grapevine.access.Right;
import io.grapevine.access.SecretHash;
import io.grapevine.access.TokenSettings;
import io.grapevine.redis.command.RedisSettings;
import io.grapevine.redis.scripts.Sha1;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests scripts of clients. {@link RedisScriptLaws} compares their results with those of Redis. */
final class RedisScriptsTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    private static final String COMPARE_AND_DELETE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) else return 0 end";

    @AutoClose
    private final RespClient client = NODE.clientOfEmptyNode();

    @BeforeEach
    void prepare() throws IOException {
        assertThat(client.run("SCRIPT FLUSH")).isEqualTo("+OK");
    }

    /** Scripts look for words in it. */
    @Test
    void pcallReturnsTheTextOfAnErrorAsRedisDoes() throws IOException {
        client.run("SET a x");
        assertThat(client.ask("EVAL", "local ok, e = pcall(function() return redis.call('incr', 'a') end) return {type(e), string.find(e, 'integer') ~= nil}", "0"))
                .isEqualTo("[\"string\", :1]");
        assertThat(client.ask("EVAL", "local ok, e = pcall(redis.call, 'incr', 'a') return e", "0")).isEqualTo("\"ERR value is not an integer or out of range\"");
        assertThat(client.ask("EVAL", "return redis.pcall('incr', 'a').err", "0")).isEqualTo("\"ERR value is not an integer or out of range\"");
        assertThat(client.ask("EVAL", "local ok, e = pcall(error, {code = 7}) return e.code", "0")).isEqualTo(":7");
    }

    /** Two connections that are opened one after the other get different event loops. */
    @Test
    @Slow
    void readsGoOnBesideAScriptThatOnlyReads() throws IOException {
        try (RespClient scripting = NODE.client(); RespClient reader = NODE.client()) {
            Patience.soon().until(() -> {
                scripting.send(RespClient.command(List.of("EVAL_RO", "while true do redis.call('GET', 'a') end", "0")));
                int readCount = 0;
                while (scripting.socket.getInputStream().available() == 0) {
                    reader.run("GET a");
                    readCount++;
                }
                assertThat(scripting.reply()).startsWith("-ERR");
                return readCount > 200;
            });
        }
    }

    @Test
    void runsScriptsThatItKnows() throws IOException {
        client.run("SET lock mine");
        String hash = Sha1.hex(RespClient.bytes(COMPARE_AND_DELETE));
        assertThat(client.ask("EVALSHA", hash, "1", "lock", "other")).startsWith("-NOSCRIPT ");
        assertThat(client.ask("EVAL", COMPARE_AND_DELETE, "1", "lock", "other")).isEqualTo(":0");
        assertThat(client.ask("EVALSHA", hash.toUpperCase(java.util.Locale.ROOT), "1", "lock", "mine")).isEqualTo(":1");
        assertThat(client.run("EXISTS lock")).isEqualTo(":0");
        assertThat(client.run("SCRIPT EXISTS " + hash + " x")).isEqualTo("[:1, :0]");
        try (RespClient other = NODE.client()) {
            assertThat(other.ask("SCRIPT", "LOAD", "return 1")).isEqualTo("\"e0e1f9fabfc9d4800c877a703b823ac0578ff8db\"");
        }
        assertThat(client.run("EVALSHA_RO e0e1f9fabfc9d4800c877a703b823ac0578ff8db 0")).isEqualTo(":1");
        assertThat(client.run("SCRIPT FLUSH ASYNC")).isEqualTo("+OK");
        assertThat(client.run("SCRIPT EXISTS " + hash)).isEqualTo("[:0]");
        assertThat(client.run("SCRIPT KILL")).startsWith("-NOTBUSY");
    }

    @Test
    void refusesWhatIsWrong() throws IOException {
        assertThat(client.ask("EVAL", "return 1", "x")).isEqualTo("-ERR value is not an integer or out of range");
        assertThat(client.ask("EVAL", "return 1", "1")).isEqualTo("-ERR Number of keys can't be greater than number of args");
        assertThat(client.ask("EVAL", "return 1", "-1")).isEqualTo("-ERR Number of keys can't be negative");
        assertThat(client.ask("EVAL", "x x", "0")).startsWith("-ERR Error compiling script (new function): user_script:1: ");
        assertThat(client.ask("EVAL", "--" + "x".repeat(70_000), "0")).startsWith("-ERR the script has 70002 bytes; allowed: 65536");
        assertThat(client.ask("EVAL_RO", "return redis.call('set', 'a', 1)", "0")).startsWith("-ERR Write commands are not allowed from read-only scripts.");
        assertThat(client.ask("EVAL", "return redis.call('flushall')", "0")).startsWith("-ERR 'flushall' is not allowed in a script, because");
        assertThat(client.ask("EVAL", "return redis.call('xack', 'a', 'b', '1-1')", "0")).startsWith("-ERR 'xack' works on streams with a strong key");
        assertThat(client.ask("EVAL", "return redis.call('eval', 'return 1', 0)", "0")).startsWith("-ERR This Redis command is not allowed from script");
        assertThat(client.ask("EVAL", "\nlocal a\nreturn a.b", "0")).matches("-ERR user_script:3: attempt to index .* script: [0-9a-f]{40}, on @user_script:3\\.");
    }

    /** Some libraries find the keys of a cache so that they can remove them. */
    @Test
    void findsKeysByAPattern() throws IOException {
        client.run("MSET found:1 a found:2 b other c");
        assertThat(client.ask("EVAL", "local k = redis.call('keys', ARGV[1]) table.sort(k) return k", "0", "found:*")).isEqualTo("[\"found:1\", \"found:2\"]");
        assertThat(client.ask("EVAL", "return #redis.call('scan', 0, 'count', 1000)[2]", "0")).isEqualTo(":3");
        client.run("MULTI");
        client.ask("EVAL", "return redis.call('del', unpack(redis.call('keys', 'found:*')))", "0");
        assertThat(client.run("EXEC")).isEqualTo("[:2]");
        assertThat(client.run("KEYS *")).isEqualTo("[\"other\"]");
    }

    @Test
    void obeysTheFirstLineOfAScript() throws IOException {
        assertThat(client.ask("EVAL", "#!lua flags=allow-oom,no-writes\nreturn redis.call('get', 'header')", "0")).isEqualTo("null");
        assertThat(client.ask("EVAL", "#!lua flags=no-writes\nreturn redis.call('set', 'header', '1')", "0"))
                .startsWith("-ERR Write commands are not allowed from read-only scripts");
        assertThat(client.ask("EVAL", "#!lua flags=\nreturn redis.call('set', 'header', '1')", "0")).isEqualTo("+OK");
        assertThat(client.ask("EVAL", "#!js\nreturn 1", "0")).isEqualTo("-ERR Unexpected engine in script shebang: #!js");
        assertThat(client.ask("EVAL", "#!lua flags=fast\nreturn 1", "0")).isEqualTo("-ERR Unexpected flag in script shebang: fast");
        assertThat(client.ask("EVAL", "#!lua name=x\nreturn 1", "0")).isEqualTo("-ERR Unknown lua shebang option: name=x");
        assertThat(client.ask("EVAL", "#!lua", "0")).isEqualTo("-ERR Invalid script shebang");
    }

    /** Symfony's cache removes the entries with a tag like this. */
    @Slow
    @Test
    void removesAHundredThousandEntriesInOneScript() throws IOException {
        // How long the script takes depends on the load of the machine, and is a matter for benchmarks.
        try (ServedRedis node = ServedRedis.start(new RedisSettings("127.0.0.1", 0).withScriptMillis(60_000)); RespClient own = node.client()) {
            removeTaggedEntries(own);
        }
    }

    private static void removeTaggedEntries(RespClient client) throws IOException {
        List<String> sets = new ArrayList<>(List.of("MSET"));
        List<String> adds = new ArrayList<>(List.of("SADD", "tag"));
        for (int i = 0; i < 100_000; i++) {
            sets.addAll(List.of("item:" + i, "v"));
            adds.add(Integer.toString(i));
            if (sets.size() > 20_000) {
                assertThat(client.ask(sets.toArray(String[]::new))).isEqualTo("+OK");
                assertThat(client.ask(adds.toArray(String[]::new))).isEqualTo(":10000");
                sets.subList(1, sets.size()).clear();
                adds.subList(2, adds.size()).clear();
            }
        }
        String script = """
                local cursor, removed, longest = '0', 0, 0
                repeat
                    local page = redis.call('SSCAN', KEYS[1], cursor, 'COUNT', 5000)
                    cursor = page[1]
                    longest = math.max(longest, #page[2])
                    local gone = {}
                    for _, name in ipairs(page[2]) do
                        if pcall(redis.call, 'DEL', ARGV[1] .. name) then
                            table.insert(gone, name)
                        end
                    end
                    if #gone > 0 then
                        removed = removed + redis.call('SREM', KEYS[1], unpack(gone))
                    end
                until cursor == '0'
                return {removed, longest, redis.call('EXISTS', KEYS[1], 'item:0', 'item:99999')}
                """;
        assertThat(client.ask("EVAL", script, "1", "tag", "item:")).matches("\\[:100000, :(49\\d\\d|5000), :0]");
    }

    @Test
    void refusesAResultWithoutEnd() throws IOException {
        assertThat(client.ask("EVAL", "local t = {} t[1] = t return t", "0")).startsWith("-ERR").contains("nests too many tables");
        assertThat(client.ask("EVAL", "local t = {1} for i = 1, 40 do t = {t, t} end return t", "0")).contains("too long strings");
        assertThat(client.run("PING")).isEqualTo("+PONG");
    }

    /** Nested calls of pcall can fill the stack with few functions of Lua. A command is then never done in half. */
    @Test
    void runsNoCommandWithoutStack() throws IOException {
        String script = """
                local f, chain = function() return redis.call('set', KEYS[1], 'done') end, {}
                for i = 1, ARGV[1] do chain[i] = pcall end
                for i = 1, 5 do
                  local inner = f
                  f = function() chain[ARGV[1] + 1] = inner return select(-1, pcall(unpack(chain))) end
                end
                return f()""";
        int failed = 0;
        for (int depth = 20; depth < 7_900; depth += depth / 2) {
            client.run("DEL k");
            String reply = client.ask("EVAL", script, "1", "k", Integer.toString(depth));
            failed += reply.contains("nests too many calls") ? 1 : 0;
            assertThat(client.run("GET k")).as(reply).isEqualTo(reply.equals("+OK") ? "\"done\"" : "null");
        }
        assertThat(failed).isPositive();
        assertThat(client.run("SET k v")).isEqualTo("+OK");
    }

    @Test
    void isOneStepForOtherClients() throws Exception {
        client.run("MSET a 0 b 0");
        String script = "local a, b = redis.call('get', 'a'), redis.call('get', 'b') if a ~= b then return redis.error_reply('HALF a step') end "
                + "redis.call('set', 'a', a + 1) for i = 1, 100 do end redis.call('set', 'b', b + 1) return a + 1";
        int count = 400;
        Thread[] threads = new Thread[3];
        for (int i = 0; i < threads.length; i++) {
            threads[i] = new Thread(() -> {
                try (RespClient own = NODE.client()) {
                    for (int j = 0; j < count; j++) {
                        own.ask("EVAL", script, "0");
                    }
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
            threads[i].start();
        }
        while (List.of(threads).stream().anyMatch(Thread::isAlive)) {
            String[] both = client.run("MGET a b").split("[\\[, \\]]+");
            assertThat(both[1]).isEqualTo(both[2]);
        }
        assertThat(client.run("GET a")).isEqualTo("\"" + threads.length * count + "\"");
    }

    @Test
    void runsInsideATransaction() throws IOException {
        client.run("MULTI");
        assertThat(client.ask("EVAL", "redis.call('set', KEYS[1], 1) return {1, 'a', false, 2.9}", "1", "k")).isEqualTo("+QUEUED");
        client.run("GET k");
        assertThat(client.run("EXEC")).isEqualTo("[[:1, \"a\", null, :2], \"1\"]");
    }

    @Test
    void givesRepliesOfTheThirdVersion() throws IOException {
        client.run("HELLO 3");
        assertThat(client.ask("EVAL", "redis.setresp(3) return {map = {a = 1}}", "0")).isEqualTo("{\"a\", :1}");
        assertThat(client.ask("EVAL", "redis.setresp(3) return redis.call('get', 'missing') == nil and 1 or 2", "0")).isEqualTo(":1");
        assertThat(client.ask("EVAL", "return redis.call('get', 'missing') == false and 1 or 2", "0")).isEqualTo(":1");
        assertThat(client.ask("EVAL", "redis.setresp(3) return redis.call('config', 'get', 'port').map.port", "0")).isEqualTo("\"0\"");
    }

    /** The rights of the client hold for each key that a script uses, named in KEYS or not. */
    @Test
    void checksRightsInsideScripts() throws Exception {
        List<Right> rights = List.of(Objects.requireNonNull(Right.parse("read:shop/")), Objects.requireNonNull(Right.parse("write:shop/")));
        AccessControl access = AccessControl.start(new AccessSettings(List.of(), List.of(new TokenSettings("shop", SecretHash.of("secret"), null, rights)), List.of()),
                LimitSettings.NONE, "alpha");
        try (ServedRedis node = ServedRedis.start(access); RespClient shop = node.client()) {
            assertThat(shop.ask("EVAL", "return 1", "0")).startsWith("-NOAUTH");
            shop.run("AUTH secret");
            assertThat(shop.ask("EVAL", "return redis.call('set', KEYS[1], 1)", "1", "shop/a")).isEqualTo("+OK");
            for (String key : List.of("KEYS[1]", "'other'")) {
                assertThat(shop.ask("EVAL", "return redis.call('set', " + key + ", 1)", "1", "other")).startsWith("-NOPERM 'set' needs the right 'write'");
            }
            assertThat(shop.ask("EVAL", "return redis.pcall('get', 'other').err", "0")).startsWith("\"NOPERM");
            assertThat(node.cache.get("other")).isNull();
        }
    }
}
