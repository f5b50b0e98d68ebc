package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Clients that count, each on keys of its own, and never send a command again. So each knows all its answers beforehand, and notices a command that has failed, was lost or
 * ran twice.
 */
final class Tally implements AutoCloseable {

    private static final String SCRIPT = "return redis.call('incr', KEYS[1])";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CompletableFuture<Void>> clients = new ArrayList<>();
    private final List<AtomicInteger> counts = new ArrayList<>();
    private volatile boolean isOver;

    /** One way to get the next number. */
    private interface Step {
        void run(RespClient client, String key, int next) throws IOException;
    }

    Tally(List<Integer> ports, int database, String prefix) {
        for (int port : ports) {
            for (Step step : List.<Step>of(Tally::command, Tally::script, Tally::transaction, Tally::pipeline, Tally::waiting)) {
                AtomicInteger count = new AtomicInteger();
                String key = prefix + "tally:" + counts.size();
                counts.add(count);
                clients.add(CompletableFuture.runAsync(() -> count(port, database, key, step, count), threads));
            }
        }
    }

    private void count(int port, int database, String key, Step step, AtomicInteger count) {
        try (RespClient client = new RespClient(port)) {
            client.run("SELECT " + database);
            while (!isOver) {
                step.run(client, key, count.get() + 1);
                count.incrementAndGet();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void command(RespClient client, String key, int next) throws IOException {
        assertThat(client.run("INCR " + key)).isEqualTo(":" + next);
    }

    private static void script(RespClient client, String key, int next) throws IOException {
        assertThat(client.ask("EVAL", SCRIPT, "1", key)).isEqualTo(":" + next);
    }

    private static void transaction(RespClient client, String key, int next) throws IOException {
        client.send("MULTI\r\nINCR " + key + "\r\nGET " + key + "\r\nEXEC\r\n");
        assertThat(List.of(client.reply(), client.reply(), client.reply(), client.reply())).last().isEqualTo("[:" + next + ", \"" + next + "\"]");
    }

    private static void pipeline(RespClient client, String key, int next) throws IOException {
        client.send(("INCR " + key + "\r\n").repeat(2));
        assertThat(List.of(client.reply(), client.reply())).containsExactly(":" + (2 * next - 1), ":" + 2 * next);
    }

    private static void waiting(RespClient client, String key, int next) throws IOException {
        assertThat(client.run("RPUSH " + key + " " + next)).isEqualTo(":1");
        assertThat(client.run("BLPOP " + key + " 1")).isEqualTo("[\"" + key + "\", \"" + next + "\"]");
    }

    /** Waits until each client has got further. */
    void awaitWork() {
        for (int i = 0; i < clients.size(); i++) {
            CompletableFuture<Void> client = clients.get(i);
            AtomicInteger count = counts.get(i);
            int before = count.get();
            await().atMost(Patience.TIME).until(() -> client.isDone() || count.get() > before + 10);
        }
    }

    /** Ends the clients. */
    void assertEachRanOnce() {
        awaitWork();
        isOver = true;
        clients.forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        isOver = true;
        threads.shutdown();
    }
}
