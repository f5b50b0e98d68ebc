package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.Entry;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.MessageKind;
import io.grapevine.replication.MajorityRead;
import io.grapevine.store.block.Key;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reads that a majority confirms, while the network is cut in different ways. */
final class MajorityReadScenario {

    private static final String NO_MAJORITY = "no majority";
    private static final String NOTHING = "nothing";

    private final SimulatedCluster cluster = new SimulatedCluster(5);

    private List<Member> formed(int count) {
        List<Member> members = cluster.start(count);
        cluster.await("ready", 60 * SECOND, () -> cluster.allReady() && cluster.equal());
        return members;
    }

    private String read(Member member, String key) {
        MajorityRead read = new MajorityRead(
                member.node().map().key(key.getBytes(StandardCharsets.UTF_8)).hash(),
                member.node().roster().majority());
        boolean[] confirmed = new boolean[1];
        for (int i = 0; i < 1_000 && !confirmed[0]; i++) {
            member.input((node, now) -> confirmed[0] = node.replication().queries().isConfirmed(now, read));
            cluster.run(MILLI);
        }
        member.input((node, now) -> node.replication().queries().end(read));
        Entry entry = read.entry();
        return !confirmed[0] ? NO_MAJORITY : entry == null ? NOTHING : new String(entry.value(), StandardCharsets.UTF_8);
    }

    /** The writer reaches the second node, and only that one reaches the reader. */
    private void hideWriterFromReader(Member writer, Member reader) {
        cluster.open = (from, to) -> !(from == writer && to == reader || from == reader && to == writer);
    }

    @Test
    void aReadSeesWhatAMajorityHolds() {
        List<Member> members = formed(3);
        members.get(0).put("a", "old");
        cluster.await("all have it", SECOND, cluster::equal);
        hideWriterFromReader(members.get(0), members.get(2));
        members.get(0).put("a", "new");
        members.get(0).put("b", "first");
        cluster.await("it arrives", SECOND, () -> "first".equals(members.get(1).value("b")));
        assertThat(members.get(2).value("a")).as("a plain read").isEqualTo("old");
        assertThat(read(members.get(2), "a")).isEqualTo("new");
        assertThat(read(members.get(2), "b")).isEqualTo("first");
        assertThat(read(members.get(2), "nobody")).isEqualTo(NOTHING);
    }

    @Test
    void aReadDoesNotRemoveTheSourceOfAMoveBeforeItsTargetHasArrived() {
        List<Member> members = formed(2);
        Member mover = members.get(0);
        Member reader = members.get(1);
        byte[] value = "v".repeat(1_000).getBytes(StandardCharsets.UTF_8);
        mover.requestPut("source", value);
        cluster.await("all have it", SECOND, cluster::equal);
        cluster.passage = (from, to, bytes) -> bytes.length > value.length ? new byte[0] : bytes;
        cluster.afterEvent = () -> assertThat(reader.shows("source") || reader.shows("target")).isTrue();

        mover.request((node, now) -> {
            Key source = node.map().key("source".getBytes(StandardCharsets.UTF_8));
            Key target = node.map().key("target".getBytes(StandardCharsets.UTF_8));
            node.writes().put(now, target, "text/plain", value, VersionedEntry.FOREVER);
            node.writes().remove(now, source);
            node.writes().onMoved(now, source, target);
        });
        read(reader, "source");

        cluster.passage = (from, to, bytes) -> bytes;
        assertThat(read(reader, "source")).isEqualTo(NOTHING);
        assertThat(reader.shows("target")).isTrue();
    }

    @Test
    void aReadSeesARemovalThatAMajorityHolds() {
        List<Member> members = formed(3);
        members.get(0).put("a", "old");
        cluster.await("all have it", SECOND, cluster::equal);
        hideWriterFromReader(members.get(0), members.get(2));
        members.get(0).remove("a");
        cluster.await("it arrives", SECOND, () -> members.get(1).value("a") == null);
        assertThat(members.get(2).value("a")).as("a plain read").isEqualTo("old");
        assertThat(read(members.get(2), "a")).isEqualTo(NOTHING);
    }

    @Test
    void aMinorityAnswersNoSuchRead() {
        List<Member> members = formed(5);
        members.get(0).put("a", "v");
        cluster.await("all have it", SECOND, cluster::equal);
        cluster.open = (from, to) -> members.indexOf(from) < 2 == members.indexOf(to) < 2;
        assertThat(read(members.get(0), "a")).isEqualTo(NO_MAJORITY);
        assertThat(read(members.get(4), "a")).isEqualTo("v");
    }

    @Test
    void aFarMemberIsAskedOnce() {
        cluster.minDelay = 200 * MILLI;
        cluster.maxDelay = 201 * MILLI;
        List<Member> members = formed(3);
        members.get(0).put("a", "v");
        cluster.await("all have it", SECOND, cluster::equal);
        cluster.run(20 * SECOND);
        assertThat(read(members.get(0), "a")).isEqualTo("v");
        assertThat(members.get(0).node().counters().sent(MessageKind.KEY_VERSIONS)).isEqualTo(2);
    }

    @Test
    void aNodeThatHasJustStartedDoesNotCount() {
        List<Member> members = formed(2);
        members.get(0).put("a", "v");
        cluster.open = (from, to) -> members.contains(from) == members.contains(to);
        Member late = cluster.join("late");
        cluster.run(MILLI);
        assertThat(read(late, "a")).isEqualTo(NO_MAJORITY);
    }
}
