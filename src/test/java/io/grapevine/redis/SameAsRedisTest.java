package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same commands to a node and to Redis, one after the other, and compares the replies. */
final class SameAsRedisTest {

    @TempDir
    private static Path directory;

    private static RealRedis redis;
    private static ServedRedis node;

    @BeforeAll
    static void start() throws IOException {
        redis = RealRedis.start(directory);
        node = ServedRedis.start();
    }

    @AfterAll
    static void stop() {
        if (node != null) {
            node.close();
            redis.close();
        }
    }

    /** Runs lines of words. {@code ""} is an empty word. */
    private static List<String> replies(int port, String lines) throws IOException {
        List<String> replies = new ArrayList<>();
        try (RespClient client = new RespClient(port)) {
            client.run("FLUSHALL");
            for (String line : lines.lines().toList()) {
                replies.add(line + " -> " + client.ask(line.replace("\"\"", "").split(" ")));
            }
        }
        return replies;
    }

    private static void compare(String lines) throws IOException {
        assertThat(replies(node.port(), lines)).isEqualTo(replies(redis.port, lines));
    }

    @Test
    void findsTheKeysOfAnyCommand() throws IOException {
        StringBuilder lines = new StringBuilder();
        for (String command : List.of("EVAL s 2 a b c", "EVAL s 0", "EVAL s 5 a", "EVALSHA s 1 a b", "EVAL_RO s 1 a", "FCALL f 2 a b c", "FCALL_RO f 1 a",
                "ZUNIONSTORE d 2 a b WEIGHTS 1 2", "ZUNION 2 a b", "ZDIFF 3 a b", "ZINTERCARD 1 a", "SINTERCARD 2 a b LIMIT 1", "LMPOP 2 a b LEFT",
                "BLMPOP 0 2 a b LEFT", "BZMPOP 0 1 a MIN", "ZMPOP 1 a MIN", "BLPOP a b 0", "XREAD COUNT 1 STREAMS a b 0 0", "SORT a BY x STORE d", "SORT a",
                "GEORADIUS a 1 2 3 km STORE d", "GEORADIUS a 1 2 3 km STOREDIST d", "OBJECT ENCODING a", "MEMORY USAGE a", "XINFO STREAM a", "BITOP AND d a b", "PFCOUNT a b", "LCS a b",
                "MSET a 1 b 2", "GET a b", "PUBLISH a b", "CLIENT LIST", "NOSUCH a", "COPY a b DB 1", "LPUSH a 1", "RESTORE a 0 b", "MIGRATE h 1 a 0 9", "BITFIELD a GET u8 0", "GEOADD a 1 2 b", "GEOSEARCHSTORE a b", "PFADD a b", "PFMERGE a b", "DUMP a")) {
            lines.append("COMMAND GETKEYS ").append(command).append('\n');
        }
        compare(lines.toString());
    }

    // ---- keys

    /** Those of Spring's JdkSerializationRedisSerializer, for instance. Each character stands for one byte. */
    @Test
    void takesKeysWithAnyBytes() throws IOException {
        compare("""
                SET \u00ac\u00ed\0\5t\0\3abc 1
                GET \u00ac\u00ed\0\5t\0\3abc
                KEYS \u00ac\u00ed*
                SET \u00ac\u00ed\0\5t\0\3abd 2 EX 100000
                KEYS *c
                SCAN 0 MATCH \u00ac*d COUNT 100
                HSET \u00ff f v
                HGETALL \u00ff
                SADD \0msg:a x
                SMEMBERS \0msg:a
                SET \0val:%AC v
                GET \0val:%AC
                GET \u00ac
                ZADD \0blob:b 1 m
                ZMPOP 2 none \0blob:b MIN
                INCR \u00fe
                INCR \u00fe
                PERSIST \u00ac\u00ed\0\5t\0\3abd
                RENAME \u00ff \u00fd
                EXISTS \u00ff \u00fd
                EVAL return{KEYS[1],redis.call('get',KEYS[1])} 1 \u00fe
                COMMAND GETKEYS GET \u00fe
                MSET \u00e4 1 \u00c3\u00a4 2
                MGET \u00e4 \u00c3\u00a4
                DBSIZE
                SELECT 7
                SET \u00fd 7
                RANDOMKEY
                MOVE \u00fd 0
                MOVE \u00fd 8
                DBSIZE
                DEL \u00fd
                SELECT 0
                DEL \u00fd \u00fe \u00e4
                DBSIZE
                """);
    }

