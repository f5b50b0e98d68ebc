package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.config.HostPort;
import io.grapevine.config.NodeConfig;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.ServerSocketState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.transport.Transport;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Where the machine of a client has vanished, the system notices it, and ends the connection. */
@EnabledOnOs(OS.LINUX)
class KeepAliveTest {

    private static final int KEEP_ALIVE_TIMER = 2;
    private static final int FIVE_MINUTES = 30_000;

    static List<Transport> transports() {
        return Stream.of(Transport.NIO, Transport.EPOLL, Transport.IO_URING).filter(Objects::nonNull).filter(Transport::available).toList();
    }

    @ParameterizedTest
    @MethodSource("transports")
    void theSystemAsksSilentClientsAfterFiveMinutes(Transport transport) throws Exception {
        Vertx vertx = Vertx.builder().withTransport(transport).build();
        GrapevineNode node = result(GrapevineNode.start(vertx, NodeConfig.builder("one").gossip("127.0.0.1", 0).http("127.0.0.1", 0).redis("127.0.0.1", 0).build()));
        for (HostPort port : List.of(node.http(), node.redis())) {
            try (Socket client = new Socket("127.0.0.1", port.port())) {
                ServerSocketState state = await().atMost(Patience.TIME)
                        .until(() -> ServerSocketState.of(client), each -> each.timer() == KEEP_ALIVE_TIMER);
                assertThat(state.timerTicks()).as(transport.name()).isBetween(FIVE_MINUTES / 2, FIVE_MINUTES);
            }
        }
        result(node.close());
        result(vertx.close());
    }

    private static <T> T result(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
    }
}
