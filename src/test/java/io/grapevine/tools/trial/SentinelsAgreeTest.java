package io.grapevine.tools.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SentinelsAgreeTest {

    private final SentinelsAgree judge = new SentinelsAgree(new Troubles());
    private final TestedNode node = new TestedNode("node-1", new TestedNode.Address("127.0.0.1", 1, false), null);

    @Test
    void oneSentinelMayNameNobodyOnlyWhileOneNodeKnowsNoLeader() {
        judge.onView(node, Map.of("strong", Map.of("prefixes", List.of("q:"))));
        assertThat(judge.agree(List.of("", "b", "b"))).isTrue();
        assertThat(judge.agree(List.of("a", "b", "b"))).isFalse();
        assertThat(judge.agree(List.of("", "", "b"))).isFalse();
        assertThat(judge.agree(List.of("", "b", "c"))).isFalse();
        assertThat(judge.agree(List.of("", "", ""))).isFalse();

        judge.onView(node, Map.of("strong", Map.of("prefixes", List.of("q:"), "leader", "node-2")));
        assertThat(judge.agree(List.of("", "b", "b"))).isFalse();
        assertThat(judge.agree(List.of("b", "b", "b"))).isTrue();
    }

    @Test
    void sentinelsNeedNoLeaderWithoutStrongKeys() {
        judge.onView(node, Map.of("strong", Map.of("prefixes", List.of())));
        assertThat(judge.agree(List.of("a", "b", "b"))).isFalse();
    }
}
