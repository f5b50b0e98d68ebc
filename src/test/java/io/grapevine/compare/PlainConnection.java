package io.grapevine.compare;

import io.grapevine.compare.ResponseReader.Response;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection through a load balancer, for one call at a time. It never repeats a call. After a failure or
 * {@code Connection: close}, the next call goes to the server that the balancer picks.
 */
final class PlainConnection implements AutoCloseable {

    static final int TIMEOUT_MILLIS = 10_000;

    private final Supplier<Optional<InetSocketAddress>> balancer;
    private final byte[] received = new byte[4_096];
    private ResponseReader reader = new ResponseReader();
    private @Nullable Socket socket;

    PlainConnection(Supplier<Optional<InetSocketAddress>> balancer) {
        this.balancer = balancer;
    }

    /** Without a response, the status is 0, and the body says why. */
    Response call(String request) {
        try {
            Socket open = socket == null ? connect() : socket;
            open.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            Response response = null;
            while (response == null) {
                int count = open.getInputStream().read(received);
                if (count < 0) {
                    throw new EOFException(open.getInetAddress() + " has closed the connection");
                }
                response = reader.add(ByteBuffer.wrap(received, 0, count));
            }
            if (reader.wasLast()) {
                close();
            }
            return response;
        } catch (IOException e) {
            close();
            reader = new ResponseReader();
            return new Response(0, e.toString());
        }
    }

    /** Whether the last response was marked as stale. */
    boolean wasMarked() {
        return reader.wasMarked();
    }

    private Socket connect() throws IOException {
        InetSocketAddress server = balancer.get().orElseThrow(() -> new IOException("no server is ready"));
        Socket opened = new Socket();
        socket = opened;
        opened.setTcpNoDelay(true);
        opened.setSoTimeout(TIMEOUT_MILLIS);
        opened.connect(server, TIMEOUT_MILLIS);
        return opened;
    }

    @Override
    public void close() {
        try {
            if (socket != null) {
                socket.close();
            }
            socket = null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
