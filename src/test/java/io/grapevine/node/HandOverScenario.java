package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.roster.Row;
import io.grapevine.testkit.Slow;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node that stops does with writes that no other member has. */
final class HandOverScenario {

    private static final int WRITES = 500;
    /** As long as a process waits for {@link Node#isDrained}. */
    private static final long DRAIN = 10 * SECOND;

    private final SimulatedCluster cluster = new SimulatedCluster(61);

    private List<Member> ready(int count) {
        cluster.start(count);
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
        for (int i = 0; i < 100; i++) {
            cluster.members.get(i % count).put("shared-" + i, "by all");
        }
        cluster.await("equal", 5 * SECOND, cluster::equal);
        cluster.run(SECOND);
        return List.copyOf(cluster.members);
    }

    private void cutOff(Member member) {
        cluster.open = (from, to) -> from == to || from != member && to != member;
    }

    private void heal() {
        cluster.open = (from, to) -> true;
    }

    private boolean isAlone(Member member) {
        return states(member).stream().filter(record -> record.state() == MemberState.ALIVE || record.state() == MemberState.SUSPECT).count() == 1;
    }

    private List<MemberRecord> states(Member member) {
        return member.node().view(cluster.now()).members();
    }

    private static void write(Member member) {
        for (int i = 0; i < WRITES; i++) {
            member.put("mine-" + i, "v");
        }
    }

    private static long held(Member member) {
        return member.shown().keySet().stream().filter(key -> key.startsWith("mine-")).count();
    }

    private boolean isDrained(Member member) {
        return member.node().isDrained(cluster.now());
    }

    /** Polls as the process does. */
    private void handOver(Member member, long limitNanos) {
        assertThat(handOverTogether(List.of(member), limitNanos)).as("handed over in time").isTrue();
    }

    private static List<String> lost(Member member) {
        return member.events.stream().filter(event -> event.kind().equals("not-handed-over")).map(NodeEvent::text).toList();
    }

    /** Whether the others count as dead already when it writes, or not yet. */
    @ParameterizedTest
    @ValueSource(longs = {0, 60})
    void waitsForDeadMembersAndThenSaysHowManyWritesGoWithIt(long cutSeconds) {
        List<Member> nodes = ready(3);
        Member cut = nodes.get(2);
        cutOff(cut);
        cluster.run(cutSeconds * SECOND);
        write(cut);
        cluster.run(20 * SECOND);
        assertThat(isAlone(cut)).isTrue();
        cut.input((node, now) -> node.drain(now));
        cluster.afterEvent = () -> assertThat(isDrained(cut)).isFalse();
        cluster.run(DRAIN);
        cut.leave();
        cluster.afterEvent = () -> {};
        cluster.run(SECOND);
        assertThat(lost(cut)).satisfiesExactly(
                first -> assertThat(first).contains(" " + WRITES + " writes"),
                second -> assertThat(second).contains("(n0, n1)", "600 entries"));
        assertThat(cut.events).extracting(NodeEvent::kind).containsSubsequence("awaits-members", "not-handed-over");
    }

    /** However long the others have been away. */
    @ParameterizedTest
    @ValueSource(longs = {10, 600})
    void handsOverWhenTheNetworkIsBackInTime(long cutSeconds) {
        List<Member> nodes = ready(3);
        Member cut = nodes.get(2);
        cutOff(cut);
        cluster.run(cutSeconds * SECOND);
        write(cut);
        cut.input((node, now) -> node.drain(now));
        cluster.run(SECOND);
        heal();
        handOver(cut, DRAIN - 2 * SECOND);
        cut.leave();
        cluster.run(250 * MILLI);
        cut.crash();
        cluster.await("everything", SECOND, () -> held(nodes.get(0)) == WRITES && held(nodes.get(1)) == WRITES);
        assertThat(lost(cut)).isEmpty();
    }

    @Test
    void doesNotWaitForMembersThatHaveLeft() {
        List<Member> nodes = ready(3);
        for (Member leaving : nodes.subList(0, 2)) {
            leaving.leave();
            cluster.run(250 * MILLI);
            leaving.crash();
        }
        Member last = nodes.get(2);
        write(last);
        last.input((node, now) -> node.drain(now));
        assertThat(isDrained(last)).isTrue();
        last.leave();
        cluster.run(SECOND);
        assertThat(lost(last)).isEmpty();
    }

