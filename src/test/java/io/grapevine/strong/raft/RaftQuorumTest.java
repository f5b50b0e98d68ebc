package io.grapevine.strong.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.raft.RaftTestGroup.Member;
import io.grapevine.strong.raft.RaftTestGroup.Sent;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteRequest;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** A commit needs the synced logs of a majority of the voters. Each test begins with three voters, of which {@code a} leads. */
final class RaftQuorumTest {

    private final RaftTestGroup group = new RaftTestGroup();
    private final Member a = group.founder;
    private final Member b = group.addVoter();
    private final Member c = group.addVoter();

    @Test
    void fourVotersCommitWithThreeAndNotWithTwo() {
        Member d = group.addVoter();
        group.partition(a, b);
        long index = a.append(1);
        group.run(300);
        assertThat(b.lastIndex()).isEqualTo(index);
        assertThat(a.appliedIndex).isLessThan(index);
        group.partition(d);
        group.run(300);
        assertThat(a.appliedIndex).isEqualTo(index);
    }

    @Test
    void theLeadersLateSyncDoesNotCommitWithTwoOfFour() {
        group.addVoter();
        group.partition(a, b);
        a.syncLimit = a.disk.size();
        long index = a.append(1);
        group.run(100);
        a.syncLimit = Long.MAX_VALUE;
        group.run(100);
        assertThat(a.appliedIndex).isLessThan(index);
    }

    @Test
    void twoVotersCommitOnlyTogether() {
        a.raft.remove(c.id);
        group.run(100);
        group.partition(b);
        long index = a.append(1);
        group.run(300);
        assertThat(a.appliedIndex).isLessThan(index);
        group.heal();
        group.run(300);
        assertThat(a.appliedIndex).isEqualTo(index);
    }

    @Test
    void aPromotionToFourVotersNeedsThree() {
        Member d = group.addLearner();
        group.partition(a, d);
        a.raft.promote(d.id);
        group.run(300);
        assertThat(a.raft.isSettled()).isFalse();
    }

    @Test
    void onlyOneSideCommitsWhenARemovalFromFourVotersIsCutOff() {
        Member d = group.addVoter();
        long before = a.appliedIndex;
        group.partition(a);
        a.raft.remove(d.id);
        Predicate<Sent> connected = group.arrives;
        group.arrives = connected.and(message -> !message.is(PreVoteRequest.class) || message.from() == b);
        assertThat(group.runUntil(b.raft::isLeader, 5_000)).isTrue();
        group.partition(a, c);
        group.run(5_000);
        assertThat(a.appliedIndex).as("two of the three that remain").isGreaterThan(before);
        assertThat(b.appliedIndex).as("two of the former four").isEqualTo(before);
    }

    @Test
    void aLeaderStepsDownWithTwoOfFourVoters() {
        group.addVoter();
        group.partition(a, b);
        group.run(1_000);
        assertThat(a.raft.isLeader()).isFalse();
    }

    @Test
    void aLearnerNeitherCommitsNorKeepsALeader() {
        group.partition(a, group.addLearner());
        long index = a.append(1);
        group.run(1_000);
        assertThat(a.appliedIndex).isLessThan(index);
        assertThat(a.raft.isLeader()).isFalse();
    }

    @Test
    void aLeaderThatRemovesItselfDoesNotCount() {
        group.partition(c);
        a.raft.remove(a.id);
        group.run(300);
        assertThat(a.raft.hasEnded()).isFalse();
        group.heal();
        group.run(300);
        assertThat(a.raft.hasEnded()).isTrue();
        assertThat(a.raft.isLeader()).isFalse();
    }

    @Test
    void anAcknowledgementFromAnEarlierTermDoesNotCount() {
        group.sent.clear();
        a.append(1);
        group.run(50);
        List<Sent> late = group.sentBy(b, AppendEntriesSuccessResponse.class);
        reelect();
        late.forEach(Sent::deliver);
        assertThat(a.raft.matchIndex(b.id)).isZero();
    }

    @Test
    void anEntryOfAnEarlierTermIsNotCommittedByCounting() {
        group.arrives = message -> message.from() == a;
        long index = a.append(1);
        group.run(50);
        reelect();
        group.heal();
        assertThat(group.runUntil(() -> a.raft.matchIndex(b.id) == index, 300)).isTrue();
        assertThat(a.appliedIndex).isLessThan(index);
    }

    @Test
    void theLeadersLogCountsOnlyWhenItIsSynced() {
        checkCommitWaitsForTheDiskOf(a);
    }

    @Test
    void theSyncOfEntriesThatWereReplacedDoesNotCount() {
        group.partition(a);
        a.append(20);
        group.run(3_000);
        group.heal();
        group.run(500);
        reelect();
        checkCommitWaitsForTheDiskOf(a);
    }

    @Test
    void aFollowersLogCountsOnlyWhenItIsSynced() {
        checkCommitWaitsForTheDiskOf(b);
    }

    private void checkCommitWaitsForTheDiskOf(Member slow) {
        group.partition(c);
        group.run(300);
        slow.syncLimit = slow.disk.size();
        long index = a.append(1);
        for (int status = 0; status < 20; status++) {
            a.raft.onFollowerAlive(b.id, b.raft.term());
            group.run(100);
        }
        assertThat(a.appliedIndex).isLessThan(index);
        assertThat(a.raft.isLeader()).as("a slow disk is no silence").isTrue();
        slow.syncLimit = Long.MAX_VALUE;
        group.run(50);
        assertThat(a.appliedIndex).isEqualTo(index);
    }

    private void reelect() {
        group.arrives = message -> false;
        group.run(1_000);
        group.arrives = message -> !message.is(PreVoteRequest.class) || message.from() == a;
        assertThat(group.runUntil(a.raft::isLeader, 5_000)).isTrue();
    }
}
