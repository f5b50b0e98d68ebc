package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Bytes;
import io.grapevine.base.IdempotencyKey;
import io.grapevine.base.WriteAttempt;
import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.WriteResult;
import io.grapevine.node.atomic.Condition;
import io.grapevine.node.atomic.Operation;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Operation.Release;
import io.grapevine.node.atomic.Outcome;
import io.grapevine.strong.AtomicService;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Deadlines and idempotency keys at the leader of the strong keys. */
final class RetryScenario {

    private static final byte[] COUNTER = (Workload.STRONG_PREFIX + "counter").getBytes(UTF_8);

    private static void simulate(boolean haveDisks, Consumer<Run> steps) {
        Stories.simulate(3, true, run -> {
            for (Machine machine : run.cluster.machines) {
                machine.hasDisk = haveDisks;
                machine.clock.setWallOffsetMillis(0);
            }
            Stories.start(run);
            steps.accept(run);
        });
    }

    @Test
    void aRetryThatOvertakesTheCommitDoesNotRun() {
        simulate(false, run -> {
            List<CompletableFuture<String>> sums = run.cluster.processes().stream()
                    .flatMap(node -> List.of(add(run, node, keyed("a")), add(run, node, keyed("a"))).stream())
                    .toList();

            assertThat(sums).allSatisfy(sum -> assertThat(await(run, sum)).isEqualTo("1"));
            assertThat(call(run, keyed("b"))).isEqualTo("2");
        });
    }

    @Test
    void aKeyOutlivesEveryNodeThatHasSeenItsWrite() {
        simulate(false, run -> {
            assertThat(call(run, keyed("a"))).isEqualTo("1");
            for (Machine machine : run.cluster.machines) {
                run.faults.wipe(machine);
                machine.start();
                run.await("no voters", run.cluster::hasAllVoters, run.cluster::describe);
                run.awaitReady();
            }

            assertThat(call(run, keyed("a"))).isEqualTo("1");
            assertThat(call(run, keyed("namesake", "a"))).isEqualTo("2");
        });
    }

    @Test
    void aKeyOutlivesACheckpointAndAPowerCut() {
        simulate(true, run -> {
            assertThat(call(run, keyed("a"))).isEqualTo("1");
            Stories.writeCheckpoints(run);
            run.cluster.processes().forEach(run.faults::powerOff);
            Stories.start(run);

            assertThat(call(run, keyed("a"))).isEqualTo("1");
        });
    }

    @Test
    void aKeyOutlivesARestartFromSnapshots() {
        Stories.simulate(1, true, run -> {
            Machine machine = run.cluster.machines.get(0);
            machine.hasDisk = true;
            machine.keepsLog = false;
            Stories.start(run);
            assertThat(call(run, keyed("a"))).isEqualTo("1");
            run.faults.stop(run.leader());
            run.await("no stop", () -> machine.process() == null, run.cluster::describe);
            Stories.start(run);

            assertThat(call(run, keyed("a"))).isEqualTo("1");
            assertThat(call(run, keyed("b"))).isEqualTo("2");
            assertThat(call(run, keyed("namesake", "a"))).isEqualTo("3");
        });
    }

    @Test
    void aFullTableRefusesNewKeysAndForgetsNoneWithinAMinute() {
        simulate(false, run -> {
            long beganNanos = run.simulator.nanos();
            List<String> replies = fill(run, number -> keyed("key-" + number));
            long count = replies.stream().filter(reply -> reply.matches("\\d+")).count();
            assertThat(run.leader().strong().atomic().maxIdempotencyBytes() / count)
                    .as("bytes for each key")
                    .isLessThan(70);
            assertThat(call(run, WriteAttempt.PLAIN)).isEqualTo(Long.toString(count + 1));

            // The clocks of the simulation are up to 3 % fast.
            run.simulator.run(beganNanos + 58 * SECOND - run.simulator.nanos());
            assertThat(call(run, keyed("key-0"))).isEqualTo(replies.get(0));
            assertThat(call(run, keyed("new"))).contains("no room");

            run.simulator.run(12 * SECOND);
            assertThat(call(run, keyed("new"))).isEqualTo(Long.toString(count + 2));
        });
    }

    @Test
    void batchesLeaveRoomForSingleWritesAndAReleaseNeedsNone() {
        simulate(false, run -> {
            AtomicService atomic = run.leader().strong().atomic();
            Bytes lock = Bytes.of("job");
            fill(run, keyed("batch")::ofItem);
            assertThat(atomic.idempotencyBytes()).isGreaterThanOrEqualTo(run.cluster.cacheBytes / 8);
            Outcome grant = submit(run, new Acquire(lock, 60_000, Bytes.EMPTY), keyed("acquire"));
            assertThat(grant.status()).isEqualTo(Outcome.Status.DONE);
            assertThat(fill(run, number -> keyed("key-" + number)).subList(0, 1_000))
                    .allMatch(sum -> sum.matches("\\d+"));
            long fullBytes = atomic.idempotencyBytes();

            Outcome release = submit(
                    run, new Release(lock, Objects.requireNonNull(grant.lock()).token()), keyed("release"));

            assertThat(release.status()).isEqualTo(Outcome.Status.DONE);
            assertThat(atomic.idempotencyBytes())
                    .isEqualTo(fullBytes)
                    .isGreaterThanOrEqualTo(atomic.maxIdempotencyBytes());
        });
    }