    @Test
    void saysThatNoMemberThatStaysHasItsEntries() {
        List<Member> nodes = ready(3);
        cutOff(nodes.get(0));
        write(nodes.get(1));
        cluster.run(20 * SECOND);
        List<Member> stopping = nodes.subList(1, 3);
        stopping.forEach(member -> member.input(Node::drain));
        assertThat(handOverTogether(stopping, DRAIN)).isFalse();
        stopping.forEach(Member::leave);
        cluster.run(SECOND);
        for (Member member : stopping) {
            assertThat(lost(member)).singleElement().asString().contains("(n0)", "600 entries", "keeps its vote");
        }
    }

    @Test
    void aFewUnsharedWritesDoNotHideThatOtherEntriesAreLostToo() {
        List<Member> nodes = ready(3);
        cutOff(nodes.get(0));
        write(nodes.get(1));
        cluster.run(20 * SECOND);
        nodes.get(1).crash();
        Member last = nodes.get(2);
        last.put("late", "v");
        last.input(Node::drain);
        assertThat(handOverTogether(List.of(last), DRAIN)).isFalse();
        last.leave();
        cluster.run(SECOND);
        assertThat(String.join("\n", lost(last))).contains("1 write has", "601 entries");
    }

    @Test
    void nodesThatStopTogetherWaitForTheRestartOfTheOneThatStays() {
        List<Member> nodes = ready(3);
        write(nodes.get(1));
        nodes.get(0).crash();
        cluster.run(10 * SECOND);
        List<Member> stopping = nodes.subList(1, 3);
        stopping.forEach(member -> member.input(Node::drain));
        assertThat(handOverTogether(stopping, 2 * SECOND)).isFalse();
        Member restarted = cluster.restart(nodes.get(0));
        assertThat(handOverTogether(stopping, DRAIN - 2 * SECOND)).isTrue();
        stopping.forEach(Member::leave);
        assertThat(held(restarted)).isEqualTo(WRITES);
        stopping.forEach(member -> assertThat(lost(member)).isEmpty());
    }

    /** Returns whether all were done within the limit. */
    private boolean handOverTogether(List<Member> members, long limitNanos) {
        Set<Member> waiting = new LinkedHashSet<>(members);
        for (long passed = 0; passed < limitNanos && !waiting.isEmpty(); passed += 10 * MILLI) {
            for (Member member : List.copyOf(waiting)) {
                member.input((node, now) -> {
                    if (node.tryHandOver(now)) {
                        waiting.remove(member);
                    }
                });
            }
            cluster.run(10 * MILLI);
        }
        return waiting.isEmpty();
    }

    /** The writer's digest then never equals that of the stopping node. */
    @Test
    void abstainsWhileAnotherNodeWrites() {
        List<Member> nodes = ready(3);
        Member stopping = nodes.get(2);
        stopping.input(Node::drain);
        for (int i = 0; i < 50; i++) {
            nodes.get(0).put("new-" + i, "v");
            stopping.input(Node::tryHandOver);
            cluster.run(10 * MILLI);
        }
        assertThat(nodes.get(0).node().roster().rows()).filteredOn(Row::counts).hasSize(2);
    }

    @Test
    void aDrainingNodeTakesOverNoVote() {
        List<Member> nodes = ready(2);
        nodes.get(0).input(Node::announceStop);
        nodes.get(1).input(Node::drain);
        handOver(nodes.get(1), SECOND);
        assertThat(nodes.get(1).node().roster().rows()).hasSize(2).allMatch(Row::votes);
    }

    @Test
    void aKilledMemberDelaysNobodyWhileAnotherIsThere() {
        List<Member> nodes = ready(3);
        nodes.get(0).crash();
        cluster.run(20 * SECOND);
        write(nodes.get(2));
        nodes.get(2).input((node, now) -> node.drain(now));
        cluster.await("handed over", 200 * MILLI, () -> isDrained(nodes.get(2)));
    }

