package io.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClusterSizeTest {

    private static final Origin SELF = new Origin(1, 1);
    private static final ClusterSize.RunOrder BY_START = (run, other) -> run.startMillis() > other.startMillis();

    private int origins = 1;

    private MemberRecord run(String name, long start, MemberState state) {
        return new MemberRecord(name, new Origin(1, ++origins), start, new Address("10.0.0.1", 7946), "", 1, true, state, null, null);
    }

    private static MemberRecord self(MemberState state) {
        return new MemberRecord("self", SELF, 5, new Address("10.0.0.9", 7946), "", 1, true, state, null, null);
    }

    @Test
    void countsTheDeadAndNotThoseThatLeft() {
        assertThat(ClusterSize.of(List.of(self(MemberState.ALIVE), run("a", 1, MemberState.SUSPECT), run("b", 1, MemberState.DEAD),
                run("c", 1, MemberState.LEFT)), SELF, BY_START)).isEqualTo(3);
    }

    @Test
    void severalRunsOfOneNodeAreOneMember() {
        assertThat(ClusterSize.of(List.of(self(MemberState.ALIVE), run("a", 1, MemberState.DEAD), run("a", 2, MemberState.DEAD),
                run("a", 3, MemberState.ALIVE), run("self", 9, MemberState.DEAD)), SELF, BY_START)).isEqualTo(2);
    }

    @Test
    void theLastRunDecidesWhetherANodeHasLeft() {
        assertThat(ClusterSize.of(List.of(self(MemberState.ALIVE), run("a", 1, MemberState.DEAD), run("a", 2, MemberState.LEFT)), SELF, BY_START))
                .isEqualTo(1);
        assertThat(ClusterSize.of(List.of(self(MemberState.ALIVE), run("a", 1, MemberState.LEFT), run("a", 2, MemberState.DEAD)), SELF, BY_START))
                .isEqualTo(2);
        assertThat(ClusterSize.of(List.of(self(MemberState.ALIVE), run("a", 1, MemberState.ALIVE), run("a", 2, MemberState.LEFT)), SELF, BY_START))
                .as("it lives, and its clock was turned back").isEqualTo(2);
    }

    @Test
    void aDisconnectedNodeCountsItself() {
        assertThat(ClusterSize.of(List.of(self(MemberState.LEFT), run("a", 1, MemberState.ALIVE)), SELF, BY_START)).isEqualTo(2);
    }
}
