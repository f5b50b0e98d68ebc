package io.grapevine.cache.threads;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

final class EventLoopWarningTest {

    @Test
    void saysOnceWhatToCallOnAnEventLoop() throws Exception {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        Logger logger = (Logger) LoggerFactory.getLogger("io.grapevine.cache.EventLoopWarning");
        log.start();
        logger.addAppender(log);
        Vertx vertx = Vertx.vertx();
        try {
            EventLoopWarning.onWait("Test.wait", "Test.begin");
            assertThat(log.list).isEmpty();
            CompletableFuture<Void> done = new CompletableFuture<>();
            vertx.runOnContext(now -> {
                EventLoopWarning.onWait("Test.wait", "Test.begin");
                EventLoopWarning.onWait("Test.wait", "Test.begin");
                done.complete(null);
            });
            done.get();
        } finally {
            logger.detachAppender(log);
            vertx.close();
        }
        assertThat(log.list).singleElement().satisfies(event -> assertThat(event.getFormattedMessage())
                .startsWith("Test.wait was called on an event loop").contains("allowed: Test.begin, or another thread, as in vertx.executeBlocking"));
    }
}