    @Test
    void takesKeysOfTheLongestLengthInEachDatabase() throws IOException {
        try (RespClient client = node.client()) {
            for (String letter : List.of("k", "\u00ff")) {
                String key = letter.repeat(1_024);
                for (int database : new int[] {0, 1, 15}) {
                    client.run("SELECT " + database);
                    client.run("FLUSHDB");
                    assertThat(client.ask("SET", key, "v" + database)).isEqualTo("+OK");
                    assertThat(client.ask("GET", key)).isEqualTo("\"v" + database + "\"");
                    assertThat(client.run("KEYS *")).isEqualTo("[\"" + key + "\"]");
                    if (database > 0 || letter.equals("\u00ff")) {
                        client.run("FLUSHDB");
                        assertThat(client.ask("HSET", key, "f", "v")).isEqualTo(":1");
                        assertThat(client.ask("HINCRBY", key, "n", "5")).isEqualTo(":5");
                        assertThat(client.ask("HINCRBY", key, "n", "5")).isEqualTo(":10");
                        assertThat(client.ask("HGETALL", key)).isEqualTo("[\"f\", \"v\", \"n\", \"10\"]");
                        assertThat(client.run("RANDOMKEY")).isEqualTo('"' + key + '"');
                    }
                }
            }
        }
    }

    @Test
    void movesEstimatesToRedisAndBack() throws IOException {
        try (RespClient one = node.client(); RespClient other = new RespClient(redis.port)) {
            for (int count : new int[] {0, 1, 100, 700, 20_000}) {
                List<String> command = new ArrayList<>(List.of("PFADD", "p"));
                for (int i = 0; i < count; i++) {
                    command.add("element-" + i);
                }
                for (RespClient client : List.of(one, other)) {
                    client.run("DEL p q");
                    client.ask(command.toArray(String[]::new));
                }
                String here = one.run("GET p");
                String there = other.run("GET p");
                assertThat(here).as("%d elements", count).hasSameSizeAs(there);
                one.ask("SET", "q", there.substring(1, there.length() - 1));
                other.ask("SET", "q", here.substring(1, here.length() - 1));
                assertThat(one.run("PFCOUNT q")).isEqualTo(other.run("PFCOUNT q")).isEqualTo(one.run("PFCOUNT p")).isEqualTo(other.run("PFCOUNT p"));
                assertThat(one.run("PFADD q element-0 more")).isEqualTo(other.run("PFADD q element-0 more"));
                assertThat(one.run("PFCOUNT p q")).isEqualTo(other.run("PFCOUNT p q"));
            }
        }
    }

    /** Of each type there are several forms, by size and content. */
    @Test
    void copiesValuesToRedisAndBack() throws IOException {
        StringBuilder many = new StringBuilder();
        for (int i = 0; i < 700; i++) {
            many.append(" 1.5").append(i).append(" member-").append(i);
        }
        List<String> commands = List.of("SET v hello", "SET v 12", "SET v -70000", "SET v 12345678901", "SET v " + "abcabc".repeat(100), "APPEND v " + "\u00ff".repeat(70),
                "HSET v a 1 b -5000 c text", "HSET v a " + "long".repeat(40) + " b 2", "HSET v" + many, "RPUSH v a 1 b 1 " + "long".repeat(40), "RPUSH v" + many, "RPUSH v a " + "x".repeat(20_000) + " b", "SADD v 1 2 -3", "SADD v 1 70000 -9", "SADD v 1 5000000000",
                "SADD v a b 1", "SADD v" + many, "ZADD v 1 a -2.5 b inf c -inf d 1e300 e 3000000000 f", "ZADD v" + many, "INCRBY v 5", "PFADD v a b c", "SETBIT v 100 1");
        try (RespClient one = node.client(); RespClient other = new RespClient(redis.port)) {
            for (String command : commands) {
                for (List<RespClient> way : List.of(List.of(one, other), List.of(other, one))) {
                    RespClient from = way.get(0);
                    RespClient to = way.get(1);
                    from.run("DEL v");
                    from.run(command);
                    String dump = from.run("DUMP v");
                    to.run("DEL v");
                    assertThat(to.ask("RESTORE", "v", "0", dump.substring(1, dump.length() - 1))).as(command).isEqualTo("+OK");
                    String type = from.run("TYPE v");
                    assertThat(to.run("TYPE v")).isEqualTo(type);
                    String read = type.equals("+string") ? "GET v" : type.equals("+zset") ? "ZRANGE v 0 -1" : type.equals("+list") ? "LRANGE v 0 -1" : type.equals("+set") ? "SMEMBERS v" : "HGETALL v";
                    assertThat(type.equals("+list") ? to.run(read).equals(from.run(read)) : sorted(to.run(read)).equals(sorted(from.run(read)))).as("%.60s", command).isTrue();
                }
            }
        }
    }

