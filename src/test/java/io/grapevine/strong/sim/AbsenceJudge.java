package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.NodeClient.at;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.cache.Acks;
import io.grapevine.cache.WriteOptions;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Checks that the nodes keep what an absent member may have renewed, and free what it cannot have. */
final class AbsenceJudge {

    private static final int KEY_COUNT = 20;
    private static final Duration TTL = Duration.ofMinutes(30);

    /** Longer than it takes to free an expired entry. */
    private static final long FREE_NANOS = 30 * SECOND;

    private final MembershipRun run;
    private final Deployment deployment;

    AbsenceJudge(MembershipRun run) {
        this.run = run;
        this.deployment = run.deployment;
    }

    /** Cuts off a node, which renews sessions. They expire elsewhere after the given steps, and have to come back. */
    void checkRenewalsSurvive(Machine away, Runnable meanwhile) {
        Machine writer = run.simulator.pick(deployment.running());
        List<String> sessions = newKeys("session");
        deployment.note("creates sessions on " + writer);
        sessions.forEach(key -> at(writer).put(key, WriteOptions.ttl(TTL)));
        run.demand("not replicated", 10 * SECOND, () -> areEverywhere(sessions));
        deployment.cutOff(List.of(away));
        deployment.note("renews the sessions on " + away);
        if (!sessions.stream().allMatch(key -> at(away).renew(key, Duration.ofDays(1)))) {
            throw new Violation("no renewal", away + " has lost a session");
        }
        meanwhile.run();
        run.skip(TTL.multipliedBy(4));
        run.pass(FREE_NANOS);
        deployment.heal();
        run.demandRecovery(Acks.MAJORITY);
        run.demand("lost renewal", FREE_NANOS, () -> areEverywhere(sessions));
        run.pass(3 * SECOND);
        run.demand("lost renewal", 0, () -> areEverywhere(sessions));
        sessions.forEach(at(away)::remove);
        run.pass(SECOND);
    }

    /**
     * Creates counters that expire after the given steps, and must then take no memory. All absent members were lost
     * some time ago, and the steps leave no further one.
     */
    void checkExpiredValuesAreFreed(Runnable meanwhile) {
        long bytesBefore = expiredBytes();
        Machine writer = run.simulator.pick(deployment.running());
        deployment.note("creates counters with a TTL on " + writer);
        for (String key : newKeys("counter")) {
            // Only a version that has inherited its TTL is kept for absent members.
            at(writer).increment(key, TTL);
            at(writer).increment(key, TTL);
        }
        run.pass(SECOND);
        meanwhile.run();
        run.skip(TTL.multipliedBy(4));
        run.pass(3 * SECOND);
        if (!run.await(MembershipRun.RECOVERY_NANOS, () -> expiredBytes() <= bytesBefore)) {
            throw new Violation(
                    "expired values stay",
                    "they take " + expiredBytes() + " bytes after two minutes, and " + bytesBefore
                            + " before the counters were created");
        }
    }

    private long expiredBytes() {
        return deployment.running().stream()
                .mapToLong(machine -> at(machine).expiredBytes())
                .max()
                .orElseThrow();
    }

    private boolean areEverywhere(List<String> keys) {
        return deployment.running().stream().allMatch(machine -> keys.stream().allMatch(at(machine)::shows));
    }

    private List<String> newKeys(String kind) {
        return IntStream.range(0, KEY_COUNT)
                .mapToObj(n -> kind + "-" + run.simulator.nanos() + "-" + n)
                .toList();
    }
}
