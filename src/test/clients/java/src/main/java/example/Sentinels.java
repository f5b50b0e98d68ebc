package example;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.redisson.Redisson;
import org.redisson.api.RAtomicLong;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/**
 * Counts with Jedis, Lettuce and Redisson, and prints the outcome and the time of each command. Arguments: the ports of the sentinels; or {@code plain} and the
 * Redis port of one node.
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
        List<Integer> ports = Stream.of(arguments).map(Integer::valueOf).toList();
        jedis(ports);
        lettuce(ports);
        redisson(ports);
    }

    private static void jedis(List<Integer> ports) {
        DefaultJedisClientConfig timeouts = DefaultJedisClientConfig.builder().timeoutMillis((int) TIMEOUT.toMillis()).build();
        RedisSentinelClient jedis = RedisSentinelClient.builder().masterName("mymaster").clientConfig(timeouts).sentinelClientConfig(timeouts)
                .sentinels(ports.stream().map(port -> new HostAndPort(HOST, port)).collect(Collectors.toSet())).build();
        count("Jedis", () -> jedis.incr("count:jedis"));
    }

    /** Only {@link MasterReplica} follows the events of the sentinels, five seconds later. A usual connection asks them when it has ended. */
    private static void lettuce(List<Integer> ports) {
        RedisURI.Builder address = RedisURI.builder().withSentinelMasterId("mymaster").withTimeout(TIMEOUT);
        ports.forEach(port -> address.withSentinel(HOST, port));
        RedisClient client = RedisClient.create();
        client.setOptions(ClientOptions.builder().socketOptions(SocketOptions.builder().connectTimeout(TIMEOUT).build()).build());
        RedisCommands<String, String> usual = client.connect(address.build()).sync();
        count("Lettuce", () -> usual.incr("count:lettuce"));
        RedisCommands<String, String> following = MasterReplica.connect(client, StringCodec.UTF8, address.build()).sync();
        count("MasterReplica", () -> following.incr("count:master-replica"));
    }

    private static void redisson(List<Integer> ports) {
        Config config = new Config().setNettyThreads(2).setThreads(2);
        config.useSentinelServers().setMasterName("mymaster").setTimeout((int) TIMEOUT.toMillis()).setConnectTimeout((int) TIMEOUT.toMillis())
                .setMasterConnectionMinimumIdleSize(2).setSlaveConnectionMinimumIdleSize(2)
                .addSentinelAddress(ports.stream().map(port -> "redis://" + HOST + ":" + port).toArray(String[]::new));
        RAtomicLong counter = Redisson.create(config).getAtomicLong("count:redisson");
        count("Redisson", counter::incrementAndGet);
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