    @Test
    void copiesStreamsToRedisAndBack() throws IOException {
        try (RespClient one = node.client(); RespClient other = new RespClient(redis.port)) {
            for (List<RespClient> way : List.of(List.of(one, other), List.of(other, one), List.of(one, one))) {
                RespClient from = way.get(0);
                RespClient to = way.get(1);
                from.run("DEL v");
                for (int i = 1; i < 250; i++) {
                    from.run("XADD v " + i / 3 + "-" + i + (i % 40 == 0 ? " other " + "x".repeat(i) + " more -7" : " name " + i * 1_000L * i));
                }
                from.run("XDEL v 33-100 83-249");
                String dump = from.run("DUMP v");
                String all = from.run("XRANGE v - +");
                to.run("DEL v");
                assertThat(to.ask("RESTORE", "v", "0", dump.substring(1, dump.length() - 1))).isEqualTo("+OK");
                assertThat(to.run("XRANGE v - +")).isEqualTo(all);
                assertThat(to.run("XLEN v")).isEqualTo(":247");
                assertThat(to.run("XADD v 83-249 a b")).startsWith("-ERR The ID specified in XADD is equal or smaller");
                assertThat(to.run("XADD v 83-250 a b")).isEqualTo("\"83-250\"");
            }
            other.run("DEL v");
            other.run("XADD v 1-1 a b");
            other.run("XGROUP CREATE v group $");
            String dump = other.run("DUMP v");
            one.run("DEL v");
            assertThat(one.ask("RESTORE", "v", "0", dump.substring(1, dump.length() - 1))).startsWith("-ERR a stream with consumer groups");
        }
    }

    /** Redis has this since 7.4. */
    @Test
    void copiesHashesWhoseFieldsExpire() throws IOException {
        try (RespClient client = node.client()) {
            client.run("DEL v w");
            client.run("HSET v a 1 b 2 c 3");
            client.run("HPEXPIREAT v 4000000000000 FIELDS 1 a");
            client.run("HPEXPIREAT v 4000000000777 FIELDS 1 b");
            String dump = client.run("DUMP v");
            assertThat(client.ask("RESTORE", "w", "0", dump.substring(1, dump.length() - 1))).isEqualTo("+OK");
            assertThat(client.run("HPEXPIRETIME w FIELDS 3 a b c")).isEqualTo("[:4000000000000, :4000000000777, :-1]");
            assertThat(client.run("HGETALL w")).isEqualTo(client.run("HGETALL v"));
            String end = "\f\0" + "\0".repeat(8);
            String first = "\0@\u0094R\u00a3\u0003\0\0"; // 4,000,000,000,000
            assertThat(client.ask("RESTORE", "w", "0", "\u0018" + first + "\u0002\u0002\u0001f\u0001v\0\u0001g\u0001w" + end, "REPLACE")).isEqualTo("+OK");
            assertThat(client.run("HPEXPIRETIME w FIELDS 2 f g")).isEqualTo("[:4000000000001, :-1]");
            // The same as a listpack: f, v, the deadline in full; g, w, 0.
            String listpack = "\u0081f\u0002\u0081v\u0002\u00f4" + first + "\t\u0081g\u0002\u0081w\u0002\0\u0001\u00ff";
            String block = (char) (listpack.length() + 6) + "\0\0\0\u0006\0" + listpack;
            assertThat(client.ask("RESTORE", "w", "0", "\u0019" + first + (char) block.length() + block + end, "REPLACE")).isEqualTo("+OK");
            assertThat(client.run("HPEXPIRETIME w FIELDS 2 f g")).isEqualTo("[:4000000000000, :-1]");
        }
    }

