package io.grapevine.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grapevine.testkit.Http2Client;
import io.grapevine.testkit.Patience;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client that takes a call to some stage, and stalls there until it is aborted. */
public final class UnfinishedCall implements Closeable {

    public enum Stage {
        IN_HEAD,
        /** Enough of the body was sent to need a lease. A call without a long body is complete. */
        IN_BODY,
        /** The request is complete, and runs or waits. */
        SENT,
        IN_RESPONSE
    }

    /** The first two are for HTTP/1.1 and for the Redis port. */
    public enum Abort {
        CLOSE,
        RESET,
        HTTP2_CLOSE,
        HTTP2_RESET,
        RST_STREAM;

        public boolean isHttp2() {
            return this != CLOSE && this != RESET;
        }
    }

    private static final int PARTIAL_BYTES = 8_000;
    /** Makes every request count in the client buffers, whatever else it holds. */
    private static final String COOKIE = "c".repeat(5_000);

    private final Socket socket = new Socket();
    private final Abort abort;
    private @Nullable Http2Client http2;
    private Http2Client.@Nullable Stream stream;

    public UnfinishedCall(int port, Call call, Stage stage, Abort abort) throws IOException {
        this.abort = abort;
        socket.setReceiveBufferSize(4_096);
        socket.setSoTimeout(Patience.MILLIS);
        socket.setTcpNoDelay(true);
        socket.connect(new InetSocketAddress("127.0.0.1", port));
        byte[] body = call.body().get().getBytes(ISO_8859_1);
        boolean isPartial = stage == Stage.IN_HEAD || stage == Stage.IN_BODY;
        int sentBytes = isPartial ? Math.min(PARTIAL_BYTES, body.length) : body.length;
        if (abort.isHttp2()) {
            sendFrames(call, stage, body, sentBytes);
        } else {
            sendText(call, stage, body, sentBytes);
        }
    }

    /** After {@code RST_STREAM}, the connection stays open. */
    public void abort() throws IOException {
        if (abort == Abort.RST_STREAM) {
            Objects.requireNonNull(http2).cancel(Objects.requireNonNull(stream));
        } else {
            socket.setSoLinger(abort == Abort.RESET || abort == Abort.HTTP2_RESET, 0);
            socket.close();
        }
    }

    /** Keeps an HTTP/2 connection from being idle, while its stream stays stalled. */
    public void keepBusy() {
        try {
            if (http2 != null) {
                http2.ping();
            }
        } catch (IOException e) {
            // The node has closed the connection.
            http2 = null;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private void sendText(Call call, Stage stage, byte[] body, int sentBytes) throws IOException {
        if (!call.isResp()) {
            String head = call.line() + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: " + call.type()
                    + "\r\nContent-Length: " + body.length + "\r\nCookie: " + COOKIE;
            socket.getOutputStream().write((stage == Stage.IN_HEAD ? head : head + "\r\n\r\n").getBytes(ISO_8859_1));
        }
        try {
            socket.getOutputStream().write(body, 0, stage == Stage.IN_HEAD ? 0 : sentBytes);
            if (stage == Stage.IN_RESPONSE) {
                socket.getInputStream().readNBytes(1);
            }
        } catch (SocketException e) {
            // The node does not read a refused body to its end.
        }
    }

    private void sendFrames(Call call, Stage stage, byte[] body, int sentBytes) throws IOException {
        Http2Client client = new Http2Client(socket);
        http2 = client;
        String[] headers = {"content-type", call.type(), "content-length", "" + body.length, "cookie", COOKIE};
        if (stage == Stage.IN_HEAD) {
            stream = client.beginHead(call.line(), headers);
            return;
        }
        Http2Client.Stream opened = client.request(call.line(), body.length > 0, headers);
        stream = opened;
        // Vert.x flushes the head of a response with the first byte of its body.
        client.accept(opened, 1);
        client.send(opened, body, sentBytes);
        client.ping();
        client.readUntil(() -> stage != Stage.IN_RESPONSE || opened.status != 0);
    }
}