    /** A machine is cut off, its pod is replaced, and the machine comes back: one of the two pods ends, but not with what only it has. */
    @Slow
    @ParameterizedTest
    @CsvSource({"3, 0", "3, 60", "20, 60"})
    void aReplacedNodeHandsOverBeforeItEnds(int count, long moreSeconds) {
        List<Member> nodes = ready(count);
        Member old = nodes.get(2);
        Member replacement = replace(old);
        write(old);
        old.put("large", new byte[300_000], VersionedEntry.FOREVER);
        nodes.get(0).put("theirs", "v");
        cluster.run(moreSeconds * SECOND);
        heal();
        Member ends = awaitRefusal(old, replacement);
        assertThat(ends.ready()).isFalse();
        // The process stops the node at once.
        ends.input((node, now) -> node.drain(now));
        cluster.await("handed over", 5 * SECOND, () -> isDrained(ends));
        ends.leave();
        cluster.run(250 * MILLI);
        ends.crash();
        List<Member> others = cluster.members.stream().filter(member -> member != ends).toList();
        // The cheap conditions come first, because this is asked after each event.
        cluster.await("everything", 5 * SECOND,
                () -> others.stream().allMatch(member -> member.shows("large") && member.shows("theirs") && member.node().map().counts().entries() >= WRITES + 2)
                        && others.stream().allMatch(member -> held(member) == WRITES));
        assertThat(lost(ends)).isEmpty();
        cluster.run(5 * SECOND);
        assertThat(alive(nodes.get(0))).hasSize(count).contains("n2").allMatch(name -> !name.contains("replaced"));
        assertThat(cluster.members).filteredOn(member -> member != ends).allMatch(Member::ready);
    }

    /** It has nothing to hand over when it is refused, but its clients may write until its process stops serving them. */
    @Test
    void aReplacedNodeHandsOverWhatIsWrittenAfterItsRefusal() {
        List<Member> nodes = List.copyOf(cluster.start(3));
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
        Member old = nodes.get(2);
        Member replacement = replace(old);
        heal();
        assertThat(awaitRefusal(old, replacement)).isSameAs(old);
        write(old);
        old.input((node, now) -> node.drain(now));
        cluster.await("handed over", DRAIN, () -> isDrained(old));
        cluster.await("on another node", 5 * SECOND, () -> held(nodes.get(0)) == WRITES);
    }

    /** Redis clients get {@code LOADING} from it, because it has none of the cluster's data and no way to hand over a write. */
    @Test
    void aNewcomerThatIsRefusedKeepsLoading() {
        List<Member> nodes = ready(3);
        Member newcomer = cluster.join("n2 once more", given -> SimulatedCluster.settings(nodes.get(2).name, given.advertised()));
        assertThat(awaitRefusal(newcomer, nodes.get(2))).isSameAs(newcomer);
        cluster.run(SECOND);
        assertThat(newcomer.node().lifecycle().isLoading(cluster.now())).isTrue();
    }

    /** A program may go on using the node that its cluster has refused. */
    @Test
    void aReplacedNodeThatNobodyStopsIsSilentAfterAWhile() {
        List<Member> nodes = ready(3);
        Member old = nodes.get(2);
        Member replacement = replace(old);
        write(old);
        heal();
        Member ends = awaitRefusal(old, replacement);
        cluster.run(40 * SECOND);
        assertThat(held(nodes.get(0))).isEqualTo(WRITES);
        assertThat(ends.node().connected()).isFalse();
        assertThat(ends.node().readiness(cluster.now()).reason()).isEqualTo("refused by the cluster");
        assertThat(alive(nodes.get(0))).containsExactly("n0", "n1", "n2");
    }

    private Member replace(Member old) {
        cutOff(old);
        cluster.run(20 * SECOND);
        Member replacement = cluster.join("n2 on another machine", given -> SimulatedCluster.settings(old.name, given.advertised()));
        cluster.await("replaced", 20 * SECOND, replacement::ready);
        return replacement;
    }

    private Member awaitRefusal(Member one, Member other) {
        cluster.await("one of them is refused", 30 * SECOND, () -> isRefused(one) || isRefused(other));
        return isRefused(one) ? one : other;
    }

    private static boolean isRefused(Member member) {
        return member.events.stream().anyMatch(event -> event.kind().equals("join-refused"));
    }

    private List<String> alive(Member at) {
        return states(at).stream().filter(record -> record.state() == MemberState.ALIVE).map(MemberRecord::name).toList();
    }
}
