package io.grapevine.tools.transfer;

import io.grapevine.base.Reason;
import io.grapevine.net.replies.MalformedReplyException;
import io.grapevine.net.replies.RespParser;
import io.grapevine.net.replies.ServerReply;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** A blocking connection to one server, in RESP2. One thread may send while another one reads. */
final class RespConnection implements Closeable {

    private static final int BUFFER_BYTES = 65_536;

    private final String name;
    private final Socket socket;
    private final RespParser replies;
    private final OutputStream out;
    private final byte[] unsent = new byte[BUFFER_BYTES];
    private int unsentCount;
    /** True for a plain connection until the first reply: a server that takes only TLS just closes it. */
    private boolean mayNeedTls;

    private RespConnection(String name, Socket socket) throws IOException {
        this.name = name;
        this.socket = socket;
        this.replies = new RespParser(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES), BUFFER_BYTES);
        this.out = socket.getOutputStream();
        this.mayNeedTls = !(socket instanceof SSLSocket);
    }

    /**
     * @param tls null for a connection without TLS
     * @param serverName the name that the server's certificate must have
     */
    static RespConnection open(InetSocketAddress address, @Nullable SSLSocketFactory tls, String serverName, int timeoutMillis) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()), timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            if (tls == null) {
                return new RespConnection(shown(address), socket);
            }
            SSLSocket secure = (SSLSocket) tls.createSocket(socket, serverName, address.getPort(), true);
            SSLParameters parameters = secure.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secure.setSSLParameters(parameters);
            secure.startHandshake();
            return new RespConnection(shown(address), secure);
        } catch (IOException e) {
            socket.close();
            boolean isMisnamed = String.valueOf(e.getMessage()).matches("(?s).*No (subject alternative|name matching).*");
            throw new IOException("cannot connect to " + shown(address) + (tls == null ? "" : " with TLS") + ": " + Reason.of(e)
                    + (isMisnamed ? "; if the certificate has another name, add ?serverName=NAME to the URL" : ""), e);
        }
    }

    static String shown(InetSocketAddress address) {
        String host = address.getHostString();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.getPort();
    }

    String name() {
        return name;
    }

    /** Sends a command, and returns its reply. No other one may be outstanding. */
    ServerReply call(Object... words) throws IOException {
        send(Arrays.asList(words));
        flush();
        return read();
    }

    /** @param words bytes, or anything else as its text */
    void send(List<?> words) throws IOException {
        write(("*" + words.size() + "\r\n").getBytes(StandardCharsets.US_ASCII));
        for (Object word : words) {
            byte[] bytes = word instanceof byte[] given ? given : word.toString().getBytes(StandardCharsets.UTF_8);
            write(("$" + bytes.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
            write(bytes);
            write(new byte[] {'\r', '\n'});
        }
    }

    private void write(byte[] bytes) throws IOException {
        for (int from = 0; from < bytes.length; ) {
            if (unsentCount == unsent.length) {
                flush();
            }
            int count = Math.min(bytes.length - from, unsent.length - unsentCount);
            System.arraycopy(bytes, from, unsent, unsentCount, count);
            unsentCount += count;
            from += count;
        }
    }

    void flush() throws IOException {
        try {
            out.write(unsent, 0, unsentCount);
            unsentCount = 0;
        } catch (IOException e) {
            throw lost(e);
        }
    }

    ServerReply read() throws IOException {
        return readAtMost(ServerReply.MAX_BYTES);
    }

    /** Reads a reply, and discards it if its strings have more bytes. */
    ServerReply readAtMost(int maxBytes) throws IOException {
        try {
            ServerReply reply = ServerReply.read(replies, maxBytes, bytes -> "its value has at least " + Words.bytes(bytes) + ", which is too large to copy");
            mayNeedTls = false;
            return reply;
        } catch (MalformedReplyException e) {
            throw new TransferException(name + " does not answer in the protocol of Redis; allowed: its Redis port, with rediss:// if that takes TLS");
        } catch (EOFException e) {
            throw lost(new EOFException("the server has closed it"));
        } catch (IOException e) {
            throw lost(e);
        }
    }

    private IOException lost(IOException cause) {
        return new IOException("the connection to " + name + " is lost: " + Reason.of(cause) + (mayNeedTls ? "; if the server takes TLS, use rediss://" : ""), cause);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // Nothing more is expected of it.
        }
    }
}
