package io.grapevine.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Patience;
import io.grapevine.testkit.TestCertificate;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.SocketFactory;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts handshakes instead of measuring time, so that it holds on a busy machine. */
final class HandshakeQueueTest {

    private static final int CLIENTS = 100;
    private static final int HANDSHAKE_RECORD = 22;

    private final AtomicInteger startedCount = new AtomicInteger();

    @Test
    void aRequestOvertakesTheHandshakesOfACrowd(@TempDir Path directory) throws Exception {
        TestCertificate authority = TestCertificate.authority("ca");
        authority.issue("server").write(directory);
        TlsFiles files = new TlsFiles(directory.resolve("tls.crt"), directory.resolve("tls.key"), null);
        SSLEngine engine = authority.client(null).createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);

        CompletableFuture<Integer> startedBefore = new CompletableFuture<>();
        List<Socket> crowd = new ArrayList<>();
        try (TlsPort port = new TlsPort(
                        ServerTls.load("alpha", files, true), () -> startedBefore.complete(startedCount.get()));
                Socket connected = port.connect(SocketFactory.getDefault())) {
            while (crowd.size() < CLIENTS) {
                crowd.add(port.connect(SocketFactory.getDefault()));
            }
            Patience.soon().until(() -> port.accepted.size() > CLIENTS);
            port.accepted.forEach(channel -> requestAtFirstHandshake(channel, connected));
            // The loop sends the hellos itself, so its next poll finds all of them.
            port.loop
                    .submit(() -> {
                        for (Socket client : crowd) {
                            client.getOutputStream().write(hello.array(), 0, hello.position());
                        }
                        return true;
                    })
                    .sync();

            assertThat(startedBefore.get(Patience.SECONDS, TimeUnit.SECONDS))
                    .isBetween(1, 3 * HandshakeQueue.MAX_PER_TURN);
            for (Socket client : crowd) {
                assertThat(client.getInputStream().read()).isEqualTo(HANDSHAKE_RECORD);
            }
        } finally {
            for (Socket client : crowd) {
                client.close();
            }
        }
    }

    private void requestAtFirstHandshake(Channel channel, Socket connected) {
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object bytes, ChannelPromise promise) throws IOException {
                if (startedCount.incrementAndGet() == 1) {
                    connected.getOutputStream().write(new byte[] {'P', 'I', 'N', 'G', '\n'});
                }
                context.write(bytes, promise);
                context.pipeline().remove(this);
            }
        });
    }
}
