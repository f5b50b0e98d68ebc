package io.grapevine.strong.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.strong.raft.RaftTestGroup.FailurePoint;
import io.grapevine.strong.raft.RaftTestGroup.Member;
import io.grapevine.strong.wire.LogRecord;
import io.microraft.RaftNodeStatus;
import io.microraft.exception.RaftException;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.RaftMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Exceptions that MicroRaft would swallow reach the caller. Each test begins with three voters, of which {@code a} leads. */
final class RaftFailuresTest {

    private final RaftTestGroup group = new RaftTestGroup();
    private final Member a = group.founder;
    private final Member b = group.addVoter();
    private final Member c = group.addVoter();

    @Test
    void aFailedSendReachesTheCaller() {
        a.failing = FailurePoint.SEND;
        assertThatThrownBy(() -> a.append(1)).hasMessage("SEND");
    }

    @Test
    void aFailedApplyEndsTheMember() {
        long before = a.appliedIndex;
        a.syncLimit = a.disk.size();
        group.partition(c);
        a.append(3);
        group.run(50);
        a.syncLimit = Long.MAX_VALUE;
        a.failing = FailurePoint.APPLY;
        group.sent.clear();
        assertThatThrownBy(a.raft::run).hasMessage("APPLY");
        assertThatThrownBy(a.raft::run).hasMessage("APPLY");
        assertThatThrownBy(a.raft::store).hasMessage("APPLY");
        assertThat(a.appliedIndex).isEqualTo(before);
        assertThat(group.sent).isEmpty();
    }

    @Test
    void aFailedStoreInAnElectionReachesTheCaller() {
        group.arrives = message -> message.from() != a && (!message.is(PreVoteRequest.class) || message.from() == b);
        b.failing = FailurePoint.STORE;
        assertThatThrownBy(() -> group.run(2_000)).hasMessage("STORE");
    }

    @Test
    void aFailedTimerInAnElectionReachesTheCaller() {
        group.partition(b);
        b.failing = FailurePoint.RANDOM;
        assertThatThrownBy(() -> group.run(2_000)).hasMessage("RANDOM");
    }

    @Test
    void aBrokenInvariantInAHandlerReachesTheCaller() {
        RaftCodec.Addressed first = group.sentBy(a, AppendEntriesRequest.class).get(0).decode();
        RaftModelFactory models = new DefaultRaftModelFactory();
        LogEntry afterGap = models.createLogEntryBuilder().setTerm(1).setIndex(50).setOperation(new LogRecord(1, 0, new byte[1])).build();
        RaftMessage request = models.createAppendEntriesRequestBuilder().setGroupId(first.groupTag()).setSender(first.message().getSender()).setTerm(1)
                .setPreviousLogTerm(1).setPreviousLogIndex(b.lastIndex()).setLogEntries(List.of(afterGap)).build();
        assertThatThrownBy(() -> b.raft.onMessage(new RaftCodec.Addressed(first.groupTag(), 0, request))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aBrokenInvariantAtTheStartIsNoRemoval() {
        Member alone = new RaftTestGroup().founder;
        alone.restart();
        // Its next term is then lower than that of its last entry.
        alone.disk.removeIf(item -> item.kind() == LogItem.TERM);
        assertThatThrownBy(alone::restart).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aRequestThatBreaksIsAFailureAndOneThatIsRefusedIsNot() {
        assertThat(b.raft.append(new LogRecord(1, 0, new byte[1]))).isFalse();
        RaftFailures failures = new RaftFailures();
        Throwable cause = new IllegalStateException("broken");
        failures.watchRequest(CompletableFuture.failedFuture(new RaftException("Internal failure", null, cause)));
        assertThatThrownBy(failures::check).isSameAs(cause);
    }

    @Test
    void anEndWithoutARemovalIsAFailure() {
        assertThatThrownBy(() -> new RaftFailures().run(() -> {}, () -> RaftNodeStatus.TERMINATED)).hasMessageContaining("fatal error");
    }

    @Test
    void entriesBehindAMembersRemovalAreNoFailure() {
        group.sent.clear();
        a.raft.remove(c.id);
        a.append(3);
        group.run(5);
        group.sentBy(a, AppendEntriesRequest.class).stream().limit(2).forEach(message -> c.raft.onMessage(message.decode()));
        assertThat(c.raft.hasEnded()).isTrue();
    }
}
