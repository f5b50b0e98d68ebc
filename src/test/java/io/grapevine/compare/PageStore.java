package io.grapevine.compare;

import io.grapevine.testkit.Patience;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;

/** The connections over which an application in one zone reads and writes. For one thread. */
interface PageStore extends AutoCloseable {

    /** Returns when the write is acknowledged. */
    void write(String key, String value);

    /** Null if the key is missing. */
    @Nullable String read(String key);

    /** Reads all keys in one round trip. */
    List<@Nullable String> readBatch(List<String> keys);

    @Override
    void close();

    /**
     * Uses the Redis protocol.
     *
     * @param prefix goes before each key
     * @param replicaCount each write is followed by a pipelined {@code WAIT} for so many replicas; 0 for none
     */
    record Redis(Jedis writes, Jedis reads, String prefix, int replicaCount) implements PageStore {

        @Override
        public void write(String key, String value) {
            if (replicaCount == 0) {
                writes.set(prefix + key, value);
            } else if (!FailoverWriter.setAndWait(writes.pipelined(), prefix + key, value, replicaCount, Patience.MILLIS)) {
                throw new IllegalStateException("the replicas have not acknowledged " + key);
            }
        }

        @Override
        public @Nullable String read(String key) {
            return reads.get(prefix + key);
        }

        @Override
        public List<@Nullable String> readBatch(List<String> keys) {
            return reads.mget(keys.stream().map(key -> prefix + key).toArray(String[]::new));
        }

        @Override
        public void close() {
            writes.close();
            reads.close();
        }
    }

    /** Uses HTTP/1.1, and pipelines a batch. */
    record Http(Connection connection) implements PageStore {

        @Override
        public void write(String key, String value) {
            int status = connection.call(Requests.put(key, value));
            if (status / 100 != 2) {
                throw new IllegalStateException("a PUT was answered with " + status);
            }
        }

        @Override
        public @Nullable String read(String key) {
            return value(connection.ask(Requests.get(key)));
        }

        @Override
        public List<@Nullable String> readBatch(List<String> keys) {
            ByteArrayOutputStream requests = new ByteArrayOutputStream();
            keys.forEach(key -> requests.writeBytes(Requests.get(key)));
            List<@Nullable String> values = new ArrayList<>();
            while (values.size() < keys.size()) {
                values.add(value(connection.ask(values.isEmpty() ? requests.toByteArray() : new byte[0])));
            }
            return values;
        }

        private static @Nullable String value(Answer answer) {
            return switch (answer.status()) {
                case 200 -> answer.body();
                case 404 -> null;
                default -> throw new IllegalStateException("a GET was answered with " + answer.status());
            };
        }

        @Override
        public void close() {
            connection.close();
        }
    }
}
