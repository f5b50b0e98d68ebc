package io.grapevine.net.tcp;

import io.grapevine.node.StreamCommand;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encodes and writes long frames within a budget, so that the memory for a large value does not grow with the number
 * of peers that fetch it. Used only on the event loop of the streams.
 *
 * <p>A frame waits until it fits beside the others, or until those take little of the budget. A peer that does not
 * read keeps its share until the idle timeout closes its connection.
 */
final class LongFrames {

    private static final Logger LOG = LoggerFactory.getLogger(LongFrames.class);

    /** Netty copies what is written to direct memory, so a frame is written in batches of this size. */
    private static final int BATCH_BYTES = 256 << 10;

    private record Transfer(Stream stream, StreamCommand.Send send, Promise<Void> sent) {}

    private final Context context;
    private final long maxBytes;
    /** At most one for each stream, the oldest first. */
    private final List<Transfer> waiting = new ArrayList<>();

    /** Those that count towards {@link #usedBytes}. */
    private final Map<Stream, Transfer> running = new HashMap<>();

    private long usedBytes;

    LongFrames(Context context, long maxBytes) {
        this.context = context;
        this.maxBytes = maxBytes;
    }

    /** Completes when the last bytes are queued for the socket. Fails if the stream has ended, or has to end. */
    Future<Void> send(Stream stream, StreamCommand.Send send) {
        Transfer transfer = new Transfer(stream, send, Promise.promise());
        waiting.add(transfer);
        startWaiting();
        return transfer.sent.future();
    }

    /** Frees the share of a stream at once, whatever becomes of the writes that its socket has queued. */
    void onEnded(Stream stream) {
        waiting.removeIf(transfer -> transfer.stream == stream);
        release(stream);
    }

    private void release(Stream stream) {
        Transfer transfer = running.remove(stream);
        if (transfer != null) {
            usedBytes -= transfer.send.expectedBytes();
            context.runOnContext(next -> startWaiting());
        }
    }

    private void startWaiting() {
        for (Iterator<Transfer> transfers = waiting.iterator(); transfers.hasNext(); ) {
            Transfer transfer = transfers.next();
            long bytes = transfer.send.expectedBytes();
            if (usedBytes + bytes <= maxBytes || usedBytes <= maxBytes / 4) {
                transfers.remove();
                running.put(transfer.stream, transfer);
                usedBytes += bytes;
                encode(transfer);
            }
        }
    }

    private void encode(Transfer transfer) {
        // Many peers may ask for one large value at once. Those that have given up must not cost the others time.
        context.executeBlocking(() -> transfer.stream.isClosed() ? new byte[0] : transfer.send.body())
                .onFailure(e -> LOG.warn("a frame for stream {} cannot be encoded", transfer.stream.number(), e))
                .onComplete(body -> write(transfer, body, 0), e -> finish(transfer, Future.failedFuture(e)));
    }

    private void write(Transfer transfer, byte[] body, int from) {
        int to = Math.min(body.length, from + BATCH_BYTES);
        Future<Void> written = transfer.stream.send(body, from, to);
        if (to == body.length) {
            finish(transfer, written.failed() ? written : Future.succeededFuture());
        } else {
            written.onComplete(
                    done -> context.runOnContext(next -> write(transfer, body, to)), e -> finish(transfer, written));
        }
    }

    private void finish(Transfer transfer, Future<Void> result) {
        release(transfer.stream);
        transfer.sent.handle(result);
    }
}
