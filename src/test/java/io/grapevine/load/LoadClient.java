package io.grapevine.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Patience;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** One connection of {@link RouteLoad}. It throws unless its response is whole, and the next one follows it exactly. */
final class LoadClient implements AutoCloseable {

    private static final int KEPT_BYTES = 300;

    /** @param start of the body */
    record Response(int status, long length, String start) {
        boolean hasWaitedInVain() {
            return start.contains("client buffers");
        }
    }

    private final Socket socket = new Socket();
    private final DataInputStream in;
    private final byte[] buffer = new byte[64 << 10];
    private long length;
    private String start = "";
    private String end = "";

    LoadClient(InetSocketAddress address) throws IOException {
        socket.setReceiveBufferSize(128 << 10);
        socket.setSoTimeout(Patience.MILLIS);
        socket.setTcpNoDelay(true);
        socket.connect(address, Patience.MILLIS);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    void signIn(String token) throws IOException {
        send(LimitCalls.command("AUTH", token).getBytes(ISO_8859_1));
        assertThat(line()).isEqualTo("+OK");
    }

    /** Returns when the response has begun. */
    void send(byte[] request) throws IOException {
        try {
            socket.getOutputStream().write(request);
        } catch (SocketException e) {
            // The node does not read a refused body to its end. Its response still has to arrive.
        }
        in.mark(1);
        in.readByte();
        in.reset();
    }

    Response readHttp() throws IOException {
        int status = Integer.parseInt(line().substring(9, 12));
        Map<String, String> headers = new HashMap<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            String[] parts = line.toLowerCase(Locale.ROOT).split(": ?", 2);
            headers.put(parts[0], parts[1]);
        }
        if (headers.containsKey("transfer-encoding")) {
            for (int size = -1; size != 0; ) {
                size = Integer.parseInt(line(), 16);
                read(size);
                assertThat(line()).isEmpty();
                if (end.contains("\"kind\":\"listed\"")) {
                    // A change feed has no end.
                    return new Response(status, length, start);
                }
            }
        } else {
            read(Long.parseLong(headers.getOrDefault("content-length", "0")));
        }
        if (!"close".equals(headers.get("connection"))) {
            send(Call.of("next", "GET /health/live").encode(""));
            assertThat(line()).isEqualTo("HTTP/1.1 200 OK");
        }
        return new Response(status, length, start);
    }

    Response readResp() throws IOException {
        String first = readValue();
        send("PING\r\n".getBytes(ISO_8859_1));
        assertThat(line()).isEqualTo("+PONG");
        int status = first.startsWith("-TRYAGAIN") ? 503 : first.startsWith("-") ? 400 : 200;
        return new Response(status, length + first.length(), first.substring(0, Math.min(first.length(), KEPT_BYTES)));
    }

    private String readValue() throws IOException {
        String line = line();
        if (line.startsWith("*")) {
            for (int left = Integer.parseInt(line.substring(1)); left > 0; left--) {
                readValue();
            }
        } else if (line.startsWith("$") && !line.equals("$-1")) {
            read(Long.parseLong(line.substring(1)));
            assertThat(line()).isEmpty();
        }
        return line;
    }

    private void read(long count) throws IOException {
        for (long left = count; left > 0; ) {
            int some = (int) Math.min(left, buffer.length);
            in.readFully(buffer, 0, some);
            int kept = Math.min(some, KEPT_BYTES);
            start = length == 0 ? new String(buffer, 0, kept, ISO_8859_1) : start;
            end = new String(buffer, some - kept, kept, ISO_8859_1);
            length += some;
            left -= some;
        }
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) {
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
