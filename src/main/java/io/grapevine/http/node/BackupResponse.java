package io.grapevine.http.node;

import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.syntax.MediaType;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The body of a backup. Another thread writes it, and blocks until the client has taken each part. The head is sent with the first part. */
final class BackupResponse extends OutputStream {

    private static final int PART_BYTES = 256 << 10;
    /** A client that takes no part for so long is disconnected. */
    private static final long STALLED_SECONDS = 60;

    private final HttpExchange exchange;
    private final Context context;
    private Buffer part = Buffer.buffer();

    /** To be called on the event loop of the exchange. */
    BackupResponse(HttpExchange exchange) {
        this.exchange = exchange;
        this.context = exchange.loop().vertx().getOrCreateContext();
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        part.appendBytes(bytes, offset, length);
        if (part.length() >= PART_BYTES) {
            sendPart();
        }
    }

    private void sendPart() throws IOException {
        Buffer full = part;
        part = Buffer.buffer(PART_BYTES);
        Promise<Void> sent = Promise.promise();
        context.runOnContext(now -> {
            if (exchange.isClosed()) {
                sent.fail("the connection is closed");
            } else {
                begin();
                exchange.watch(exchange.response().write(full)).onComplete(sent);
            }
        });
        try {
            sent.future().toCompletionStage().toCompletableFuture().get(STALLED_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException("the client has closed the connection");
        } catch (TimeoutException e) {
            throw new IOException("the client has read nothing for " + STALLED_SECONDS + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Sends the rest of a complete backup. To be called on the event loop, after the last write. */
    void end() {
        if (!exchange.isClosed()) {
            begin();
            exchange.watch(exchange.response().end(part));
        }
    }

    private void begin() {
        if (!exchange.response().headWritten()) {
            exchange.header(HttpHeaders.CACHE_CONTROL, "no-store").beginStream(MediaType.BYTES);
        }
    }
}
