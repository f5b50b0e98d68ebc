package io.grapevine.compare;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import org.jspecify.annotations.Nullable;

/** One connection of a {@link CheckedLoad}, with or without TLS. Only the constructor blocks. */
final class LoadSocket {

    /** Room for several TLS records. */
    private static final int RECORDS_BYTES = 48 << 10;
    /** The JDK copies all that it is asked to write, even if the socket takes only a part. */
    private static final int MAX_WRITE_BYTES = 256 << 10;

    final SocketChannel channel;

    private final @Nullable SSLEngine engine;
    /** Encrypted bytes that have arrived, ready for more; and those that wait to be written. */
    private final ByteBuffer incoming;

    private final ByteBuffer outgoing;
    private ByteBuffer unsent = ByteBuffer.allocate(0);

    LoadSocket(Endpoint server) throws IOException {
        SSLContext tls = server.tls();
        engine = tls == null ? null : tls.createSSLEngine();
        incoming = ByteBuffer.allocate(tls == null ? 0 : RECORDS_BYTES);
        outgoing = ByteBuffer.allocate(tls == null ? 0 : RECORDS_BYTES).flip();
        channel = SocketChannel.open(server.address()).setOption(StandardSocketOptions.TCP_NODELAY, true);
        if (engine != null) {
            handshake(engine);
        }
        channel.configureBlocking(false);
    }

    private void handshake(SSLEngine tls) throws IOException {
        ByteBuffer plain = ByteBuffer.allocate(RECORDS_BYTES);
        tls.setUseClientMode(true);
        tls.beginHandshake();
        while (tls.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            if (tls.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
                tls.getDelegatedTask().run();
            } else if (tls.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                tls.wrap(unsent, outgoing.clear());
                channel.write(outgoing.flip());
            } else if (!decryptRecord(tls, plain) && channel.read(incoming) < 0) {
                throw new EOFException("the server has closed the connection during the TLS handshake");
            }
        }
    }

    /** Begins to send a request. Returns false if {@link #flush} has to send the rest. */
    boolean send(byte[] request) throws IOException {
        unsent = ByteBuffer.wrap(request);
        return flush();
    }

    /** Returns whether the request has been sent completely. */
    boolean flush() throws IOException {
        while (unsent.hasRemaining() || outgoing.hasRemaining()) {
            if (engine != null && !outgoing.hasRemaining()) {
                engine.wrap(unsent, outgoing.clear());
                outgoing.flip();
            }
            ByteBuffer source = engine == null ? unsent : outgoing;
            ByteBuffer piece = source.slice(source.position(), Math.min(source.remaining(), MAX_WRITE_BYTES));
            source.position(source.position() + channel.write(piece));
            if (piece.hasRemaining()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Reads what has arrived, which may be no plain text at all. Returns false if the server has closed the connection.
     *
     * @param plain has room for 64 KiB
     */
    boolean read(ByteBuffer plain) throws IOException {
        if (engine == null) {
            return channel.read(plain) >= 0;
        }
        boolean isOpen = channel.read(incoming) >= 0;
        boolean hasRecord = true;
        while (hasRecord && incoming.position() > 0) {
            hasRecord = decryptRecord(engine, plain);
        }
        return isOpen;
    }

    /** Returns false if no complete record has arrived. */
    private boolean decryptRecord(SSLEngine tls, ByteBuffer plain) throws IOException {
        SSLEngineResult result = tls.unwrap(incoming.flip(), plain);
        incoming.compact();
        return result.getStatus() == SSLEngineResult.Status.OK;
    }
}
