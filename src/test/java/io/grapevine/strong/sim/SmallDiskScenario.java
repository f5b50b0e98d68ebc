package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static io.grapevine.strong.sim.Stories.call;
import static io.grapevine.strong.sim.Stories.simulate;
import static io.grapevine.strong.sim.Stories.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Voters whose disks have less room for strong keys than their memory. */
@Slow
final class SmallDiskScenario {

    private static final long CAPACITY_BYTES = 4 << 20;

    @Test
    void theSmallestDiskLimitsGrowthAndRemovalsGoOn() {
        withDisks(run -> {
            Machine small = run.cluster.machines.stream().filter(machine -> machine != run.leader().machine()).findFirst().orElseThrow();
            small.disk.capacityBytes = CAPACITY_BYTES;
            run.simulator.run(3 * SECOND);
            int count = fill(run);
            assertThat(count).isBetween(47, 53);
            assertThat(add(run, count)).startsWith("-OOM").contains("the disk of " + small.name, "disk.directory");
            assertThat(call(run, 2, "STRLEN " + BulkWriter.key(0))).endsWith(Integer.toString(BulkWriter.VALUE_BYTES));
            IntStream.range(0, 2).forEach(i -> assertThat(call(run, 3, "DEL " + BulkWriter.key(i))).isEqualTo(":1"));
            assertThat(add(run, 0)).doesNotContain("OOM");

            small.disk.capacityBytes = 2 * CAPACITY_BYTES;
            run.simulator.run(2 * SECOND);
            IntStream.range(count, count + 20).forEach(i -> assertThat(add(run, i)).doesNotContain("OOM"));
        });
    }

    /** The clients write four times the size of a disk, as fast as they can. */
    @Test
    void checkpointsKeepUpWithWritersOnFullDisks() {
        withDisks(run -> {
            for (Machine machine : run.cluster.machines) {
                machine.disk.capacityBytes = CAPACITY_BYTES;
                machine.disk.bytesPerSecond = 20_000_000;
                machine.disk.checkpointDelayNanos = 100 * MILLI;
            }
            run.simulator.run(3 * SECOND);
            int count = fill(run) - 2;
            call(run, 1, "DEL " + BulkWriter.key(count) + " " + BulkWriter.key(count + 1));
            BulkWriter writer = new BulkWriter(run, count);
            IntStream.range(0, 4).forEach(i -> writer.start(1, 0));
            run.await("too few writes", () -> writer.writtenBytes() > 4 * CAPACITY_BYTES, run.cluster::describe);
            assertThat(writer.stop()).allMatch(write -> "+OK".equals(write.reply) && write.endNanos - write.startNanos < SECOND);
        });
    }

    /** Adds keys until one is refused, and returns how many there are. */
    private static int fill(Run run) {
        return IntStream.range(0, 200).filter(i -> add(run, i).contains("OOM")).findFirst().orElseThrow();
    }

    private static String add(Run run, int number) {
        return call(run, 1, "SETRANGE " + BulkWriter.key(number) + " " + (BulkWriter.VALUE_BYTES - 1) + " x");
    }

    private static void withDisks(Consumer<Run> steps) {
        simulate(3, false, run -> {
            for (Machine machine : run.cluster.machines) {
                machine.hasDisk = true;
                machine.disk.capacityBytes = 100 * CAPACITY_BYTES;
            }
            start(run);
            run.await("too few voters", run.cluster::hasAllVoters, run.cluster::describe);
            steps.accept(run);
            assertThat(run.cluster.machines).noneMatch(machine -> machine.disk.hasOverflowed);
        });
    }
}
