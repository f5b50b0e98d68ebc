package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.node.NodeEvent;
import io.grapevine.strong.group.Decision;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the log of a node without an HTTP port says instead of a command. */
final class CommandAdviceTest {

    @Test
    void theAdviceToRecoverSaysWhatElseToDo() {
        String advice = new Decision.AwaitNodes(List.of("shop-1")).obstacle();
        NodeEvent event = CommandAdvice.withoutPort(new NodeEvent(NodeEvent.Level.WARN, "strong-waiting", advice));

        assertThat(event.kind()).isEqualTo("strong-waiting");
        assertThat(event.text()).startsWith(advice + ". Commands need an HTTP port");
    }

    @Test
    void otherEventsStay() {
        NodeEvent event = new NodeEvent(NodeEvent.Level.INFO, "member-joined", "shop-2 joined");

        assertThat(CommandAdvice.withoutPort(event)).isSameAs(event);
    }
}
