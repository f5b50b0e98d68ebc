package example;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.redisson.Redisson;
import org.redisson.api.RAtomicLong;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/**
 * Counts with Jedis, Lettuce and Redisson, and prints the outcome and the time of each command. Arguments: the ports of the sentinels, after {@code replicas}
 * to read from replicas too; or {@code plain} and the Redis port of one node. A sentinel that is not on loopback is given as {@code host:port}.
 */
public final class Sentinels {

    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private Sentinels() {}

    public static void main(String[] arguments) {
        if (arguments[0].equals("plain")) {
            RedisCommands<String, String> plain = RedisClient.create("redis://" + HOST + ":" + arguments[1]).connect().sync();
            count("Lettuce-plain", () -> plain.incr("count:lettuce-plain"));
            return;
        }
        boolean readsReplicas = arguments[0].equals("replicas");
        List<HostAndPort> sentinels = Stream.of(arguments).skip(readsReplicas ? 1 : 0)
                .map(port -> HostAndPort.from(port.contains(":") ? port : HOST + ":" + port)).toList();
        jedis(sentinels);
        lettuce(sentinels, readsReplicas);
        redisson(sentinels);
    }

    private static void jedis(List<HostAndPort> sentinels) {
        DefaultJedisClientConfig timeouts = DefaultJedisClientConfig.builder().timeoutMillis((int) TIMEOUT.toMillis()).build();
        RedisSentinelClient jedis = RedisSentinelClient.builder().masterName("mymaster").clientConfig(timeouts).sentinelClientConfig(timeouts)
                .sentinels(Set.copyOf(sentinels)).build();
        count("Jedis", () -> jedis.incr("count:jedis"));
    }

    /** Only {@link MasterReplica} follows the events of the sentinels, five seconds later. A usual connection asks them when it has ended. */
    private static void lettuce(List<HostAndPort> sentinels, boolean readsReplicas) {
        RedisURI.Builder address = RedisURI.builder().withSentinelMasterId("mymaster").withTimeout(TIMEOUT);
        sentinels.forEach(sentinel -> address.withSentinel(sentinel.getHost(), sentinel.getPort()));
        RedisClient client = RedisClient.create();
        client.setOptions(ClientOptions.builder().socketOptions(SocketOptions.builder().connectTimeout(TIMEOUT).build()).build());
        RedisCommands<String, String> usual = retry(() -> client.connect(address.build())).sync();
        count("Lettuce", () -> usual.incr("count:lettuce"));
        RedisCommands<String, String> following = retry(() -> MasterReplica.connect(client, StringCodec.UTF8, address.build())).sync();
        count("MasterReplica", () -> following.incr("count:master-replica"));
        if (readsReplicas) {
            StatefulRedisMasterReplicaConnection<String, String> reader = retry(() -> MasterReplica.connect(client, StringCodec.UTF8, address.build()));
            reader.setReadFrom(ReadFrom.REPLICA);
            count("Lettuce-replica", () -> reader.sync().get("count:lettuce"));
        }
    }

    private static void redisson(List<HostAndPort> sentinels) {
        Config config = new Config().setNettyThreads(2).setThreads(2);
        config.useSentinelServers().setMasterName("mymaster").setTimeout((int) TIMEOUT.toMillis()).setConnectTimeout((int) TIMEOUT.toMillis())
                .setMasterConnectionMinimumIdleSize(2).setSlaveConnectionMinimumIdleSize(2)
                .addSentinelAddress(sentinels.stream().map(sentinel -> "redis://" + sentinel).toArray(String[]::new));
        RAtomicLong counter = retry(() -> Redisson.create(config)).getAtomicLong("count:redisson");
        count("Redisson", counter::incrementAndGet);
    }

    /** On a busy machine, the first connection can take longer than the timeout. */
    private static <T> T retry(Supplier<T> connect) {
        for (int attempt = 1; ; attempt++) {
            try {
                return connect.get();
            } catch (RuntimeException e) {
                if (attempt == 10) {
                    throw e;
                }
            }
        }
    }

    private static void count(String name, Runnable command) {
        new Thread(() -> {
            while (!Thread.interrupted()) {
                try {
                    command.run();
                    System.out.println(name + " ok " + System.currentTimeMillis());
                } catch (RuntimeException e) {
                    System.out.println(name + " failed " + System.currentTimeMillis() + " " + e.getMessage());
                }
                try {
                    Thread.sleep(50);
                } catch (InterruptedException e) {
                    return;
                }
            }
        }).start();
    }
}
