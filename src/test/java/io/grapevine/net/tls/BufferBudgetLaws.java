package io.grapevine.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Clients that ask for memory in random steps all finish, and never have much more than the budget together. */
final class BufferBudgetLaws {

    private static final int BUDGET = 32 << 20;
    private static final int LONGEST = 48 << 20;

    private final BufferBudget budget = new BufferBudget(BUDGET);
    private final Queue<Runnable> granted = new ArrayDeque<>();

    /** Holds what it has read so far while it asks for the next part, as a command with many arguments does. */
    private final class Upload {

        final BufferBudget.Lease lease = budget.lease(granted::add, () -> isWaiting = false);
        final long totalBytes;
        long heldBytes;
        boolean isWaiting;

        Upload(long totalBytes) {
            this.totalBytes = totalBytes;
        }

        /** Returns whether it has finished. */
        boolean step(Random random) {
            long next = Math.min(totalBytes, heldBytes + 1 + random.nextLong(totalBytes));
            isWaiting = !(totalBytes % 2 == 0 ? lease.request(heldBytes, next) : lease.requestForUpload(heldBytes, next));
            heldBytes = isWaiting ? heldBytes : next;
            if (heldBytes == totalBytes) {
                lease.release();
            }
            return heldBytes == totalBytes;
        }
    }

    @Test
    void aCrowdOfUploadsLeavesRoomForReads() {
        for (int uploadBytes = 8 << 10; uploadBytes < BUDGET; uploadBytes *= 3) {
            BufferBudget crowded = new BufferBudget(BUDGET);
            for (int i = 0; i < 5_000; i++) {
                crowded.lease(granted::add, () -> {}).requestForUpload(0, uploadBytes);
            }

            assertThat(crowded.waitingCount()).isPositive();
            assertThat(crowded.lease(granted::add, () -> {}).request(0, BUDGET / 16)).as("%d", uploadBytes).isTrue();
            assertThat(crowded.lease(granted::add, () -> {}).request(0, 100_000)).as("%d", uploadBytes).isTrue();
        }
    }

    @Test
    void halfReadRequestsDoNotDeadlock() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            List<Upload> running = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                running.add(new Upload(1 + random.nextInt(LONGEST >> random.nextInt(14))));
            }
            while (!running.isEmpty()) {
                List<Upload> ready = running.stream().filter(upload -> !upload.isWaiting).toList();
                assertThat(ready.size() + granted.size()).as("seed %d: clients that can go on", seed).isPositive();
                if (ready.isEmpty() || !granted.isEmpty() && random.nextBoolean()) {
                    granted.remove().run();
                } else {
                    Upload upload = ready.get(random.nextInt(ready.size()));
                    if (upload.step(random)) {
                        running.remove(upload);
                    }
                }
                assertThat(budget.usedBytes()).as("seed %d", seed).isLessThanOrEqualTo(BUDGET + BUDGET / 4 + LONGEST);
            }
            granted.clear();
            assertThat(budget.usedBytes()).as("seed %d", seed).isZero();
            assertThat(budget.waitingCount()).as("seed %d", seed).isZero();
        }
    }

    @Test
    void aStalledCrowdLeavesRoomForSmallerRequests() {
        for (int crowdBytes = 16 << 10; crowdBytes <= LONGEST; crowdBytes *= 3) {
            BufferBudget own = new BufferBudget(BUDGET);
            while (own.waitingCount() < 3) {
                own.lease(granted::add, () -> {}).request(0, crowdBytes);
            }
            BufferBudget.Lease smaller = own.lease(granted::add, () -> {});
            assertThat(smaller.request(0, Math.min(crowdBytes / 2, BUDGET / 8))).as("beside %d", crowdBytes).isTrue();
            smaller.release();
            // Those that wait have read a little before they knew.
            for (int i = 0; i < 2_000; i++) {
                own.lease(granted::add, () -> {}).request(6_000, crowdBytes);
            }
            assertThat(smaller.request(0, Math.min(crowdBytes / 2, BufferBudget.SHORT_BYTES))).as("beside many of %d", crowdBytes).isTrue();
        }
    }

    @Test
    void shortRequestsGoOnWhileTheBudgetIsExhausted() {
        for (int i = 0; i < 10; i++) {
            budget.lease(granted::add, () -> {}).hold(10 << 20);
        }
        assertThat(budget.isExhausted()).isTrue();
        assertThat(budget.lease(granted::add, () -> {}).request(0, BufferBudget.SHORT_BYTES)).isTrue();
        assertThat(budget.lease(granted::add, () -> {}).request(0, BufferBudget.SHORT_BYTES + 1)).isFalse();
    }
}
