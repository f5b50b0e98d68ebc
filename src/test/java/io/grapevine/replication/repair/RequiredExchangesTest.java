package io.grapevine.replication.repair;

import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static io.grapevine.replication.Side.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import io.grapevine.replication.Side;
import io.grapevine.replication.send.PeerRecord;
import io.grapevine.replication.send.PeerSummary;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each rule of readiness (docs/CONCEPTS.md, "Readiness"). */
final class RequiredExchangesTest {

    private final Side side = new Side(1);
    private final RequiredExchanges comparisons = new RequiredExchanges(side.settings, side.map);

    @BeforeEach
    void starts() {
        comparisons.requireExchange(NOW, true, "starting");
    }

    private static PeerSummary peer(int number, boolean ready, Now heard) {
        PeerRecord peer = new PeerRecord(Side.origin(number), "n" + number, Side.address(number), ready);
        return new PeerSummary(peer, heard.nanos());
    }

    private static void says(PeerSummary peer, boolean ready) {
        says(peer, ready, 0);
    }

    private static void says(PeerSummary peer, boolean ready, long seenCount) {
        peer.peerState().onGossip(new Gossip(1, 1, 1, false, ready, false, 1, seenCount, 0));
    }

    private boolean needed(Now now, boolean seedsAnswered, boolean alone, PeerSummary... peers) {
        comparisons.judge(now, List.of(peers), seedsAnswered, alone);
        return comparisons.isNeeded();
    }

    private void compare(PeerSummary peer, boolean wasReady) {
        peer.peerState().comparisons.onEqualDigest(NOW, wasReady);
        comparisons.onExchangeDone(peer.peerState());
    }

    @Test
    void withNoSeedButItselfItIsReadyAtOnce() {
        assertThat(needed(NOW, true, true)).isFalse();
    }

    @Test
    void isLoadingWhileThereAreOthersOrMayBe() {
        Now later = NOW.plusNanos(4 * SECOND);
        assertThat(comparisons.isLoading(NOW, List.of())).isTrue();
        assertThat(comparisons.isLoading(later, List.of())).isFalse();
        assertThat(comparisons.isLoading(later, List.of(peer(2, true, NOW)))).isTrue();
        comparisons.onSeeds("apart: another secret");
        assertThat(comparisons.isLoading(later, List.of())).isTrue();
    }

    @Test
    void oneExchangeWithTheOnlyReadyMemberIsEnough() {
        PeerSummary ready = peer(2, true, NOW);
        compare(ready, true);
        assertThat(needed(NOW, false, false, ready, peer(3, false, NOW))).isFalse();
    }

    /** The first one may be ready and behind. */
    @Test
    void allReadyMembersThatAnswerAreNeeded() {
        PeerSummary one = peer(2, true, NOW);
        PeerSummary two = peer(3, true, NOW);
        compare(one, true);
        assertThat(needed(NOW, true, false, one, two)).isTrue();
        assertThat(needed(NOW.plusNanos(3 * SECOND), true, false, one, two)).isFalse();
        assertThat(two.needsExchange).as("it counts when it answers again").isTrue();
    }

    @Test
    void aMemberThatIsNotReadyIsNeededIfItHasSeenMore() {
        PeerSummary ready = peer(2, true, NOW);
        PeerSummary other = peer(3, false, NOW);
        compare(ready, true);
        says(other, false, 1);
        assertThat(needed(NOW, true, false, ready, other)).isTrue();
        side.put("k", "v");
        assertThat(needed(NOW, true, false, ready, other)).isFalse();
    }

    /** It answers, but not what exchanges ask. */
    @Test
    void aMemberWhoseExchangesBreakOffIsNotWaitedForForever() {
        PeerSummary one = peer(2, true, NOW);
        PeerSummary two = peer(3, true, NOW);
        compare(one, true);
        for (int count = 1; count < PeerSummary.MAX_BROKEN_OFF; count++) {
            two.peerState().comparisons.onBrokenOff(false);
        }
        assertThat(needed(NOW, true, false, one, two)).isTrue();
        two.peerState().comparisons.onBrokenOff(false);
        assertThat(needed(NOW, true, false, one, two)).isFalse();
        assertThat(two.needsExchange).isTrue();
    }

    @Test
    void inALargeClusterOnlyMembersThatHaveSeenMoreAreNeeded() {
        PeerSummary[] peers = IntStream.range(2, 22).mapToObj(number -> peer(number, true, NOW)).toArray(PeerSummary[]::new);
        assertThat(needed(NOW, true, false, peers)).isTrue();
        compare(peers[0], true);
        says(peers[7], true, 1);
        assertThat(needed(NOW, true, false, peers)).isTrue();
        compare(peers[7], true);
        assertThat(needed(NOW, true, false, peers)).isFalse();
    }

