package io.grapevine.app;

import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.Call;
import io.grapevine.atomic.Condition;
import io.grapevine.atomic.Operation;
import io.grapevine.atomic.Outcome;
import io.grapevine.atomic.Register;
import io.grapevine.base.Deadlines;
import io.grapevine.cache.Completer;
import io.grapevine.crdt.EscapedKey;
import io.grapevine.crdt.KeyPrefixes;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import io.grapevine.strong.KeyImport;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Hands the keys of {@code redis.atomic} over from the CASPaxos registers, where the previous release has kept them, to the strong keys. The leader does
 * this once, when all members run this release and the prefix begins. It reads each register from a majority of the voters. Thread-safe.
 *
 * <p>If the voters do not answer, the prefix does not begin: a lock in a register may still be held.
 */
final class RegisterImport implements KeyImport {

    private static final int CALLS_AT_ONCE = 64;
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int REMOVAL_ATTEMPTS = 6;
    /** The longest that a prefix waits for locks to expire that cannot be handed over. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final NodeDriver driver;
    private final List<Bytes> atomicPrefixes;
    /** The keys of the last complete read, for their removal. */
    private volatile List<RegisterKey> originals = List.of();
    private volatile boolean hasWarned;

    /** @param atomicPrefixes {@code redis.atomic} */
    RegisterImport(NodeDriver driver, List<String> atomicPrefixes) {
        this.driver = driver;
        this.atomicPrefixes = atomicPrefixes.stream().map(Bytes::of).toList();
    }

    @Override
    public CompletionStage<List<ImportedKey>> read(List<String> prefixes) {
        KeyPrefixes beginning = new KeyPrefixes(prefixes);
        KeyPrefixes active = driver.map().strong().active();
        originals = List.of();
        if (!hasAtomicKeysLeft(active)) {
            return CompletableFuture.completedFuture(List.of());
        }
        return runAll(IntStream.range(0, Register.COUNT).<Operation>mapToObj(Operation.GetAll::new).toList()).whenComplete((calls, failure) -> {
            if (failure != null) {
                warnOfWaiting();
            }
        }).thenCompose(calls -> {
            List<RegisterKey> all = new ArrayList<>();
            calls.forEach(call -> call.entries().forEach((name, entry) -> all.add(new RegisterKey(name, entry))));
            List<RegisterKey> found = all.stream().filter(key -> isWanted(key.address(), beginning, active)).toList();
            originals = found;
            return new CompletableFuture<List<ImportedKey>>().completeOnTimeout(found.stream().map(RegisterKey::toImported).toList(),
                    waitForUnnamed(all), TimeUnit.NANOSECONDS);
        });
    }

    /** Whether an atomic prefix is not in force yet. Otherwise other prefixes need not wait for the registers. */
    private boolean hasAtomicKeysLeft(KeyPrefixes active) {
        return atomicPrefixes.stream().anyMatch(prefix -> active.number(prefix.toString()) == KeyPrefixes.NONE);
    }

    /** A key that is strong already has been written since, so a register must not replace it. */
    private boolean isWanted(byte[] address, KeyPrefixes beginning, KeyPrefixes active) {
        Bytes key = Bytes.wrap(EscapedKey.key(address));
        return !EscapedKey.isShortened(address) && atomicPrefixes.stream().anyMatch(key::startsWith)
                && beginning.find(address) != KeyPrefixes.NONE && active.find(address) == KeyPrefixes.NONE;
    }

    /** A register has only the hash of a key whose address is too long for it. Returns the nanoseconds to wait, so that such a lock ends by its ttl. */
    private long waitForUnnamed(List<RegisterKey> all) {
        List<RegisterKey> unnamed = all.stream().filter(key -> EscapedKey.isShortened(key.address())).toList();
        long waitNanos = Math.min(MAX_WAIT_NANOS, unnamed.stream().filter(RegisterKey::expires).mapToLong(RegisterKey::ttlNanos).max().orElse(0));
        if (!unnamed.isEmpty()) {
            report(NodeEvent.Level.WARN, unnamed.size() + " keys of redis.atomic cannot become strong keys, because the voters know only a hash of their names"
                    + " (1,018 bytes or more, and binary or outside of database 0); new prefixes wait " + TimeUnit.NANOSECONDS.toSeconds(waitNanos)
                    + " s for their ttls");
        }
        return waitNanos;
    }

    private void warnOfWaiting() {
        if (!hasWarned) {
            hasWarned = true;
            report(NodeEvent.Level.WARN, "new strong prefixes wait until the keys of redis.atomic can be read: "
                    + driver.call((node, now) -> Objects.requireNonNullElse(node.atomicProblem(), "the voters do not answer in time")));
        }
    }

    @Override
    public void onImported(List<String> prefixes) {
        List<RegisterKey> imported = originals;
        originals = List.of();
        if (!imported.isEmpty()) {
            report(NodeEvent.Level.INFO, imported.size() + " keys of redis.atomic have become strong keys");
            // A key that was written since, through /v1/atomic, stays.
            remove(imported.stream().<Operation>map(key -> new Operation.Remove(key.name(), Condition.version(key.entry().version()))).toList(),
                    REMOVAL_ATTEMPTS);
        }
    }

    private void remove(List<Operation> removals, int attemptsLeft) {
        runAll(removals).whenComplete((calls, failure) -> {
            if (failure != null && attemptsLeft > 1) {
                remove(removals, attemptsLeft - 1);
            } else if (failure != null) {
                report(NodeEvent.Level.WARN, "the voters did not answer, so old copies of the keys of redis.atomic are left in /v1/atomic; remove them there");
            }
        });
    }

    /** Runs operations, some at a time. Fails as soon as the voters have not decided on one. */
    private CompletionStage<List<Call>> runAll(List<Operation> operations) {
        List<Call> calls = new ArrayList<>();
        CompletionStage<Void> done = CompletableFuture.completedFuture(null);
        for (int from = 0; from < operations.size(); from += CALLS_AT_ONCE) {
            List<Operation> some = operations.subList(from, Math.min(operations.size(), from + CALLS_AT_ONCE));
            done = done.thenComposeAsync(before -> runTogether(some), Completer.EXECUTOR).thenAcceptAsync(ended -> {
                if (!ended.stream().allMatch(RegisterImport::isDecided)) {
                    throw new IllegalStateException("no majority of the voters has answered");
                }
                calls.addAll(ended);
            }, Completer.EXECUTOR);
        }
        return done.thenApply(all -> calls);
    }

    /** The result may complete under the node's lock. */
    private CompletionStage<List<Call>> runTogether(List<Operation> operations) {
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        List<Call> calls = driver.call((node, now) -> operations.stream().map(operation -> {
            CompletableFuture<Void> end = new CompletableFuture<>();
            ends.add(end);
            return node.submit(now, operation, Deadlines.after(now.nanos(), ANSWER_NANOS), () -> end.complete(null));
        }).toList());
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new)).thenApply(all -> calls);
    }

    private static boolean isDecided(Call call) {
        Outcome outcome = call.outcome();
        return outcome != null && outcome.status() != Outcome.Status.UNAVAILABLE && outcome.status() != Outcome.Status.UNKNOWN;
    }

    private void report(NodeEvent.Level level, String text) {
        driver.report(new NodeEvent(level, "strong-import", text));
    }
}
