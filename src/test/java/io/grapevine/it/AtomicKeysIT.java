package io.grapevine.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.cache.AtomicMap;
import io.grapevine.cache.AtomicResult;
import io.grapevine.cache.Cache;
import io.grapevine.cache.HeldLock;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeClient.Answer;
import io.grapevine.testkit.Patience;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests atomic keys and locks on three real nodes that vote, with clients that get in each other's way. */
@ExtendWith(VertxExtension.class)
class AtomicKeysIT {


    private static Cluster cluster(Vertx vertx) {
        Cluster cluster = Cluster.empty(vertx, 3);
        for (int i = 0; i < 3; i++) {
            cluster.start(config -> config.voters("node-1", "node-2", "node-3"));
        }
        cluster.awaitReady();
        await().atMost(Patience.TIME).until(() -> cluster.clients().stream().allMatch(client -> call(client, "GET", "any", "").statusCode() == 404));
        return cluster;
    }

    private static Answer call(NodeClient client, String method, String target, String body, String... headers) {
        List<String> all = new ArrayList<>(List.of(headers));
        if (headers.length == 0 || !headers[0].equals("Grapevine-Wait")) {
            all.addAll(List.of("Grapevine-Wait", "8s"));
        }
        try {
            return client.call(method, "/v1/atomic/" + target, body.getBytes(StandardCharsets.UTF_8), all.toArray(String[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Answer answer) {
        return new String(answer.body(), StandardCharsets.UTF_8);
    }

    /** A client's work. */
    private interface Work {
        void run(int client) throws Exception;
    }

    /** Runs clients at the same time, and waits for all of them. */
    private static void together(int clients, Work work) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(clients);
        try {
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                int client = i;
                running.add(threads.submit(() -> {
                    work.run(client);
                    return null;
                }));
            }
            for (Future<?> each : running) {
                each.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void ofThreeThatCreateAKeyOneWins(Vertx vertx) throws Exception {
        int keys = 300;
        try (Cluster cluster = cluster(vertx)) {
            int[][] statuses = new int[keys][3];
            together(3, client -> {
                for (int key = 0; key < keys; key++) {
                    statuses[key][client] = call(cluster.client(client), "PUT", "name/" + key, "client " + client, "If-None-Match", "*").statusCode();
                }
            });
            for (int key = 0; key < keys; key++) {
                assertThat(statuses[key]).as("key %s", key).containsExactlyInAnyOrder(201, 412, 412);
                int winner = statuses[key][0] == 201 ? 0 : statuses[key][1] == 201 ? 1 : 2;
                assertThat(text(call(cluster.client((winner + 1) % 3), "GET", "name/" + key, ""))).isEqualTo("client " + winner);
            }
        }
    }

    @Test
    void aStockIsSoldOnceAndACounterAddsUp(Vertx vertx) throws Exception {
        int stock = 60;
        try (Cluster cluster = cluster(vertx)) {
            assertThat(call(cluster.client(0), "PUT", "stock", String.valueOf(stock)).statusCode()).isEqualTo(201);
            int[] sold = new int[6];
            together(6, client -> {
                Answer bought = call(cluster.client(client % 3), "POST", "stock?add=-1&min=0", "");
                while (bought.statusCode() == 200) {
                    sold[client]++;
                    assertThat(call(cluster.client(client % 3), "POST", "counter?add=" + (client + 1), "").statusCode()).isEqualTo(200);
                    bought = call(cluster.client(client % 3), "POST", "stock?add=-1&min=0", "");
                }
                assertThat(bought.statusCode()).as(text(bought)).isEqualTo(409);
            });
            int all = 0;
            int sum = 0;
            for (int client = 0; client < sold.length; client++) {
                all += sold[client];
                sum += sold[client] * (client + 1);
            }
            assertThat(all).isEqualTo(stock);
            for (NodeClient client : cluster.clients()) {
                assertThat(text(call(client, "GET", "stock", ""))).isEqualTo("0");
                assertThat(text(call(client, "GET", "counter", ""))).isEqualTo(String.valueOf(sum));
            }
        }
    }

    @Test
    void oneProgramAtATimeHoldsALockWithARisingToken(Vertx vertx) throws Exception {
        try (Cluster cluster = cluster(vertx)) {
            List<Long> tokens = new ArrayList<>();
            together(6, client -> {
                Cache cache = cluster.node(client % 3).cache();
                for (int turn = 0; turn < 5; turn++) {
                    try (HeldLock lock = cache.locks().tryLock("report", Patience.TIME, Patience.TIME)) {
                        assertThat(lock).isNotNull();
                        // Not synchronized: only the lock protects the list.
                        tokens.add(lock.token());
                    }
                }
            });
            assertThat(tokens).hasSize(30).isSorted().doesNotHaveDuplicates();
        }
    }

    @Test
    void theLockOfADeadNodeIsFreeAfterItsTtl(Vertx vertx) throws Exception {
        try (Cluster cluster = cluster(vertx)) {
            HeldLock held = cluster.node(2).cache().locks().tryLock("leader", Duration.ofSeconds(1), Patience.TIME);
            assertThat(held).isNotNull();
            CompletableFuture<String> lost = held.lost().toCompletableFuture();
            Cluster.result(cluster.node(2).close());
            try (HeldLock next = cluster.node(0).cache().locks().tryLock("leader", Patience.TIME)) {
                assertThat(next).isNotNull();
                assertThat(next.token()).isGreaterThan(held.token());
                assertThat(held.isHeld()).isFalse();
                assertThat(lost.join()).isNotEmpty();
            }
        }
    }

    /** Two voters are paused again and again, until that happens between their promise and their vote. */
    @Test
    void nobodyKnowsWhatBecameOfAWriteThatLostItsVoters(Vertx vertx) throws Exception {
        try (Cluster cluster = cluster(vertx)) {
            NodeClient client = cluster.client(0);
            List<String> written = new ArrayList<>();
            CompletableFuture<Answer> unknown = CompletableFuture.supplyAsync(() -> {
                Answer answer = null;
                for (int i = 0; i < 10_000 && (answer == null || answer.statusCode() != 504); i++) {
                    String value = "v" + i;
                    answer = call(client, "PUT", "a", value, "Grapevine-Wait", "30ms");
                    if (answer.statusCode() != 503) {
                        written.add(value);
                    }
                }
                return answer;
            });
            while (!unknown.isDone()) {
                cluster.node(1).driver().run((first, now) -> cluster.node(2).driver().run((second, then) -> LockSupport.parkNanos(60_000_000)));
                LockSupport.parkNanos(20_000_000);
            }
            assertThat(unknown.get().statusCode()).isEqualTo(504);
            assertThat(text(unknown.get())).contains("the change may or may not take effect").contains("GET the key");
            String read = text(call(cluster.client(1), "GET", "a", ""));
            assertThat(read).isIn(written.subList(Math.max(0, written.size() - 2), written.size()));
            assertThat(text(call(cluster.client(2), "GET", "a", ""))).isEqualTo(read);
        }
    }

    /** As on a busy machine. A client that does not say how long it waits has some patience. */
    @Test
    void aWriteWaitsForSlowVoters(Vertx vertx) throws Exception {
        try (Cluster cluster = cluster(vertx)) {
            CountDownLatch paused = new CountDownLatch(1);
            CompletableFuture<Void> pause = CompletableFuture.runAsync(() -> cluster.node(1).driver().run((first, now) ->
                    cluster.node(2).driver().run((second, then) -> {
                        paused.countDown();
                        LockSupport.parkNanos(Duration.ofMillis(1_500).toNanos());
                    })));
            paused.await();
            assertThat(cluster.client(0).call("PUT", "/v1/atomic/a", new byte[1]).statusCode()).isEqualTo(201);
            pause.join();
        }
    }

    @Test
    void aMinorityRefusesAndGoesOnAsACache(Vertx vertx) throws Exception {
        try (Cluster cluster = cluster(vertx)) {
            Cluster.result(cluster.node(2).close());
            NodeClient last = cluster.client(0);
            assertThat(call(last, "PUT", "a", "1").statusCode()).isEqualTo(201);
            Cluster.result(cluster.node(1).close());
            await().atMost(Patience.TIME).until(() -> last.stateOf("node-2").equals("dead") && last.stateOf("node-3").equals("dead"));
            Answer refused = call(last, "PUT", "a", "2", "Grapevine-Wait", "100ms");
            assertThat(refused.statusCode()).isEqualTo(503);
            assertThat(refused.header("Retry-After")).isEqualTo("1");
            assertThat(text(refused)).contains("nothing was done: these voters are missing: node-2, node-3");
            assertThat(last.put("a", "entry")).isEqualTo(201);
            AtomicMap keys = cluster.node(0).cache().atomic();
            assertThat(keys.get("a").toCompletableFuture().join().status()).isEqualTo(AtomicResult.Status.UNAVAILABLE);
        }
    }
}