    /** Redis 8.6 and Valkey 9 have forms of their own. There is no server of these versions to ask. */
    @Test
    void readsDumpsOfNewerServers() throws IOException {
        String noChecksum = "\0".repeat(8);
        try (RespClient client = node.client()) {
            for (String version : List.of("\r\0", "P\0", "Q\0")) {
                assertThat(client.ask("RESTORE-ASKING", "w", "0", "\0\u0003abc" + version + noChecksum, "REPLACE")).isEqualTo("+OK");
                assertThat(client.run("GET w")).isEqualTo("\"abc\"");
            }
            // A dump of a future version is read if its type is known, and refused if it is not.
            assertThat(client.ask("RESTORE", "w", "0", "\0\u0003abc\u001f\0" + noChecksum, "REPLACE")).isEqualTo("+OK");
            assertThat(client.ask("RESTORE", "w", "0", "c\u0003abc\u001f\0" + noChecksum, "REPLACE")).startsWith("-ERR Bad data format: type 99");
            String hash = "\u0016\u0002\u0001f\u0001v\0@\u0094R\u00a3\u0003\0\0\u0001g\u0001w" + "\u00ff".repeat(8);
            assertThat(client.ask("RESTORE", "w", "0", hash + "P\0" + noChecksum, "REPLACE")).isEqualTo("+OK");
            assertThat(client.run("HPEXPIRETIME w FIELDS 2 f g")).isEqualTo("[:4000000000000, :-1]");
            assertThat(client.ask("RESTORE", "w", "0", hash + "\r\0" + noChecksum, "REPLACE")).startsWith("-ERR Bad data format: type 22");
            assertThat(client.ask("RESTORE", "w", "0", "\u0018" + hash + "Q\0" + noChecksum, "REPLACE")).startsWith("-ERR Bad data format: type 24");
            client.run("DEL v w");
            client.run("XADD v 1-1 f v");
            String dump = client.run("DUMP v");
            // Behind the last ID: the first one, the highest removed one, how many were added, no groups, and one producer with one entry.
            String stream = "\u001a" + dump.substring(2, dump.length() - 12) + "\u0001\u0001\0\0\u0001\0" + "<\u0010\u0001\u0001p\u0001\u0001i\u0001\u0001\u0001\0";
            assertThat(client.ask("RESTORE", "w", "0", stream + "\r\0" + noChecksum)).isEqualTo("+OK");
            assertThat(client.run("XRANGE w - +")).isEqualTo(client.run("XRANGE v - +"));
        }
    }

    private static List<String> sorted(String reply) {
        return Stream.of(reply.split("[\\[\\], ]+")).sorted().toList();
    }

