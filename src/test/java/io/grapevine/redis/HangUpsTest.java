package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.net.tls.ServerTls;
import io.grapevine.net.tls.TlsFiles;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestCertificate;
import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Some clients hang up at any moment. Others, which share an event loop with them, notice nothing. */
@ParameterizedClass
@CsvSource({"epoll,false", "nio,false", "io_uring,false", "epoll,true"})
final class HangUpsTest {

    private static final int HASTY_CLIENTS = 3;
    private static final int HANG_UPS = TestSize.of(60, 300);
    private static final int STEADY_CLIENTS = 3;

    private static final TestCertificate AUTHORITY = TestCertificate.authority("ca");

    private final String transport;
    private final boolean isSecure;
    @AutoClose
    private final ServedRedis node;

    HangUpsTest(String transport, boolean isSecure, @TempDir Path directory) throws Exception {
        this.transport = transport;
        this.isSecure = isSecure;
        AUTHORITY.issue("server").write(directory);
        TlsFiles files = new TlsFiles(directory.resolve("tls.crt"), directory.resolve("tls.key"), null);
        this.node = ServedRedis.startOn(transport, isSecure ? ServerTls.load("alpha", files, false) : null);
    }

    private RespClient client() throws IOException {
        return isSecure ? new RespClient(AUTHORITY.client(null).getSocketFactory().createSocket("127.0.0.1", node.port())) : node.client();
    }

    /** Where the machine has no io_uring, its test runs with epoll. */
    @Test
    void infoNamesTheKindOfSockets() throws IOException {
        try (RespClient client = client()) {
            assertThat(client.run("INFO server").lines()).containsAnyOf("multiplexing_api:" + transport, "multiplexing_api:epoll");
        }
    }

    @Slow
    @Test
    void eachClientGetsItsOwnAnswers() throws Exception {
        // A TLS handshake costs ten times as much as the rest.
        int hangUps = isSecure ? TestSize.atMost(20, HANG_UPS) : HANG_UPS;
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        CountDownLatch hasty = new CountDownLatch(HASTY_CLIENTS);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < HASTY_CLIENTS; i++) {
            threads.add(start(failures, () -> {
                for (int j = 0; j < hangUps; j++) {
                    try (RespClient client = client()) {
                        client.send("ECHO secret-of-another\r\n");
                    }
                }
                hasty.countDown();
            }));
        }
        for (int i = 0; i < STEADY_CLIENTS; i++) {
            String own = "client-" + i;
            threads.add(start(failures, () -> {
                try (RespClient client = client()) {
                    do {
                        assertThat(client.run("ECHO " + own)).isEqualTo('"' + own + '"');
                    } while (hasty.getCount() > 0 && failures.isEmpty());
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(failures).isEmpty();
    }

    /** Their connections are reset while the command is on its way, half there, or waiting. */
    @Test
    void noConnectionStays() throws IOException {
        List<String> last = List.of("BLPOP jobs 0\r\n", "*2\r\n$4\r\nECHO\r\n$100\r\nhalf", "CLIENT REPLY OFF\r\n", "SUBSCRIBE news\r\n");
        int count = TestSize.of(40, 200);
        try (RespClient steady = client()) {
            for (int i = 0; i < count; i++) {
                try (RespClient gone = client()) {
                    gone.send(last.get(i % last.size()));
                    gone.socket.setSoLinger(true, 0);
                }
            }
            // Some may still have to be accepted.
            await().atMost(Patience.TIME).until(() -> steady.run("INFO stats").contains("total_connections_received:" + (count + 1) + "\r\n"));
            await().atMost(Patience.TIME).until(() -> steady.run("CLIENT LIST").lines().filter(line -> line.contains("id=")).count() == 1);
            assertThat(steady.run("RPUSH jobs job")).isEqualTo(":1");
            assertThat(steady.run("LLEN jobs")).as("nobody is left who could take it").isEqualTo(":1");
        }
    }

    /** The node has read the last commands, but the client resets its connection before they have run. */
    @Test
    void aClosedConnectionDoesNotBeginToWait() throws IOException {
        try (RespClient steady = client()) {
            assertThat(steady.ask("SET", "large", "x".repeat(190_000))).isEqualTo("+OK");
            try (RespClient gone = client()) {
                // These replies are more than may be unsent, so the commands behind them are held up.
                gone.send("GET large\r\n".repeat(500) + "BLPOP jobs 0\r\n");
                assertThat(gone.socket.getInputStream().read()).isEqualTo('$');
                gone.socket.setSoLinger(true, 0);
            }
            await().atMost(Patience.TIME).until(() -> steady.run("CLIENT LIST").lines().filter(line -> line.contains("id=")).count() == 1);
            // Each round trip gives the closed connection a turn, in which it could run one of its commands.
            for (int i = 0; i < 500; i++) {
                assertThat(steady.run("RPUSH jobs job")).isEqualTo(":1");
                assertThat(steady.run("LPOP jobs")).as("nobody is left who could take it").isEqualTo("\"job\"");
            }
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    private static Thread start(Queue<Throwable> failures, Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException | RuntimeException | Error e) {
                failures.add(e);
            }
        });
        thread.start();
        return thread;
    }
}
