package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.bloom.BFReserveParams;

/** Tests the commands for Bloom filters, which the server of the comparisons lacks. The replies are those of the manuals of Redis 8 and of Valkey's module. */
final class RedisBloomTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    @AutoClose
    private final RespClient client = NODE.clientOfEmptyNode();

    private void check(String cases) throws IOException {
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" => ", 2);
            assertThat(client.run(parts[0])).as(parts[0]).isEqualTo(parts[1]);
        }
    }

    @Test
    void answersAsTheManualsSay() throws IOException {
        check("""
                BF.EXISTS f a => :0
                BF.CARD f => :0
                BF.ADD f a => :1
                BF.ADD f a => :0
                BF.MADD f a b c => [:0, :1, :1]
                BF.EXISTS f b => :1
                BF.MEXISTS f b d a => [:1, :0, :1]
                BF.CARD f => :3
                TYPE f => +MBbloom--
                BF.INFO f CAPACITY => [:100]
                BF.INFO f items => [:3]
                BF.INFO f expansion => [:2]
                BF.RESERVE r 0.001 2 NONSCALING => +OK
                BF.MADD r a b a c d => [:1, :1, :0, -ERR non scaling filter is full]
                BF.ADD r e => -ERR non scaling filter is full
                BF.INFO r EXPANSION => [null]
                BF.RESERVE z 0.001 2 EXPANSION 0 => +OK
                BF.INFO z EXPANSION => [null]
                BF.RESERVE g 0.01 10 EXPANSION 3 => +OK
                BF.INSERT g CAPACITY 500 ITEMS a b => [:1, :1]
                BF.INFO g CAPACITY => [:10]
                BF.INSERT h ERROR 0.001 CAPACITY 500 EXPANSION 4 ITEMS a => [:1]
                BF.INFO h CAPACITY => [:500]
                COPY h i => :1
                BF.EXISTS i a => :1
                DEL h => :1
                BF.EXISTS h a => :0
                OBJECT ENCODING i => "raw"
                """);
        assertThat(client.run("BF.INFO g")).matches("\\[\\+Capacity, :10, \\+Size, :\\d+, \\+Number of filters, :1, \\+Number of items inserted, :2, \\+Expansion rate, :3]");
        client.run("HELLO 3");
        check("""
                BF.ADD f z => #t
                BF.MEXISTS f z y => [#t, #f]
                BF.INFO f ITEMS => {+Number of items inserted, :4}
                """);
    }

    @Test
    void refusesWhatTheManualsDo() throws IOException {
        client.run("SET text 1");
        client.run("BF.ADD f a");
        check("""
                BF.ADD text a => -WRONGTYPE Operation against a key holding the wrong kind of value
                GET f => -WRONGTYPE Operation against a key holding the wrong kind of value
                BF.INFO none => -ERR not found
                BF.INFO f weight => -ERR invalid information value
                BF.RESERVE f 0.01 100 => -ERR item exists
                BF.RESERVE n x 100 => -ERR bad error rate
                BF.RESERVE n 1 100 => -ERR (0 < error rate range < 1)
                BF.RESERVE n 0 100 => -ERR (0 < error rate range < 1)
                BF.RESERVE n 0.01 0 => -ERR (capacity should be larger than 0)
                BF.RESERVE n 0.01 -1 => -ERR bad capacity
                BF.RESERVE n 0.01 4294967296 => -ERR bad capacity
                BF.RESERVE n 0.01 100 EXPANSION -1 => -ERR bad expansion
                BF.SCANDUMP n 0 => -ERR not found
                BF.SCANDUMP f x => -ERR Second argument must be numeric
                BF.LOADCHUNK n 2 x => -ERR not found
                BF.LOADCHUNK n 1 x => -ERR received bad data
                BF.LOADCHUNK f 1 x => -ERR received bad data
                BF.LOADCHUNK f 2 x => -ERR received bad data
                BF.RESERVE n 0.01 100 EXPANSION 2 NONSCALING => -ERR Nonscaling filters cannot expand
                BF.INSERT n NOCREATE ITEMS a => -ERR not found
                BF.INSERT n SIZE 5 ITEMS a => -ERR unknown argument received
                BF.INSERT n CAPACITY 5 ITEMS => -ERR wrong number of arguments for 'bf.insert' command
                BF.INSERT n CAPACITY 5 => -ERR wrong number of arguments for 'bf.insert' command
                EXISTS n => :0
                """);
        assertThat(client.run("DUMP f")).startsWith("-ERR ");
    }

    /** A filter of this size is a tree in the map, and not one block of bytes. */
    @Test
    void findsEachOfManyElements() throws IOException {
        String all = IntStream.range(0, 20_000).mapToObj(i -> " user:" + i).collect(Collectors.joining());
        client.run("BF.RESERVE f 0.001 5000");
        client.run("BF.MADD f" + all);
        assertThat(client.run("BF.MEXISTS f" + all)).doesNotContain(":0");
        assertThat(client.run("BF.INFO f FILTERS")).isEqualTo("[:3]");
        assertThat(Long.parseLong(client.run("BF.CARD f").substring(1))).isBetween(19_980L, 20_000L);
    }

    @Test
    @Slow
    void isCopiedInParts() throws IOException {
        try (RedisClient jedis = jedis(RedisProtocol.RESP2)) {
            String[] all = IntStream.range(0, 60_000).mapToObj(String::valueOf).toArray(String[]::new);
            jedis.bfReserve("from", 1e-9, 30_000);
            jedis.bfMAdd("from", all);
            int parts = 0;
            for (Map.Entry<Long, byte[]> part = jedis.bfScanDump("from", 0); part.getKey() > 0; part = jedis.bfScanDump("from", part.getKey())) {
                jedis.bfLoadChunk("to", part.getKey(), part.getValue());
                if (parts++ > 0) {
                    assertThat(jedis.bfLoadChunk("to", part.getKey(), part.getValue())).as("again").isEqualTo("OK");
                }
            }
            assertThat(parts).isEqualTo(2);
            jedis.bfAdd("small", "a");
            Map.Entry<Long, byte[]> head = jedis.bfScanDump("small", 0);
            Map.Entry<Long, byte[]> rest = jedis.bfScanDump("small", head.getKey());
            jedis.bfLoadChunk("copy", head.getKey(), head.getValue());
            jedis.bfLoadChunk("copy", rest.getKey(), rest.getValue());
            assertThat(jedis.bfInfo("copy")).isEqualTo(jedis.bfInfo("small"));
            assertThat(jedis.bfInfo("to")).containsAllEntriesOf(jedis.bfInfo("from"));
            assertThat(jedis.bfMExists("to", all)).doesNotContain(false);
        }
    }

    private static RedisClient jedis(RedisProtocol protocol) {
        return RedisClient.builder().hostAndPort(new HostAndPort("127.0.0.1", NODE.port()))
                .clientConfig(DefaultJedisClientConfig.builder().protocol(protocol).timeoutMillis(Patience.MILLIS).build()).build();
    }

    @Test
    void servesJedisInBothProtocols() {
        for (RedisProtocol protocol : List.of(RedisProtocol.RESP2, RedisProtocol.RESP3)) {
            String key = "jedis-" + protocol;
            try (RedisClient jedis = jedis(protocol)) {
                assertThat(jedis.bfReserve(key, 0.01, 1_000, BFReserveParams.reserveParams().expansion(4))).isEqualTo("OK");
                assertThat(jedis.bfAdd(key, "a")).isTrue();
                assertThat(jedis.bfMAdd(key, "a", "b")).containsExactly(false, true);
                assertThat(jedis.bfExists(key, "b")).isTrue();
                assertThat(jedis.bfMExists(key, "b", "c")).containsExactly(true, false);
                assertThat(jedis.bfCard(key)).isEqualTo(2);
                assertThat(jedis.bfInfo(key)).containsEntry("Capacity", 1_000L).containsEntry("Expansion rate", 4L);
            }
        }
    }
}
