package io.grapevine.tools.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.NodeClient;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Keeps {@code -Dgrapevine.trial.sessions} entries beside the keys of a trial. As many begin as expire. */
final class TrialSessions implements AutoCloseable {

    static final int COUNT = Integer.getInteger("grapevine.trial.sessions", 0);
    /** More than they take of {@code cache.maxBytes}. */
    static final long BYTES = COUNT * 256L;

    private static final long TTL_MILLIS = Duration.ofMinutes(10).toMillis();
    private static final long PAUSE_MILLIS = 100;
    private static final int BATCH = 500;
    private static final String VALUE = "s".repeat(100);

    private final NodeClient node;
    private final String prefix;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<Void> running;
    private final LongSummaryStatistics entryCounts = new LongSummaryStatistics();
    private final long beganNanos = System.nanoTime();
    private long writtenCount;

    /** Returns when all sessions exist, with deadlines that are spread evenly over one TTL. */
    TrialSessions(NodeClient node, String prefix) {
        this.node = node;
        this.prefix = prefix;
        while (writtenCount < COUNT) {
            writeBatch(COUNT);
        }
        running = CompletableFuture.runAsync(this::replaceExpired, task -> new Thread(task, "trial-sessions").start());
    }

    private void replaceExpired() {
        try {
            while (COUNT > 0 && !ended.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                long dueCount = COUNT + COUNT * passedMillis() / TTL_MILLIS;
                while (writtenCount < dueCount) {
                    writeBatch(dueCount);
                }
                entryCounts.accept(node.entryCount());
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private long passedMillis() {
        return (System.nanoTime() - beganNanos) / 1_000_000;
    }

    /** The deadlines follow a fixed schedule, so that the time of the first load does not lower the count for good. */
    private void writeBatch(long dueCount) {
        long endCount = Math.min(dueCount, writtenCount + BATCH);
        long ttlMillis = Math.max(1, TTL_MILLIS * endCount / COUNT - passedMillis());
        String body = LongStream.range(writtenCount, endCount)
                .mapToObj(number -> "{\"key\":\"" + prefix + number + "\",\"value\":\"" + VALUE + "\"}")
                .collect(Collectors.joining(",", "{\"entries\":[", "]}"));
        NodeClient.Answer answer = node.must("POST", "/v1/batch/put?ttl=" + ttlMillis + "ms", body.getBytes(UTF_8));
        assertThat(answer.statusCode()).isEqualTo(200);
        writtenCount = endCount;
    }

    @Override
    public void close() {
        ended.countDown();
        running.join();
        if (COUNT > 0) {
            System.err.printf(
                    "trial: %d sessions began, and the cache had %.0f entries on average%n",
                    writtenCount, entryCounts.getAverage());
            assertThat(entryCounts.getAverage())
                    .as("entries on average; too few if the writer of the sessions fell behind its schedule")
                    .isGreaterThan(0.9 * COUNT);
        }
    }
}
