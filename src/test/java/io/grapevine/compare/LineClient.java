package io.grapevine.compare;

import io.grapevine.redis.RespClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A connection to a Redis port on loopback, for commands whose replies have one line. */
final class LineClient implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 60_000;

    private final Socket socket;
    private final BufferedReader replies;

    LineClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    /** Returns the reply, which begins with {@code -} if it is an error. */
    String call(String... command) throws IOException {
        socket.getOutputStream().write(RespClient.bytes(RespClient.command(List.of(command))));
        String reply = replies.readLine();
        if (reply == null) {
            throw new IOException("the connection has ended");
        }
        return reply;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
