package io.grapevine.replication.send;

import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Quorum;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.RangeQuery;
import io.grapevine.protocol.ReplicationMessage.RangeState;
import io.grapevine.replication.Side;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class CopyQueriesTest {

    private final Side side = new Side(1);
    private final CopyQueries queries = new CopyQueries(side.peerTable);
    private final Map<Integer, Side> members = new LinkedHashMap<>();
    private Now now = NOW;
    private int reached;

    private void meet(int... numbers) {
        side.meet(NOW, numbers);
        for (int number : numbers) {
            members.put(number, new Side(number));
        }
    }

    private CopyQuery begin(Dot dot, boolean ended, int needed) {
        CopyQuery query = new CopyQuery(dot, ended, Quorum.of(needed), () -> reached++);
        assertThat(queries.begin(now, query)).isTrue();
        return query;
    }

    private List<AddressedMessage<ReplicationMessage>> questions() {
        List<AddressedMessage<ReplicationMessage>> all = new ArrayList<>();
        for (AddressedMessage<ReplicationMessage> next = queries.poll(now); next != null; next = queries.poll(now)) {
            all.add(next);
        }
        return all;
    }

    /** Every member answers from its own map. Returns how many questions there were. */
    private int answerAll() {
        List<AddressedMessage<ReplicationMessage>> questions = questions();
        for (AddressedMessage<ReplicationMessage> question : questions) {
            for (Map.Entry<Integer, Side> member : members.entrySet()) {
                if (question.to().equals(member.getValue().address)) {
                    member.getValue().comparing.onRangeQuery(side.address, (RangeQuery) question.message());
                    member.getValue().messages().forEach(said -> queries.onState(side.peerState(member.getKey()), (RangeState) said));
                }
            }
        }
        return questions.size();
    }

    private Side member(int number) {
        return Objects.requireNonNull(members.get(number));
    }

    private void take(int member, MapChange change) {
        Entry entry = Side.entry(change);
        member(member).map.merge(NOW, entry.version(NOW), change.kills());
    }

    private void pass(long nanos) {
        now = new Now(now.nanos() + nanos, now.wallMillis());
    }

    @Test
    void countsTheMembersThatHoldAWriteAndTellsOnceWhenThereAreEnough() {
        meet(2, 3, 4);
        MapChange put = side.put("a", "1");
        CopyQuery query = begin(Side.dot(put), false, 3);
        take(2, put);
        assertThat(answerAll()).isEqualTo(3);
        assertThat(query.count()).isEqualTo(2);
        assertThat(reached).isZero();
        take(3, put);
        take(4, put);
        pass(MILLI);
        assertThat(answerAll()).as("only members that lack it are asked again").isEqualTo(2);
        assertThat(query.count()).isEqualTo(4);
        assertThat(reached).isEqualTo(1);
        queries.end(query);
        assertThat(queries.nextWakeupNanos()).isEqualTo(Deadlines.NEVER);
    }

    @Test
    void whoWaitsForCertainMembersAsksAndCountsOnlyThese() {
        meet(IntStream.rangeClosed(2, 60).toArray());
        MapChange put = side.put("a", "1");
        CopyQuery query =
                new CopyQuery(Side.dot(put), false, Quorum.of(2, Set.of("n1", "n59", "n60")), () -> reached++);
        assertThat(queries.begin(now, query)).isTrue();
        query.onAnswer(side.peerState(2).peer(), OrMap.State.LIVE);
        assertThat(query.count()).isEqualTo(1);
        take(60, put);
        assertThat(answerAll()).isEqualTo(2);
        assertThat(reached).isEqualTo(1);
    }

    /** Such a member knows what became of the write, which is more than the write. */
    @Test
    void aMemberOnWhichThePutHasEndedCounts() {
        meet(2);
        Dot dot = Side.dot(side.put("a", "1"));
        member(2).map.mergeDead(NOW, List.of(dot), RemovalCause.OVERWRITTEN);
        CopyQuery query = begin(dot, false, 2);
        answerAll();
        assertThat(query.isReached()).isTrue();
    }

    @Test
    void aMemberThatDroppedTheEntryForLackOfMemoryDoesNotCount() {
        meet(2);
        MapChange put = side.put("a", "1");
        take(2, put);
        OrMap map = member(2).map;
        map.eviction().shed(Objects.requireNonNull(map.dots().entry(Side.dot(put))));
        CopyQuery query = begin(Side.dot(put), false, 2);
        answerAll();
        assertThat(query.isReached()).isFalse();
    }

    /** An exchange can bring the remove's own number before the end of the entry. */
    @Test
    void aRemoveIsHeldWhereTheEntryHasEndedNotWhereItsNumberWasSeen() {
        meet(2);
        MapChange put = side.put("a", "1");
        take(2, put);
        MapChange remove = side.remove("a");
        Dot own = remove.kills().get(1);
        member(2).map.mergeDead(NOW, List.of(own), RemovalCause.UNKNOWN);
        CopyQuery query = begin(Side.dot(put), true, 2);
        answerAll();
        assertThat(query.isReached()).isFalse();
        member(2).map.mergeDead(NOW, remove.kills(), RemovalCause.REMOVED);
        pass(MILLI);
        answerAll();
        assertThat(query.isReached()).isTrue();
    }

    @Test
    void oneQuestionServesManyWrites() {
        meet(2, 3);
        List<CopyQuery> all = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            MapChange put = side.put("key" + i, "1");
            take(2, put);
            take(3, put);
            all.add(begin(Side.dot(put), false, 3));
        }
        assertThat(answerAll()).isEqualTo(2);
        assertThat(all).allMatch(CopyQuery::isReached);
    }

    @Test
    void aMemberThatRestartsIsCountedOnce() {
        meet(2);
        Dot dot = Side.dot(side.put("a", "1"));
        CopyQuery query = begin(dot, false, 3);
        query.onAnswer(new PeerRecord(Side.origin(2), "n2", Side.address(2), true), OrMap.State.LIVE);
        query.onAnswer(new PeerRecord(Side.origin(7), "n2", Side.address(2), true), OrMap.State.LIVE);
        assertThat(query.count()).isEqualTo(2);
    }

    private CopyQuery beginForLiving(Dot dot) {
        CopyQuery query = CopyQuery.ofLiving(dot, false, side.peerTable, () -> reached++);
        assertThat(queries.begin(now, query)).isTrue();
        return query;
    }

    @Test
    void whoWaitsForTheLivingDoesNotWaitForAMemberThatDies() {
        meet(2, 3, 4);
        MapChange put = side.put("a", "1");
        CopyQuery query = beginForLiving(Side.dot(put));
        take(2, put);
        take(4, put);
        answerAll();
        assertThat(query.count()).isEqualTo(3);
        assertThat(query.needed()).isEqualTo(4);
        side.peerTable.remove(Side.origin(2));
        queries.onPeerGone();
        assertThat(reached).as("another one still lacks it").isZero();
        side.peerTable.remove(Side.origin(3));
        queries.onPeerGone();
        assertThat(reached).isEqualTo(1);
        side.meet(NOW, 4, 5);
        assertThat(query.count()).as("as it was when all had it").isEqualTo(2);
        assertThat(query.needed()).isEqualTo(2);
    }

    @Test
    void whoWaitsForTheLivingWaitsForThoseThatJoinAndForTheNextRunOfANode() {
        meet(2);
        MapChange put = side.put("a", "1");
        CopyQuery query = beginForLiving(Side.dot(put));
        side.peerTable.add(NOW, new PeerRecord(Side.origin(3), "n3", Side.address(3), true), false);
        query.onAnswer(side.peerState(2).peer(), OrMap.State.LIVE);
        assertThat(reached).isZero();
        side.peerTable.remove(Side.origin(2));
        side.peerTable.add(NOW, new PeerRecord(Side.origin(7), "n2", Side.address(2), true), false);
        query.onAnswer(side.peerState(3).peer(), OrMap.State.LIVE);
        assertThat(reached).as("the node was restarted and has not answered").isZero();
        pass(MILLI);
        assertThat(questions()).hasSize(1);
        query.onAnswer(side.peerState(7).peer(), OrMap.State.LIVE);
        assertThat(reached).isEqualTo(1);
    }

    @Test
    void asksLessAndLessOftenAndAtOnceForANewWrite() {
        meet(2);
        CopyQuery query = begin(Side.dot(side.put("a", "1")), false, 2);
        int rounds = 0;
        for (int i = 0; i < 1_000; i++) {
            rounds += answerAll();
            pass(MILLI);
        }
        assertThat(rounds).isBetween(10, 20);
        begin(Side.dot(side.put("b", "1")), false, 2);
        assertThat(answerAll()).isEqualTo(1);
        queries.end(query);
    }

    @Test
    void questionsAndQueriesAreLimited() {
        meet(IntStream.rangeClosed(2, 201).toArray());
        begin(Side.dot(side.put("a", "1")), false, 2);
        assertThat(questions()).hasSizeLessThan(20);
        for (int i = 1; i < CopyQueries.MAX_WAITING; i++) {
            begin(new Dot(Side.origin(i), 1 + i * 2_000L), false, 150);
        }
        pass(MILLI);
        assertThat(questions()).hasSizeBetween(256, 512);
        assertThat(queries.begin(now, new CopyQuery(new Dot(Side.origin(1), 1), false, Quorum.of(2), () -> {})))
                .isFalse();
    }
}
