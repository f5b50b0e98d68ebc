package io.grapevine.tools.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.NodeClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Keeps {@code -Dgrapevine.trial.sessions} entries beside the keys of a trial. As many begin as expire. */
final class TrialSessions implements AutoCloseable {

    static final int COUNT = Integer.getInteger("grapevine.trial.sessions", 0);
    /** More than they take of {@code cache.maxBytes}. */
    static final long BYTES = COUNT * 256L;

    private static final long TTL_MILLIS = Duration.ofMinutes(Long.getLong("grapevine.trial.sessionMinutes", 10))
            .toMillis();
    private static final long SAMPLE_MILLIS = 5_000;
    private static final int SAMPLES_PER_REPORT = 12;
    /** A batch waits for the peers, which can take a second during a fault. One writer would fall behind. */
    private static final int WRITERS = 8;

    private static final int BATCH = 500;
    private static final String VALUE = "s".repeat(100);

    private final NodeClient node;
    private final String prefix;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private final LongSummaryStatistics entryCounts = new LongSummaryStatistics();
    private final long beganNanos = System.nanoTime();
    /** The number of the first session that no writer has taken. */
    private final AtomicLong next = new AtomicLong();

    private final AtomicLong writtenCount = new AtomicLong();
    private volatile boolean isSampling = true;

    /** Returns when all sessions exist, with deadlines that are spread evenly over one TTL. */
    TrialSessions(NodeClient node, String prefix) {
        this.node = node;
        this.prefix = prefix;
        if (COUNT == 0) {
            return;
        }
        while (next.get() < COUNT) {
            writeBatch(next.getAndAdd(BATCH));
        }
        for (int i = 0; i < WRITERS; i++) {
            start("trial-sessions-" + i, this::replaceExpired);
        }
        start("trial-sessions-sampler", this::sample);
    }

    /** Call this before a flood evicts the sessions. New sessions are still written. */
    void stopSampling() {
        isSampling = false;
    }

    private void start(String name, Runnable work) {
        threads.add(CompletableFuture.runAsync(work, task -> new Thread(task, name).start()));
    }

    /** Writes each batch one TTL before its deadline, or as soon after that as it can. */
    private void replaceExpired() {
        long first = next.getAndAdd(BATCH);
        while (!endsWithin(deadlineMillis(first) - TTL_MILLIS - passedMillis())) {
            writeBatch(first);
            first = next.getAndAdd(BATCH);
        }
    }

    private void sample() {
        while (!endsWithin(SAMPLE_MILLIS) && isSampling) {
            long entryCount = node.entryCount();
            entryCounts.accept(entryCount);
            if (entryCounts.getCount() % SAMPLES_PER_REPORT == 0) {
                long lagMillis = Math.max(0, passedMillis() + TTL_MILLIS - deadlineMillis(writtenCount.get()));
                System.err.printf("trial: %d entries; new sessions are %d s behind%n", entryCount, lagMillis / 1000);
            }
        }
    }

    private boolean endsWithin(long millis) {
        try {
            return ended.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private long passedMillis() {
        return (System.nanoTime() - beganNanos) / 1_000_000;
    }

    /** The deadlines follow a fixed schedule, so that the time of the first load does not lower the count for good. */
    private static long deadlineMillis(long first) {
        return TTL_MILLIS * (first + BATCH) / COUNT;
    }

    private void writeBatch(long first) {
        long ttlMillis = Math.max(1, deadlineMillis(first) - passedMillis());
        String body = LongStream.range(first, first + BATCH)
                .mapToObj(number -> "{\"key\":\"" + prefix + number + "\",\"value\":\"" + VALUE + "\"}")
                .collect(Collectors.joining(",", "{\"entries\":[", "]}"));
        NodeClient.Answer answer = node.must("POST", "/v1/batch/put?ttl=" + ttlMillis + "ms", body.getBytes(UTF_8));
        assertThat(answer.statusCode()).isEqualTo(200);
        writtenCount.addAndGet(BATCH);
    }

    @Override
    public void close() {
        ended.countDown();
        threads.forEach(CompletableFuture::join);
    }

    /** Fails if the cache had too few sessions for the run to count. Call this after {@link #close}. */
    void assertEnough() {
        if (entryCounts.getCount() > 0) {
            System.err.printf(
                    "trial: %d sessions began, and the cache had %.0f entries on average before the flood%n",
                    writtenCount.get(), entryCounts.getAverage());
            assertThat(entryCounts.getAverage())
                    .as("entries on average; too few if the writers of the sessions fell behind their schedule")
                    .isGreaterThan(0.9 * COUNT);
        }
    }
}
