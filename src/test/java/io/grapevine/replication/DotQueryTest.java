package io.grapevine.replication;

import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.Dot;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.AddressedMessage;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Pull;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.replication.DotQuery.Answer;
import io.grapevine.replication.send.PeerState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DotQueryTest {

    private final Side side = new Side(1);

    private DotQuery ask(Dot dot, int... members) {
        side.meet(NOW, members);
        List<PeerState> all = List.copyOf(side.peerTable.chooseRandom(DotQuery.MAX_ASKED));
        return new DotQuery(dot, all, side.peerTable.size(), side.pulls);
    }

    /** Each member answers from its own map. */
    private void answer(AddressedMessage<ReplicationMessage> question, Side member) {
        member.donor.onPull(NOW, side.address, (Pull) question.message());
        member.takeMessages().forEach(said -> side.pulls.onAnswer(NOW, member.address, (PullAnswer) said.message()));
    }

    private static Answer of(DotQuery inquiry, Side member) {
        return inquiry.answers().stream()
                .filter(told -> told.origin().equals(member.origin))
                .findFirst()
                .orElseThrow()
                .answer();
    }

    @Test
    void collectsAnswersAndDoesNotChangeTheMap() {
        Side live = new Side(2);
        Side dead = new Side(3);
        Side ignorant = new Side(4);
        Side large = new Side(5);
        Dot dot = Side.dot(live.put("a", "1"));
        dead.map.mergeDead(NOW, List.of(dot), RemovalCause.REMOVED);
        byte[] block = Side.entry(new Side(9).put("b", new byte[5_000], VersionedEntry.FOREVER)).block();
        large.map.merge(NOW, new VersionedEntry(dot, 1, VersionedEntry.FOREVER, block), List.of());
        long digest = side.map.digest();
        DotQuery inquiry = ask(dot, 2, 3, 4, 5, 6);
        List<AddressedMessage<ReplicationMessage>> questions = side.takeMessages();
        assertThat(questions).hasSize(5);
        for (Side member : List.of(live, dead, ignorant, large)) {
            questions.stream().filter(question -> question.to().equals(member.address)).forEach(question -> answer(question, member));
        }
        assertThat(of(inquiry, live)).isEqualTo(Answer.LIVE);
        assertThat(of(inquiry, dead)).isEqualTo(Answer.DEAD);
        assertThat(of(inquiry, ignorant)).isEqualTo(Answer.UNKNOWN);
        assertThat(of(inquiry, large)).isEqualTo(Answer.LIVE);
        assertThat(inquiry.isDone()).isFalse();
        assertThat(side.map.digest()).isEqualTo(digest);
        inquiry.askAgain();
        assertThat(side.takeMessages()).as("only the member without an answer is asked again").hasSize(1);
        inquiry.forget();
        assertThat(side.pulls.listenerCount()).isZero();
    }

    @Test
    void asksALimitedNumberOfMembersAndCountsTheOthers() {
        DotQuery inquiry = ask(Side.dot(side.put("a", "1")), IntStream.rangeClosed(2, 201).toArray());
        assertThat(inquiry.answers()).hasSize(DotQuery.MAX_ASKED);
        assertThat(inquiry.notAskedCount()).isEqualTo(200 - DotQuery.MAX_ASKED);
        assertThat(inquiry.isDone()).isFalse();
    }
}