    @Test
    void refusesWhatIsNoDump() throws IOException {
        try (RespClient client = node.client()) {
            client.run("DEL v w");
            client.run("SET v 1");
            String dump = client.run("DUMP v");
            String payload = dump.substring(1, dump.length() - 1);
            assertThat(client.run("DUMP w")).isEqualTo("null");
            assertThat(client.ask("RESTORE", "v", "0", payload)).isEqualTo("-BUSYKEY Target key name already exists.");
            assertThat(client.ask("RESTORE", "w", "-1", payload)).isEqualTo("-ERR Invalid TTL value, must be >= 0");
            assertThat(client.ask("RESTORE", "w", "0", payload.replace('1', '2'))).isEqualTo("-ERR DUMP payload version or checksum are wrong");
            assertThat(client.ask("RESTORE", "w", "0", "x")).startsWith("-ERR DUMP payload");
            // Without a checksum. Each of them ends too early, or has a wrong length.
            String end = "\t\0" + "\0".repeat(8);
            for (String damaged : List.of("\0", "\0\u0005abc", "\u0004\u0001\u0001a", "\u0002\0", "\u0010\u0003abc", "\0\u00c3\u0002\u0005 \t", "c", "\0\u0081"
                    + "\u00ff".repeat(8))) {
                assertThat(client.ask("RESTORE", "w", "0", damaged + end)).startsWith("-ERR Bad data format");
            }
            // Like Redis, the node ignores bytes after the value: KeyDB writes a field of its own there.
            assertThat(client.ask("RESTORE", "w", "0", "\0\u0001ab" + end)).isEqualTo("+OK");
            assertThat(client.run("GETDEL w")).isEqualTo("\"a\"");
            // A hash as Redis 6 packs it.
            assertThat(client.ask("RESTORE", "w", "0", "\r\u0010\u0010\0\0\0\r\0\0\0\u0002\0\0\u0001a\u0003\u00f2\u00ff" + end)).isEqualTo("+OK");
            assertThat(client.run("HGETALL w")).isEqualTo("[\"a\", \"1\"]");
            assertThat(client.ask("RESTORE", "w", "100000", payload, "REPLACE")).isEqualTo("+OK");
            assertThat(client.run("PERSIST w")).isEqualTo(":1");
            assertThat(client.ask("RESTORE", "w", "1000", payload, "REPLACE", "ABSTTL")).isEqualTo("+OK");
            assertThat(client.run("EXISTS w")).isEqualTo(":0");
        }
    }

    // ---- databases

    @Test
    void hasSeparateDatabases() throws IOException {
        compare("""
                SET a zero
                SELECT 1
                GET a
                SET a one
                HSET h f v
                SADD s x
                ZADD z 1 m
                INCR n
                HINCRBY h i 2
                APPEND a !
                EXPIRE a 1000
                PERSIST a
                TYPE h
                DBSIZE
                EXISTS a h s z n
                RENAME a b
                MGET a b
                SELECT 0
                DBSIZE
                GET a
                GET b
                EXISTS h s z n
                SELECT 15
                DBSIZE
                RANDOMKEY
                KEYS *
                SCAN 0
                SELECT 1
                KEYS b*
                SCAN 0 MATCH h
                SCAN 0 TYPE set
                SCAN 0 TYPE zset COUNT 100
                FLUSHDB
                DBSIZE
                GET b
                SELECT 0
                GET a
                SELECT 2
                SET c v
                RANDOMKEY
                FLUSHALL
                SELECT 0
                GET a
                DBSIZE
                """);
    }

    @Test
    void refusesDatabasesThatAreNotThere() throws IOException {
        compare("""
                SELECT 16
                SELECT -1
                SELECT x
                SELECT
                SELECT 1 2
                SELECT 99999999999999999999
                SET a v
                MOVE a 16
                MOVE a -1
                MOVE a x
                MOVE a 0
                COPY a b DB 16
                COPY a b DB x
                COPY a a DB 0
                CONFIG GET databases
                """);
    }

    @Test
    void copiesAndMovesFromOneDatabaseToAnother() throws IOException {
        compare("""
                SET a v EX 5000
                HSET h f v
                COPY a a DB 3
                COPY a a DB 3
                COPY a a DB 3 REPLACE
                COPY h g DB 3
                MOVE a 3
                MOVE h 3
                MOVE h 3
                MOVE none 3
                EXISTS a h
                SELECT 3
                PERSIST a
                GET a
                HGETALL h
                HGETALL g
                DBSIZE
                MOVE g 0
                SELECT 0
                HGETALL g
                """);
        try (RespClient client = node.client()) {
            assertThat(client.run("INFO keyspace")).contains("db0:keys=2,").contains("db3:keys=2,").doesNotContain("db1");
        }
    }

