package io.grapevine.http.blobs;

import io.grapevine.blobs.BlobDownload;
import io.grapevine.http.exchange.HttpExchange;
import io.netty.util.AsciiString;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;

/** Sends the content of a blob, no faster than the client takes it. Used on the event loop of the request. */
final class BlobResponse {

    /** How many buffers the connection has not passed on to the system. Vert.x itself would take 16 of them, which are 4 MiB for each slow client. */
    private static final int MAX_WAITING = 2;

    private final HttpExchange exchange;
    private final BlobDownload download;
    private int waiting;
    /** Whether the next bytes are read when fewer buffers wait. */
    private boolean isFull;

    BlobResponse(HttpExchange exchange, BlobDownload download) {
        this.exchange = exchange;
        this.download = download;
    }

    /** Answers as soon as the first bytes are there, so that a blob that cannot be read is an error and not a broken answer. */
    void begin(int status, AsciiString contentType, long length) {
        exchange.onClose(download::close);
        download.next().onComplete(first -> {
            if (first.failed()) {
                download.close();
                if (!exchange.isClosed()) {
                    exchange.response().headers().remove(HttpHeaders.ETAG).remove(HttpHeaders.CONTENT_RANGE).remove(HttpHeaders.CACHE_CONTROL);
                    BlobApi.refuse(exchange, first.cause());
                }
            } else if (!exchange.isClosed()) {
                exchange.beginBody(status, contentType, length);
                send(first.result());
            }
        });
    }

    /** @param next null at the end */
    private void send(Buffer next) {
        HttpServerResponse response = exchange.response();
        if (exchange.isClosed()) {
            download.close();
        } else if (next == null) {
            download.close();
            exchange.endBody();
        } else {
            waiting++;
            exchange.watch(response.write(next)).onComplete(written -> onWritten());
            isFull = waiting >= MAX_WAITING;
            if (!isFull) {
                sendNext();
            }
        }
    }

    private void onWritten() {
        waiting--;
        // After an error the connection closes, and with it the download.
        if (isFull && !exchange.isClosed()) {
            isFull = false;
            sendNext();
        }
    }

    private void sendNext() {
        download.next().onComplete(next -> {
            if (next.succeeded()) {
                send(next.result());
            } else {
                download.close();
                exchange.cutBody();
            }
        });
    }
}
