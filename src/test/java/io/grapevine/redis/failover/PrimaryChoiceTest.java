package io.grapevine.redis.failover;

import static io.grapevine.redis.failover.PrimaryChoice.CUT_OFF_NANOS;
import static io.grapevine.redis.failover.PrimaryChoice.ELECTION_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PrimaryChoiceTest {

    private static final RedisNode OLD = new RedisNode("c", "10.0.0.3", 6379, 26_379, 100);
    private static final RedisNode YOUNG = new RedisNode("a", "10.0.0.1", 6379, 26_379, 300);
    private static final RedisNode LEADER = new RedisNode("b", "10.0.0.2", 6379, 26_379, 300);
    private static final RedisNode STOPPING = new RedisNode("b", "10.0.0.2", 6379, 26_379, 0);
    private static final List<RedisNode> ALL = List.of(YOUNG, LEADER, OLD);
    private static final List<RedisNode> SURVIVORS = List.of(YOUNG, OLD);

    @Test
    void namesTheNodeThatHasBeenReadyLongestAndThenTheFirstName() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.NONE);
        assertThat(choice.choose(0, ALL, true, LEADER)).as("only atomic keys use the leader").isEqualTo(OLD);
        assertThat(choice.choose(1, List.of(LEADER, YOUNG), false, null)).isEqualTo(YOUNG);
        assertThat(choice.choose(2, List.of(STOPPING), false, null)).isNull();
    }

    @Test
    void clientsOfAFailedLeaderMoveOnce() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.SOME);
        assertThat(choice.choose(0, ALL, true, LEADER)).isEqualTo(LEADER);
        assertThat(choice.choose(1, SURVIVORS, true, STOPPING)).isEqualTo(LEADER);
        assertThat(choice.choose(ELECTION_NANOS - 1, SURVIVORS, false, null)).isEqualTo(LEADER);
        assertThat(choice.choose(ELECTION_NANOS - 1, SURVIVORS, true, YOUNG)).isEqualTo(YOUNG);
    }

    @Test
    void mergedKeysDoNotWaitForAnElectionThatFails() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.SOME);
        choice.choose(0, ALL, true, LEADER);
        assertThat(choice.choose(ELECTION_NANOS, SURVIVORS, false, null)).isEqualTo(OLD);
        assertThat(choice.choose(10 * CUT_OFF_NANOS, List.of(YOUNG), false, null)).isEqualTo(YOUNG);
    }

    @Test
    void aLeaderInAnotherRegionIsNotWaitedFor() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.ALL);
        choice.choose(0, ALL, true, LEADER);
        assertThat(choice.choose(1, SURVIVORS, true, null)).isEqualTo(OLD);
    }

    @Test
    void namesNobodyIfAllKeysLackALeader() {
        PrimaryChoice choice = new PrimaryChoice(StrongScope.ALL);
        assertThat(choice.choose(0, ALL, false, null)).isNull();
        choice.choose(1, ALL, true, LEADER);
        assertThat(choice.choose(CUT_OFF_NANOS, List.of(LEADER), false, null)).isEqualTo(LEADER);
        assertThat(choice.choose(CUT_OFF_NANOS + 1, List.of(LEADER), false, null)).isNull();
    }
}