    @Test
    void aKeyOutlivesThatOfAnotherCallerWithTheSameName() {
        simulate(false, run -> {
            assertThat(call(run, keyed("first", "a"))).isEqualTo("1");
            run.simulator.run(30 * SECOND);
            assertThat(call(run, keyed("second", "a"))).isEqualTo("2");
            assertThat(call(run, keyed("first", "a"))).isEqualTo("1");
            run.simulator.run(40 * SECOND);

            assertThat(call(run, keyed("second", "a"))).isEqualTo("2");
            assertThat(call(run, keyed("first", "a"))).isEqualTo("3");
        });
    }

    /** The hashes are those that release 36400ec5 sends for the keys "a" and "b" of the caller "shop". */
    @Test
    void aRetryRunsOnceIfOnlyOneAttemptHasAnIdentity() {
        simulate(false, run -> {
            assertThat(call(run, keyed("a"))).isEqualTo("1");
            assertThat(call(run, withoutIdentity(0xc9233924b4c03ea4L, 0xaab31bff14d54e40L)))
                    .isEqualTo("1");
            assertThat(call(run, withoutIdentity(0x46d083adf6ec9d15L, 0x79134bef60848b25L)))
                    .isEqualTo("2");
            assertThat(call(run, keyed("b"))).isEqualTo("2");
        });
    }

    /** The request leaves its node in time. */
    @Test
    void theLeaderRefusesALateWriteAndDoesNotRememberThat() {
        simulate(false, run -> {
            NodeProcess leader = run.leader();
            NodeProcess follower = run.cluster.processes().stream()
                    .filter(node -> node != leader)
                    .findFirst()
                    .orElseThrow();
            long deadlineMillis = follower.driver().now().wallMillis() + 1_500;
            run.faults.partition(List.of(follower.machine()), EnumSet.allOf(Network.Protocol.class), 3 * SECOND);

            CompletableFuture<String> late = add(
                    run, follower, WriteAttempt.of(deadlineMillis, keyed("a").key()));

            assertThat(await(run, late)).contains("when the leader got to the write");
            assertThat(call(run, keyed("a"))).isEqualTo("1");
        });
    }

    /** Both attempts pass the first check, and then wait for the turn of a client with a condition. */
    @Test
    void attemptsThatWaitForATurnRunOnce() {
        simulate(false, run -> {
            Bytes key = Bytes.of("n");
            NodeProcess leader = run.leader();
            List<NodeProcess> followers = run.cluster.processes().stream()
                    .filter(node -> node != leader)
                    .toList();
            run.atomicClients.call(leader, new Add(key, 0));
            Condition slow = Condition.test(entry -> {
                run.faults.partition(
                        List.of(followers.get(0).machine()), EnumSet.of(Network.Protocol.TCP), 200 * MILLI);
                run.simulator.after(
                        50 * MILLI,
                        () -> List.of(leader, followers.get(1))
                                .forEach(node -> new SimulatedThread(run.simulator, node)
                                        .execute(() -> node.strong()
                                                .atomic()
                                                .submit(
                                                        new Add(key, 1),
                                                        keyed("a"),
                                                        SECOND,
                                                        10 * SECOND,
                                                        outcome -> {}))));
                return true;
            });
            run.atomicClients.call(followers.get(0), new Add(key, 0, slow));
            run.simulator.run(2 * SECOND);

            assertThat(run.atomicClients.call(leader, new Add(key, 0)).entry())
                    .isNotNull()
                    .extracting(entry -> entry.number())
                    .isEqualTo(1L);
        });
    }

    private static WriteAttempt keyed(String key) {
        return keyed("token shop", key);
    }

    private static WriteAttempt keyed(String identity, String key) {
        return WriteAttempt.of(WriteAttempt.NO_DEADLINE, IdempotencyKey.of("shop", identity, key, 0));
    }

    private static WriteAttempt withoutIdentity(long high, long low) {
        return WriteAttempt.of(
                WriteAttempt.NO_DEADLINE, new IdempotencyKey(high, low, 0, IdempotencyKey.UNKNOWN_IDENTITY, false));
    }

    /** Makes additions until the table has no room, and returns all replies. */
    private static List<String> fill(Run run, IntFunction<WriteAttempt> attempts) {
        List<String> replies = new ArrayList<>();
        while (replies.isEmpty() || !replies.get(replies.size() - 1).contains("no room")) {
            assertThat(replies).hasSizeLessThan(25_000);
            IntStream.range(replies.size(), replies.size() + 1_000)
                    .mapToObj(number -> add(run, run.leader(), attempts.apply(number)))
                    .toList()
                    .forEach(sum -> replies.add(await(run, sum)));
        }
        return replies;
    }

    private static Outcome submit(Run run, Operation operation, WriteAttempt attempt) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        NodeProcess node = run.leader();
        new SimulatedThread(run.simulator, node)
                .execute(() ->
                        node.strong().atomic().submit(operation, attempt, SECOND, 10 * SECOND, outcome::complete));
        return await(run, outcome);
    }

    private static String call(Run run, WriteAttempt attempt) {
        return await(run, add(run, run.leader(), attempt));
    }

    /** Completes with the sum, or with the reason for a refusal. */
    private static CompletableFuture<String> add(Run run, NodeProcess node, WriteAttempt attempt) {
        SimulatedThread thread = new SimulatedThread(run.simulator, node);
        EntryWrite write =
                EntryWrite.increment(COUNTER, 1, WriteOptions.FOREVER).as(attempt);
        return CompletableFuture.supplyAsync(() -> node.cache().router().submit(write, thread), thread)
                .thenCompose(result -> result)
                .thenApply(WriteResult::written)
                .handle((entry, failure) -> failure == null ? entry.text() : failure.toString());
    }

    private static <T> T await(Run run, CompletableFuture<T> reply) {
        run.await("no reply", reply::isDone, run.cluster::describe);
        return reply.join();
    }
}
