package io.grapevine.tools.commands;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grapevine.app.RunningNode;
import io.grapevine.config.HostPort;
import io.grapevine.config.NodeConfig;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Checks what an operator reads when a node does not stop properly. */
final class NodeGroupTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger(NodeGroup.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
        logger.setAdditive(false);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
        logger.setAdditive(true);
    }

    @Test
    void aSlowStopGetsAdviceInsteadOfAStackTrace() throws Exception {
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        try {
            assertThat(groupThatLeavesBy(stopped::join, 0).leave()).isFalse();
        } finally {
            stopped.complete(null);
        }
        assertThat(log.list).singleElement().satisfies(event -> {
            assertThat(event.getFormattedMessage()).contains("has not stopped within 0 s", "CPU time", "disk");
            assertThat(event.getThrowableProxy()).isNull();
        });
    }

    @Test
    void aFailedStopKeepsItsCause() throws Exception {
        Runnable failing = () -> {
            throw new IllegalStateException("a bug");
        };
        assertThat(groupThatLeavesBy(failing, Integer.MAX_VALUE).leave()).isFalse();
        assertThat(log.list)
                .singleElement()
                .satisfies(event ->
                        assertThat(event.getThrowableProxy().getMessage()).contains("a bug"));
    }

    private static NodeGroup groupThatLeavesBy(Runnable leave, long maxLeaveSeconds) throws Exception {
        HostPort none = new HostPort("127.0.0.1", 0);
        RunningNode node = new RunningNode("a", none, false, none, none, none, new CompletableFuture<>(), null, leave);
        NodeGroup group = new NodeGroup((_, _) -> node, maxLeaveSeconds);
        group.start(NodeConfig.builder("a").build(), null);
        return group;
    }
}
