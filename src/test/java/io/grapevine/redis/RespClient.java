package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Patience;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Speaks the Redis protocol over a plain socket, and shows replies as text. Each character stands for one byte. */
public final class RespClient implements AutoCloseable {

    final Socket socket;
    private final InputStream in;

    public RespClient(int port) throws IOException {
        this(new Socket("127.0.0.1", port));
    }

    RespClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(Patience.MILLIS);
        socket.setTcpNoDelay(true);
        this.in = new BufferedInputStream(socket.getInputStream());
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** A command as clients send it. */
    public static String command(List<String> arguments) {
        StringBuilder text = new StringBuilder("*" + arguments.size() + "\r\n");
        arguments.forEach(one -> text.append('$').append(one.length()).append("\r\n").append(one).append("\r\n"));
        return text.toString();
    }

    RespClient send(String text) throws IOException {
        socket.getOutputStream().write(bytes(text));
        return this;
    }

    /** Sends a command, and returns its reply. */
    public String ask(String... arguments) throws IOException {
        return send(command(List.of(arguments))).reply();
    }

    /** Splits a line at its spaces, and sends it as a command. */
    public String run(String line) throws IOException {
        return ask(line.split(" "));
    }

    /** As {@link #run}, for a client that may get invalidations at any time, also of writes from before. */
    String runBesidePushes(String line) throws IOException {
        String reply = run(line);
        while (reply.startsWith(">")) {
            reply = reply();
        }
        return reply;
    }

    /** The answer to a command that answers a number, such as {@code TTL}. */
    long number(String line) throws IOException {
        String reply = run(line);
        assertThat(reply).as(line).matches(":-?[0-9]+");
        return Long.parseLong(reply.substring(1));
    }

    /** Reads a reply: a string in quotes, a list in brackets, a push or a set in brackets after {@code >} or {@code ~}, a map in braces, and all else as it was sent. */
    String reply() throws IOException {
        String line = line();
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '+', '-', ':' -> line;
            case '_' -> "null";
            case '$', '=' -> rest.equals("-1") ? "null" : '"' + body(Integer.parseInt(rest)) + '"';
            case '*' -> rest.equals("-1") ? "null" : list(Integer.parseInt(rest)).toString();
            case ',', '#' -> line;
            case '~' -> '~' + list(Integer.parseInt(rest)).toString();
            case '>' -> '>' + list(Integer.parseInt(rest)).toString();
            case '%' -> "{" + String.join(", ", list(2 * Integer.parseInt(rest))) + "}";
            default -> throw new IOException("not a reply: " + line);
        };
    }

    private List<String> list(int size) throws IOException {
        List<String> list = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            list.add(reply());
        }
        return list;
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\r'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("after " + line);
            }
            line.write(next);
        }
        in.read();
        return line.toString(StandardCharsets.ISO_8859_1);
    }

    private String body(int length) throws IOException {
        String body = new String(in.readNBytes(length), StandardCharsets.ISO_8859_1);
        in.readNBytes(2);
        return body;
    }

    /** Whether the node has closed the connection without another word. */
    boolean isClosed() throws IOException {
        try {
            return in.read() < 0;
        } catch (SocketException e) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
