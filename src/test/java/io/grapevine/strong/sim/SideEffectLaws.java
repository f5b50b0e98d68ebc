package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static io.grapevine.strong.sim.SideEffectJudge.Faults.LEADERS_CRASH;
import static io.grapevine.strong.sim.SideEffectJudge.Faults.MAY_LOSE_MERGED_WRITES;
import static io.grapevine.strong.sim.SideEffectJudge.Faults.NO_CRASH;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.sim.Network.Protocol;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Messages and merged writes of commands on strong keys happen at their commit, and once. {@code -Dgrapevine.strong.seeds} sets the number of seeds. */
@Slow
final class SideEffectLaws {

    private static final int SEED_COUNT = Integer.getInteger("grapevine.strong.seeds", TestSize.of(2, 300));

    private static void forSeeds(SideEffectJudge.Faults worst, Consumer<Run> faults) {
        for (long seed : TestSize.seeds(1, SEED_COUNT)) {
            Stories.simulate(seed, 4, true, run -> {
                Workload workload = new Workload(run.simulator, Workload.STRONG_PREFIX, List.of(Workload.Kind.SIDE_EFFECTS));
                Stories.start(run);
                SideEffectJudge judge = new SideEffectJudge(run);
                run.clients.start(workload);
                faults.accept(run);
                run.settle(workload);
                judge.check(worst);
            });
        }
    }

    @Test
    void theyHappenOnceWhileLeadersAreCutOff() {
        forSeeds(NO_CRASH, run -> {
            for (int i = 0; i < 4; i++) {
                Machine leader = run.leader().machine();
                run.burst();
                if (run.simulator.chance(0.5)) {
                    run.faults.partition(List.of(leader), Network.anyProtocols(run.simulator), 2 * SECOND);
                } else {
                    run.faults.blockInbound(leader, EnumSet.of(Protocol.TCP), 2 * SECOND);
                }
                run.simulator.run(3 * SECOND);
            }
        });
    }

    @Test
    void theyHappenOnceWhileLeadersPause() {
        forSeeds(NO_CRASH, run -> {
            for (int i = 0; i < 3; i++) {
                NodeProcess leader = run.leader();
                run.burst();
                run.faults.pause(leader, 3 * SECOND);
                run.simulator.run(5 * SECOND);
            }
        });
    }

    /** A reply waits until the peers have them. */
    @Test
    void theyHappenOnceWhileLeadersCrash() {
        forSeeds(LEADERS_CRASH, run -> {
            for (int i = 0; i < 2; i++) {
                NodeProcess leader = run.leader();
                run.burst();
                run.faults.kill(leader);
                run.faults.restartAfter(leader, SECOND);
                run.awaitReady();
            }
        });
    }

    @Test
    void aLeaderThatHandsOverAnswersAllOfThem() {
        forSeeds(NO_CRASH, run -> {
            NodeProcess leader = run.leader();
            run.burst();
            run.faults.stop(leader);
            run.faults.restartAfter(leader, SECOND);
            run.simulator.run(5 * SECOND);
            assertThat(run.clients.history()).noneMatch(Operation::hasErrorReply);
        });
    }

    @Test
    void aLeaderRepeatsAReplyThatWasLost() {
        forSeeds(NO_CRASH, run -> {
            for (int i = 0; i < 5; i++) {
                run.burst();
                run.faults.resetConnections(run.leader(), 10 * MILLI);
                run.simulator.run(SECOND / 2);
            }
            assertThat(run.clients.history()).noneMatch(Operation::hasErrorReply);
        });
    }

    @Test
    void noFaultRepeatsThem() {
        forSeeds(MAY_LOSE_MERGED_WRITES, run -> new Nemesis(run, true).causeFaults(6));
    }

    @Test
    void theLeaderShowsNoneBeforeTheCommit() {
        Stories.simulate(3, true, run -> {
            Stories.start(run);
            int leader = run.cluster.machines.indexOf(run.leader().machine()) + 1;
            Stories.call(run, leader, "RPUSH inbox job1 job2 job3");
            run.faults.partition(Stories.machines(run, leader), EnumSet.of(Protocol.TCP), 2 * SECOND);
            List<Operation> moves = List.of(move("LMOVE inbox s:work LEFT RIGHT"), move("BLMOVE inbox s:work LEFT RIGHT 0"));
            moves.forEach(move -> run.clients.send(run.leader(), List.of(move)));
            run.simulator.run(50 * MILLI);
            assertThat(Stories.call(run, leader, "LLEN inbox")).isEqualTo(":3");

            run.await("no reply", () -> moves.stream().allMatch(move -> move.reply != null), moves::toString);
            assertThat(moves).extracting(move -> move.reply).containsExactlyInAnyOrder("job1", "job2");
            assertThat(Stories.call(run, leader, "LRANGE inbox 0 -1")).isEqualTo("[job3]");
        });
    }

    /** The link is slow, so that the second command of each pair runs before the first one is released. */
    @Test
    void theyMergeWithWritesThatReachTheLeaderBeforeTheCommit() {
        Stories.simulate(3, true, run -> {
            Stories.start(run);
            run.cluster.network.setStreamDelay(50 * MILLI);
            assertThat(afterRace(run, "RPUSH k a b", "LMOVE k s:l LEFT RIGHT", "RPUSH k c", "LRANGE k 0 -1")).isEqualTo("[b, c]");
            assertThat(afterRace(run, "RPUSH k a", "LMOVE k s:l LEFT RIGHT", "RPUSH k c", "TTL k")).isEqualTo(":-1");
            assertThat(afterRace(run, "RPUSH k old", "LMOVE s:l k LEFT RIGHT", "DEL k", "LRANGE k 0 -1")).isEqualTo("[a]");
            assertThat(afterRace(run, "RPUSH k old", "LMOVE s:l k LEFT RIGHT", "SET k later", "GET k")).isEqualTo("later");
            assertThat(afterRace(run, "RPUSH k a b", "LMOVE k s:l LEFT RIGHT", "EXPIRE k 1000", "PERSIST k")).isEqualTo(":1");
            assertThat(afterRace(run, "SET k old", "RENAME k s:t", "SET k later", "GET k")).isEqualTo("later");
        });
    }

    private static String afterRace(Run run, String first, String staged, String concurrent, String read) {
        int leader = run.cluster.machines.indexOf(run.leader().machine()) + 1;
        Stories.call(run, leader, "DEL k");
        Stories.call(run, leader, first);
        Operation slow = move(staged);
        run.clients.send(run.leader(), List.of(slow));
        run.simulator.run(5 * MILLI);
        Stories.call(run, leader, concurrent);
        assertThat(slow.reply).isNull();
        run.await("no reply", () -> slow.reply != null, slow::toString);
        assertThat(slow.hasErrorReply()).as(slow.toString()).isFalse();
        return Stories.call(run, leader % 3 + 1, read);
    }

    private static Operation move(String words) {
        return new Operation(Workload.UNCHECKED, (Object[]) words.split(" ", -1));
    }
}