    /** The peer may have learned entries during the exchange that the exchange did not bring. The next one counts. */
    @Test
    void aComparisonThatBeganBeforeTheOtherWasReadyIsNotEnough() {
        PeerSummary other = peer(2, true, NOW);
        compare(other, false);
        assertThat(needed(NOW, true, false, other)).isTrue();
        compare(other, true);
        assertThat(needed(NOW, true, false, other)).isFalse();
    }

    @Test
    void waitsForAnExchangeWithAReadyMemberHoweverLong() {
        Now late = NOW.plusNanos(60 * SECOND);
        assertThat(needed(late, true, false, peer(2, true, late))).isTrue();
    }

    @Test
    void whereNoneIsReadyAllThatAnswerAreNeeded() {
        PeerSummary one = peer(2, false, NOW);
        PeerSummary two = peer(3, false, NOW);
        assertThat(needed(NOW, true, false, one, two)).isTrue();
        compare(one, one.ready);
        assertThat(needed(NOW, true, false, one, two)).isTrue();
        compare(two, two.ready);
        assertThat(needed(NOW, true, false, one, two)).isFalse();
    }

    @Test
    void whereNoneIsReadyAStartingNodeWaitsForSilentMembersUntilTheyAreGone() {
        Now late = NOW.plusNanos(60 * SECOND);
        PeerSummary answers = peer(2, false, late);
        PeerSummary silent = peer(3, false, NOW);
        compare(answers, answers.ready);
        assertThat(needed(late, true, false, answers, silent)).isTrue();
        assertThat(needed(late, true, false, answers)).isFalse();
    }

    @Test
    void seedsThatDoNotAnswerAreWaitedForUntilTheTimeoutToJoin() {
        PeerSummary one = peer(2, false, NOW.plusNanos(9 * SECOND));
        compare(one, one.ready);
        assertThat(needed(NOW.plusNanos(9 * SECOND), false, false, one)).isTrue();
        assertThat(needed(NOW.plusNanos(10 * SECOND), false, false, one)).isFalse();
    }

    @Test
    void nobodyThereIsWaitedForUntilTheTimeoutToJoin() {
        assertThat(needed(NOW.plusNanos(10 * SECOND - 1), false, false)).isTrue();
        assertThat(needed(NOW.plusNanos(10 * SECOND), false, false)).isFalse();
    }

    /** The other node was empty during the exchange, and may have learned entries from a third node since. */
    @Test
    void aMemberThatBecameReadyLaterNeedsAnotherExchange() {
        PeerSummary other = peer(2, false, NOW);
        PeerSummary third = peer(3, true, NOW);
        compare(other, other.ready);
        says(other, true);
        assertThat(needed(NOW, true, false, other, third)).isTrue();
        assertThat(needed(NOW, true, false, third, other)).isTrue();
        assertThat(needed(NOW, true, false, other)).isTrue();
        compare(other, other.ready);
        assertThat(needed(NOW, true, false, other)).isFalse();
    }

    @Test
    void afterAPauseOneExchangeIsEnough() {
        assertThat(needed(NOW, true, true)).isFalse();
        comparisons.requireExchange(NOW, false, "stood still");
        PeerSummary one = peer(2, true, NOW);
        assertThat(needed(NOW, true, false, one)).isTrue();
        compare(one, one.ready);
        assertThat(needed(NOW, true, false, one)).isFalse();
    }

    @Test
    void afterAPauseItIsReadyWhenNobodyAnswers() {
        assertThat(needed(NOW, true, true)).isFalse();
        PeerSummary gone = peer(2, true, NOW);
        Now woke = NOW.plusNanos(20 * SECOND);
        comparisons.requireExchange(woke, false, "stood still");
        assertThat(needed(woke.plusNanos(SECOND), true, false, gone)).isTrue();
        assertThat(needed(woke.plusNanos(3 * SECOND), true, false, gone)).isFalse();
    }

    @Test
    void afterAPauseANodeWithoutPeersIsReadyAtOnce() {
        assertThat(needed(NOW, true, true)).isFalse();
        comparisons.requireExchange(NOW, false, "stood still");
        assertThat(needed(NOW, true, true)).isFalse();
    }

    /** A process can also pause while it starts. That must not make the node ready earlier. */
    @Test
    void aPauseDuringTheStartKeepsTheRulesOfAStart() {
        Now woke = NOW.plusNanos(1_500 * MILLI);
        comparisons.requireExchange(woke, false, "stood still");
        assertThat(needed(woke.plusNanos(4 * SECOND), false, false)).isTrue();
        assertThat(needed(woke.plusNanos(10 * SECOND), false, false)).isFalse();
    }
}
