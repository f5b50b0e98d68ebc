package io.grapevine.tools.trial;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.Grapevine;
import io.grapevine.config.NodeConfig;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;

/** Two real nodes that do not know each other stand for a partition with a majority on each side. */
final class OneMajorityTest {

    private static Grapevine alone(String name) {
        return Grapevine.start(NodeConfig.builder(name)
                .gossip("127.0.0.1", 0)
                .http("127.0.0.1", 0)
                .build());
    }

    private static TestedNode tested(Grapevine node) {
        soon().until(node::isReady);
        return new TestedNode(
                node.name(),
                new TestedNode.Address(
                        "127.0.0.1", Objects.requireNonNull(node.http()).port(), false),
                null);
    }

    @Test
    void aRestartExcusesAMissedWriteButAPartitionDoesNot() {
        try (Grapevine a = alone("a");
                Grapevine b = alone("b")) {
            List<TestedNode> nodes = List.of(tested(a), tested(b));
            Troubles troubles = new Troubles(0);
            OneMajority judge = new OneMajority(troubles);
            QuorumRequests requests = new QuorumRequests(
                    nodes, new Credentials("", (SSLSocketFactory) SSLSocketFactory.getDefault()), "trial/", judge);
            long beganNanos = System.nanoTime();

            runUntilMissed(requests, troubles);
            troubles.onRestart(nodes.get(1), System.nanoTime());
            troubles.decide();
            assertThat(judge.verdict().faults()).isZero();

            runUntilMissed(requests, troubles);
            troubles.add("a", "b", beganNanos, System.nanoTime());
            troubles.decide();
            assertThat(judge.verdict().texts())
                    .singleElement()
                    .asString()
                    .contains("with a majority, but a quorum read");
        }
    }

    /** A busy machine may answer a round too late. */
    private static void runUntilMissed(QuorumRequests requests, Troubles troubles) {
        soon().until(() -> {
            requests.runRound();
            return troubles.hasQuestions();
        });
    }
}
