package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses random operations on the keys with one prefix. Every value is written only once, so a reply tells which write it has seen. */
final class Workload {

    static final String STRONG_PREFIX = "s:";
    /** The group of operations that the model does not know. Their effects only have to be equal at all nodes. */
    static final String UNCHECKED = "unchecked";
    static final long MAX_TTL_NANOS = 3 * SECOND;
    static final long MAX_BLOCK_NANOS = 400 * MILLI;

    /** Above 128 elements, a value becomes a tree, and only its changes are sent. */
    private static final int LARGE_COUNT = 130;
    private static final int LONG_STRING_COUNT = 16;
    private static final int MAX_STRING_BYTES = 100_000;

    enum Kind { COUNTER, REGISTER, QUEUE, TRANSFER, LOCK, COLLECTIONS, LONG_STRINGS, ADDITIONS, SIDE_EFFECTS }

    private final Simulator simulator;
    private final String prefix;
    private final List<Kind> kinds;
    private int valueCount;
    private int largeWritesLeft;

    /** Uses a random subset of the kinds, because some bugs only show when few keys get all the load. */
    Workload(Simulator simulator, String prefix) {
        this(simulator, prefix, randomKinds(simulator));
    }

    Workload(Simulator simulator, String prefix, List<Kind> kinds) {
        this.simulator = simulator;
        this.prefix = prefix;
        this.kinds = kinds;
        this.largeWritesLeft = simulator.random.nextInt(4);
    }

    private static List<Kind> randomKinds(Simulator simulator) {
        List<Kind> kinds = new ArrayList<>(List.of(Kind.values()));
        // It needs a SideEffectJudge.
        kinds.remove(Kind.SIDE_EFFECTS);
        for (int count = simulator.random.nextInt(kinds.size() - 1); count > 0; count--) {
            kinds.remove(simulator.random.nextInt(kinds.size()));
        }
        return kinds;
    }

    /** @param lockToken what the client has last tried to lock with */
    Operation next(String lockToken) {
        return switch (simulator.pick(kinds)) {
            case COUNTER -> on("counter", simulator.chance(0.6) ? "INCR" : "GET");
            case REGISTER -> onRegister();
            case QUEUE -> onQueue();
            case TRANSFER -> simulator.chance(0.6) ? on("from", "TRANSFER", prefix + "to", simulator.random.nextInt(1, 1_000)) : readTransfers();
            case LOCK -> onLock(lockToken);
            case COLLECTIONS -> onCollection();
            case LONG_STRINGS -> onLongString();
            case ADDITIONS -> simulator.chance(0.5) ? increment() : push();
            case SIDE_EFFECTS -> simulator.chance(0.6) ? new Operation(UNCHECKED, "ANNOUNCE", SideEffectJudge.LEDGER, newValue())
                    : new Operation(UNCHECKED, "INCR", SideEffectJudge.TALLY);
        };
    }

    /** A write and nothing that blocks. */
    Operation increment() {
        return on("counter", "INCR");
    }

    /** Reads all keys that the model knows. */
    List<Operation> readEverything() {
        return List.of(on("counter", "GET"), on("register", "GET"), on("queue", "LRANGE", 0, -1),
                new Operation(prefix + "queue", "LRANGE", prefix + "taken", 0, -1), readTransfers(), readLock());
    }

    Operation readLock() {
        return on("lock", "GET");
    }

    boolean usesTransactions() {
        return kinds.contains(Kind.REGISTER);
    }

    /** The first half of a transaction. The reply to the last operation is needed for {@link #compareAndSet}. */
    List<Operation> watch() {
        return List.of(new Operation(UNCHECKED, "WATCH", prefix + "register"), on("register", "GET"));
    }

    Operation compareAndSet(String expected) {
        return on("register", "CAS", expected, newValue());
    }

    private Operation onRegister() {
        return switch (simulator.random.nextInt(8)) {
            case 0, 1, 2 -> on("register", "SET", newValue());
            case 3 -> on("register", "SETNX", newValue());
            case 4 -> on("register", "DEL");
            default -> on("register", "GET");
        };
    }

    private Operation onQueue() {
        String timeout = Double.toString(simulator.random.nextLong(10, MAX_BLOCK_NANOS / MILLI) / 1_000.0);
        return switch (simulator.random.nextInt(12)) {
            case 0, 1, 2, 3 -> push();
            case 4, 5 -> on("queue", "LPOP");
            case 6, 7 -> on("queue", "BLPOP", timeout);
            case 8 -> on("queue", "LMOVE", prefix + "taken", "LEFT", "RIGHT");
            case 9 -> on("queue", "BLMOVE", prefix + "taken", "LEFT", "RIGHT", timeout);
            case 10 -> new Operation(prefix + "queue", "LPOP", prefix + "taken");
            default -> on("queue", "LLEN");
        };
    }

    private Operation push() {
        return on("queue", "RPUSH", IntStream.range(0, elementCount()).mapToObj(i -> newValue()).toArray());
    }

    /** These fill the buffer of recent records, so that a node that lags needs the whole state, and make that state longer than one chunk. */
    private Operation onLongString() {
        String key = prefix + "long-" + simulator.random.nextInt(LONG_STRING_COUNT);
        return simulator.chance(0.3) ? new Operation(UNCHECKED, "DEL", key)
                : new Operation(UNCHECKED, "SETRANGE", key, simulator.random.nextInt(MAX_STRING_BYTES), newValue());
    }

    private Operation onLock(String token) {
        long ttlMillis = simulator.duration(20 * MILLI, MAX_TTL_NANOS) / MILLI;
        return switch (simulator.random.nextInt(6)) {
            case 0, 1 -> on("lock", "LOCK", newValue(), ttlMillis);
            case 2 -> on("lock", "EXTEND", token, ttlMillis);
            case 3 -> on("lock", "UNLOCK", token);
            default -> readLock();
        };
    }

    private Operation onCollection() {
        List<Object> words = new ArrayList<>(switch (simulator.random.nextInt(9)) {
            case 0, 1 -> List.of("HSET", prefix + "hash");
            case 2, 3 -> List.of("ZADD", prefix + "sorted");
            case 4 -> List.of("SADD", prefix + "set");
            case 5 -> List.of("HDEL", prefix + "hash");
            case 6 -> List.of("ZREM", prefix + "sorted");
            case 7 -> List.of("XADD", prefix + "stream", "*");
            // A merged key, so that pipelines mix both kinds.
            default -> List.of("SADD", "merged");
        });
        for (int count = elementCount(); count > 0; count--) {
            Collections.addAll(words, simulator.random.nextInt(2 * LARGE_COUNT), simulator.random.nextInt(2 * LARGE_COUNT));
        }
        return new Operation(UNCHECKED, words.toArray());
    }

    private int elementCount() {
        if (largeWritesLeft > 0 && simulator.chance(0.03)) {
            largeWritesLeft--;
            return 2 * LARGE_COUNT - simulator.random.nextInt(LARGE_COUNT + 10);
        }
        return simulator.chance(0.8) ? 1 : 2;
    }

    private Operation readTransfers() {
        return on("from", "MGET", prefix + "to");
    }

    private Operation on(String key, String command, Object... arguments) {
        List<Object> words = new ArrayList<>(List.of(command, prefix + key));
        Collections.addAll(words, arguments);
        return new Operation(prefix + key, words.toArray());
    }

    private String newValue() {
        return "v" + ++valueCount;
    }

    @Override
    public String toString() {
        return kinds.toString();
    }
}
