package io.grapevine.tools.cli;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;

/** What a node answered. */
final class Answer implements AutoCloseable {

    private final HttpURLConnection connection;
    private final String node;
    private final int status;

    Answer(HttpURLConnection connection, String node, int status) {
        this.connection = connection;
        this.node = node;
        this.status = status;
    }

    int status() {
        return status;
    }

    /** The URL of the node that answered. */
    String node() {
        return node;
    }

    /** A header; empty if there is none. */
    String header(String name) {
        String value = connection.getHeaderField(name);
        return value == null ? "" : value;
    }

    InputStream body() throws IOException {
        InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream();
        return body == null ? InputStream.nullInputStream() : body;
    }

    /** Reads the whole body. Java reports no error if a connection ends before a body of known length does, so this counts. */
    byte[] bytes() throws IOException {
        try (InputStream in = body()) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            in.transferTo(bytes);
            long length = connection.getContentLengthLong();
            if (status < 400 && length > bytes.size()) {
                throw new EOFException("the connection ended after " + bytes.size() + " of " + length + " bytes");
            }
            return bytes.toByteArray();
        }
    }

    String text() throws IOException {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    /** Reads what is left, so that the connection can be used again. */
    @Override
    public void close() {
        try (InputStream in = body()) {
            in.readNBytes(1 << 16);
        } catch (IOException | UncheckedIOException e) {
            connection.disconnect();
        }
    }

    /** Ends the connection, for an answer without an end. */
    void cut() {
        connection.disconnect();
    }
}
