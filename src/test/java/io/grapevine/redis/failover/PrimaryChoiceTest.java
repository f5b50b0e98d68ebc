package io.grapevine.redis.failover;

import static io.grapevine.redis.failover.PrimaryChoice.CUT_OFF_NANOS;
import static io.grapevine.redis.failover.PrimaryChoice.ELECTION_NANOS;
import static io.grapevine.redis.failover.PrimaryChoice.Quorum.REACHED;
import static io.grapevine.redis.failover.PrimaryChoice.Quorum.STOPPED;
import static io.grapevine.redis.failover.PrimaryChoice.Quorum.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PrimaryChoiceTest {

    private static final RedisNode OLD = new RedisNode("c", "10.0.0.3", 6379, 26_379, 0, 100);
    private static final RedisNode YOUNG = new RedisNode("a", "10.0.0.1", 6379, 26_379, 0, 300);
    private static final RedisNode LEADER = new RedisNode("b", "10.0.0.2", 6379, 26_379, 0, 300);
    private static final RedisNode STOPPING = new RedisNode("b", "10.0.0.2", 6379, 26_379, 0, 0);
    private static final List<RedisNode> ALL = List.of(YOUNG, LEADER, OLD);
    private static final List<RedisNode> SURVIVORS = List.of(YOUNG, OLD);

    @Test
    void namesTheNodeThatHasBeenReadyLongestAndThenTheFirstName() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.NONE);
        assertThat(choice.choose(0, ALL, REACHED, LEADER)).as("only atomic keys use the leader").isEqualTo(OLD);
        assertThat(choice.choose(1, List.of(LEADER, YOUNG), UNKNOWN, null)).isEqualTo(YOUNG);
        assertThat(choice.choose(2, List.of(STOPPING), UNKNOWN, null)).isNull();
    }

    @Test
    void clientsOfAFailedLeaderMoveOnce() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.SOME);
        assertThat(choice.choose(0, ALL, REACHED, LEADER)).isEqualTo(LEADER);
        assertThat(choice.choose(1, SURVIVORS, REACHED, STOPPING)).isEqualTo(LEADER);
        assertThat(choice.choose(ELECTION_NANOS - 1, SURVIVORS, UNKNOWN, null)).isEqualTo(LEADER);
        assertThat(choice.choose(ELECTION_NANOS - 1, SURVIVORS, REACHED, YOUNG)).isEqualTo(YOUNG);
    }

    @Test
    void questionsWaitBrieflyIfTheLeaderIsUnreachableBeforeRaftHasNoticed() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.SOME);
        choice.choose(CUT_OFF_NANOS, ALL, REACHED, LEADER);
        assertThat(choice.isWaiting()).isFalse();
        choice.choose(CUT_OFF_NANOS + 1, SURVIVORS, REACHED, LEADER);
        assertThat(choice.isWaiting()).isTrue();
        assertThat(choice.choose(CUT_OFF_NANOS + ELECTION_NANOS, SURVIVORS, REACHED, LEADER)).isEqualTo(LEADER);
        assertThat(choice.isWaiting()).as("a leader that keeps its place is only busy").isFalse();
    }

    @Test
    void aMinorityNeverNamesAnotherNodeThanTheLeader() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.SOME);
        choice.choose(0, ALL, REACHED, LEADER);
        assertThat(choice.choose(CUT_OFF_NANOS - 1, List.of(YOUNG), UNKNOWN, null)).isEqualTo(LEADER);
        assertThat(choice.choose(CUT_OFF_NANOS, List.of(YOUNG), UNKNOWN, null)).isNull();
        assertThat(choice.choose(10 * CUT_OFF_NANOS, SURVIVORS, UNKNOWN, null)).as("only the link to the leader may be cut").isNull();
        assertThat(choice.nearest(YOUNG)).as("it still serves merged keys").isEqualTo(YOUNG);
    }

    @Test
    void mergedKeysDoNotWaitForVotersThatHaveLeft() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.SOME);
        choice.choose(0, ALL, REACHED, LEADER);
        assertThat(choice.choose(ELECTION_NANOS, List.of(YOUNG), STOPPED, null)).isEqualTo(YOUNG);
    }

    @Test
    void theFirstLeaderIsWaitedForUntilItIsReady() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.SOME);
        assertThat(choice.choose(CUT_OFF_NANOS, ALL, UNKNOWN, null)).isNull();
        assertThat(choice.choose(CUT_OFF_NANOS + 1, SURVIVORS, REACHED, STOPPING)).isNull();
        assertThat(choice.choose(CUT_OFF_NANOS + ELECTION_NANOS, SURVIVORS, REACHED, STOPPING)).as("but not for ever").isEqualTo(OLD);
    }

    @Test
    void aLeaderInAnotherRegionIsNotWaitedFor() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.ALL);
        choice.choose(0, ALL, REACHED, LEADER);
        assertThat(choice.choose(1, SURVIVORS, REACHED, null)).isEqualTo(OLD);
    }

    @Test
    void namesNobodyIfAllKeysLackALeader() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.ALL);
        assertThat(choice.choose(0, ALL, UNKNOWN, null)).isNull();
        choice.choose(1, ALL, REACHED, LEADER);
        assertThat(choice.choose(CUT_OFF_NANOS, List.of(LEADER), UNKNOWN, null)).isEqualTo(LEADER);
        assertThat(choice.choose(CUT_OFF_NANOS + 1, List.of(LEADER), UNKNOWN, null)).isNull();
        assertThat(choice.choose(CUT_OFF_NANOS + 2, List.of(LEADER), STOPPED, null)).isNull();
        assertThat(choice.nearest(LEADER)).isNull();
    }
}