    @Test
    void swapsDatabases() throws IOException {
        compare("""
                SET a zero EX 5000
                SET both 0
                HSET h f v
                SELECT 1
                SET both 1
                ZADD z 1 m
                INCR n
                SWAPDB 0 1
                DBSIZE
                MGET a both n
                HGETALL h
                PERSIST a
                WATCH both
                SWAPDB 1 0
                MULTI
                PING
                EXEC
                GET both
                INCR n
                SELECT 0
                DBSIZE
                GET both
                SWAPDB 0 0
                SWAPDB 0 7
                DBSIZE
                SWAPDB 0 16
                SWAPDB -1 0
                SWAPDB x 0
                SWAPDB 0 x
                SWAPDB 0
                SELECT 7
                MGET a both
                """);
    }

    @Test
    void countsWhatExpires() throws IOException {
        for (int port : new int[] {node.port(), redis.port}) {
            try (RespClient client = new RespClient(port)) {
                client.run("FLUSHALL");
                for (String command : List.of("SET a 1 EX 5000", "SET b 1", "SET c 1 EX 5000", "PERSIST c", "HSET h f v", "EXPIRE h 5000", "HSET h g v",
                        "SADD s a", "EXPIRE s 5000", "SREM s a", "SELECT 2", "SET a 1 EX 5000", "SET b 1 EX 5000", "DEL b", "INCR n", "EXPIRE n 5000")) {
                    client.run(command);
                }
                assertThat(client.run("INFO keyspace")).contains("db0:keys=4,expires=2,").contains("db2:keys=2,expires=2,");
            }
        }
    }

    @Test
    void keepsTheDatabaseAsRedisDoes() throws IOException {
        compare("""
                MULTI
                SELECT 4
                SET a four
                GET a
                EXEC
                GET a
                EVAL redis.call('select','5');redis.call('set','a','five');return(redis.call('get','a')) 0
                GET a
                EVAL return(redis.call('get',KEYS[1])) 1 a
                WATCH a
                SELECT 6
                SET a six
                MULTI
                PING
                EXEC
                SELECT 4
                WATCH a
                SET a changed
                SELECT 6
                MULTI
                PING
                EXEC
                MULTI
                SELECT 4
                DISCARD
                GET a
                MULTI
                SELECT 99
                EXEC
                GET a
                HELLO 9
                GET a
                RESET
                GET a
                SELECT 5
                GET a
                """);
    }

    /** The year 2286 is past 64 bits of Unix nanoseconds. */
    @Test
    void knowsWhenAnEntryExpiresInTheYear2286() throws IOException {
        compare("""
                SET a v
                EXPIREAT a 9999999999 XX
                EXPIREAT a 9999999999
                EXPIRETIME a
                EXPIREAT a 9999999999 NX
                EXPIREAT a 9999999990 GT
                EXPIREAT a 9999999990 LT
                EXPIREAT a 9999999995 GT
                EXPIRETIME a
                PEXPIREAT a 9999999999123
                EXPIRETIME a
                PERSIST a
                SET a v EXAT 9999999999
                EXPIRETIME a
                SET a w KEEPTTL
                APPEND a v
                EXPIRETIME a
                SET a v PXAT 9999999999456
                EXPIRETIME a
                GETEX a EXAT 9999999998
                EXPIRETIME a
                GETEX a PXAT 9999999999789
                EXPIRETIME a
                COPY a b
                RENAME b c
                EXPIRETIME c
                HSET h f v
                EXPIREAT h 9999999999
                EXPIRETIME h
                """);
    }

    @Test
    void keepsATtlThatIsLongerThanAnyItCanCount() throws IOException {
        try (RespClient client = node.client()) {
            for (String command : List.of("SET a v EXAT 253402300799", "SET a v PX 9000000000000000", "EXPIRE a 100000000000", "GETEX a PXAT 253402300799999")) {
                client.run("SET a v");
                client.run(command);
                assertThat(client.run("PERSIST a")).as(command).isEqualTo(":1");
                client.run(command);
                assertThat(client.number("TTL a")).as(command).isBetween(9_000_000_000L, 9_300_000_000L);
                assertThat(client.run("EXPIRE a 100 GT")).as(command).isEqualTo(":0");
                assertThat(client.run("EXPIRE a 100 LT")).as(command).isEqualTo(":1");
            }
        }
    }
}
