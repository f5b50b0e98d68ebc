package io.grapevine.tools.transfer;

import io.grapevine.base.Reason;
import io.grapevine.tools.transfer.ServerReply.Kind;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** A blocking connection to one server, in RESP2. One thread may send while another one reads. */
final class RespConnection implements Closeable {

    /** More than any value that a node can hold. */
    static final int MAX_REPLY_BYTES = 72 << 20;
    private static final int BUFFER_BYTES = 65_536;
    private static final int MAX_DEPTH = 16;

    private final String name;
    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final byte[] received = new byte[BUFFER_BYTES];
    private final byte[] unsent = new byte[BUFFER_BYTES];
    private int readPosition;
    private int readLimit;
    private int unsentCount;
    /** How many more bytes of the current reply are kept; negative once it is too large. */
    private long budgetBytes;
    /** True for a plain connection until the first reply: a server that takes only TLS just closes it. */
    private boolean mayNeedTls;

    private RespConnection(String name, Socket socket) throws IOException {
        this.name = name;
        this.socket = socket;
        this.in = socket.getInputStream();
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
        return readAtMost(MAX_REPLY_BYTES);
    }

    /** Reads a reply, and discards it if its strings have more bytes. */
    ServerReply readAtMost(int maxBytes) throws IOException {
        try {
            budgetBytes = maxBytes;
            ServerReply reply = read(0);
            mayNeedTls = false;
            return budgetBytes >= 0 ? reply : new ServerReply(Kind.TOO_LARGE,
                    ("its value has at least " + Words.bytes(maxBytes - budgetBytes) + ", which is too large to copy").getBytes(StandardCharsets.UTF_8), List.of());
        } catch (IOException e) {
            throw lost(e);
        }
    }

    private IOException lost(IOException cause) {
        return new IOException("the connection to " + name + " is lost: " + Reason.of(cause) + (mayNeedTls ? "; if the server takes TLS, use rediss://" : ""), cause);
    }

    private ServerReply read(int depth) throws IOException {
        int type = next();
        if ("+-:$*".indexOf(type) < 0 || depth > MAX_DEPTH) {
            throw new TransferException(name + " does not answer in the protocol of Redis; allowed: its Redis port, with rediss:// if that takes TLS");
        }
        ServerReply line = new ServerReply(type == '-' ? Kind.ERROR : Kind.TEXT, readLine(), List.of());
        if (type != '$' && type != '*') {
            return line;
        }
        long length = line.number();
        if (length < 0) {
            return ServerReply.NULL;
        } else if (type == '$') {
            return new ServerReply(Kind.TEXT, readBulk(length), List.of());
        }
        List<ServerReply> items = new ArrayList<>();
        while (items.size() < length) {
            items.add(read(depth + 1));
        }
        return new ServerReply(Kind.ARRAY, new byte[0], items);
    }

    private byte[] readLine() throws IOException {
        byte[] line = new byte[24];
        int length = 0;
        for (int each = next(); each != '\r' && length < BUFFER_BYTES; each = next()) {
            line = length < line.length ? line : Arrays.copyOf(line, 2 * length);
            line[length++] = (byte) each;
        }
        next();
        return Arrays.copyOf(line, length);
    }

    private byte[] readBulk(long length) throws IOException {
        budgetBytes -= Math.min(length, Integer.MAX_VALUE);
        byte[] bytes = new byte[budgetBytes < 0 ? 0 : (int) length];
        int buffered = (int) Math.min(length, readLimit - readPosition);
        if (budgetBytes < 0) {
            in.skipNBytes(length - buffered);
        } else {
            System.arraycopy(received, readPosition, bytes, 0, buffered);
            in.readNBytes(bytes, buffered, bytes.length - buffered);
        }
        readPosition += buffered;
        // If the bytes have ended early, these fail.
        next();
        next();
        return bytes;
    }

    private int next() throws IOException {
        if (readPosition == readLimit) {
            int count = in.read(received);
            if (count < 0) {
                throw new EOFException("the server has closed it");
            }
            readPosition = 0;
            readLimit = count;
        }
        return received[readPosition++] & 0xff;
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
