package io.grapevine.compare;

import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.google.common.base.Throwables;
import io.grapevine.testkit.Patience;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Measures one product for {@link EmbeddedCommand}, in a JVM of its own, with one thread at the first member. Prints a line for each result: the column, a tab,
 * and the microseconds per call. Arguments: the product, the number of keys and of rounds, and the seconds of a round and of the warm-up.
 */
final class EmbeddedRun {

    static final String END = "end";

    private static final int CALLS_PER_CLOCK_READ = 64;
    /** A round of puts ends when all members have its last writes to so many keys. */
    private static final int LAST_WRITES = 64;

    private final String[] keys;
    private final SplittableRandom random = new SplittableRandom(1);
    private long version;

    private EmbeddedRun(int keyCount) {
        this.keys = IntStream.range(0, keyCount).mapToObj(Entries::key).toArray(String[]::new);
    }

    public static void main(String[] arguments) {
        int status = 1;
        try {
            ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.ERROR);
            int keyCount = Integer.parseInt(arguments[1]);
            EmbeddedCaches.Members members = switch (EmbeddedCommand.Product.valueOf(arguments[0])) {
                case GRAPEVINE -> EmbeddedCaches.grapevine();
                case HAZELCAST -> EmbeddedCaches.hazelcast();
                case INFINISPAN -> EmbeddedCaches.infinispan();
                case CAFFEINE -> EmbeddedCaches.caffeine(keyCount);
            };
            new EmbeddedRun(keyCount).run(members, Integer.parseInt(arguments[2]), Double.parseDouble(arguments[3]), Double.parseDouble(arguments[4]));
            System.out.println(END);
            status = 0;
        } catch (ReflectiveOperationException | RuntimeException e) {
            System.err.println(Throwables.getStackTraceAsString(e));
        } finally {
            // The threads of the members would keep the JVM running.
            Runtime.getRuntime().halt(status);
        }
    }

    private void run(EmbeddedCaches.Members members, int rounds, double seconds, double warmUpSeconds) {
        EmbeddedCaches.Member first = members.async().get(0);
        for (String key : keys) {
            first.put().accept(key, nextValue());
        }
        awaitReplication(members.async());
        Map<String, DoubleUnaryOperator> loads = new LinkedHashMap<>();
        loads.put(EmbeddedCommand.GET, time -> micros(time, key -> check(first.get().apply(key)), () -> {}));
        loads.put(EmbeddedCommand.PUT, time -> putMicros(time, members.async()));
        if (!members.sync().isEmpty()) {
            loads.put(EmbeddedCommand.SYNCED_PUT, time -> putMicros(time, members.sync()));
        }
        loads.forEach((column, load) -> {
            // Reads run little code, and the compiler is soon done with it.
            double cold = load.applyAsDouble(column.equals(EmbeddedCommand.GET) ? Math.min(warmUpSeconds, 2 * seconds) : warmUpSeconds);
            System.err.println("warm-up, " + column + ": " + ResultTable.number(cold));
            for (int round = 0; round < rounds; round++) {
                System.out.println(column + "\t" + load.applyAsDouble(seconds));
            }
        });
    }

    private double putMicros(double seconds, List<EmbeddedCaches.Member> members) {
        BiConsumer<String, byte[]> put = members.get(0).put();
        return micros(seconds, key -> put.accept(key, nextValue()), () -> awaitReplication(members));
    }

    /** The time per call with random keys, including a last step. */
    private double micros(double seconds, Consumer<String> call, Runnable lastStep) {
        long beganNanos = System.nanoTime();
        long callCount = 0;
        for (; System.nanoTime() - beganNanos < seconds * 1e9; callCount += CALLS_PER_CLOCK_READ) {
            for (int i = 0; i < CALLS_PER_CLOCK_READ; i++) {
                call.accept(keys[random.nextInt(keys.length)]);
            }
        }
        lastStep.run();
        return (System.nanoTime() - beganNanos) / 1e3 / callCount;
    }

    /** Keeps a product from looking fast by queueing its writes. */
    private void awaitReplication(List<EmbeddedCaches.Member> members) {
        byte[] value = nextValue();
        List<String> lastKeys = IntStream.range(0, LAST_WRITES).mapToObj(i -> "last-" + i).toList();
        lastKeys.forEach(key -> members.get(0).put().accept(key, value));
        await("all members have the last writes").atMost(Patience.TIME).pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1))
                .until(() -> members.stream().allMatch(member -> lastKeys.stream().allMatch(key -> Arrays.equals(member.get().apply(key), value))));
    }

    private byte[] nextValue() {
        return ByteBuffer.allocate(Entries.VALUE_BYTES).putLong(++version).array();
    }

    /** Reads the value's last byte, so that a cache cannot get away with returning a reference to memory that nobody touches. */
    private static void check(byte @Nullable [] value) {
        if (value == null || value[Entries.VALUE_BYTES - 1] != 0) {
            throw new IllegalStateException("a stored value is missing or wrong");
        }
    }
}
