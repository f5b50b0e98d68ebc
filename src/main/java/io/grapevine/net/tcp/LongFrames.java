package io.grapevine.net.tcp;

import io.grapevine.node.Frame;
import io.grapevine.node.StreamCommand;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encodes, writes and decodes long frames within one budget, so that the memory for a large value does not grow with
 * the number of peers that fetch or send it. Used only on the event loop of the streams.
 *
 * <p>A frame waits until it fits beside the others, or until those take little of the budget. A peer that does not
 * read keeps its share until the idle timeout closes its connection.
 */
final class LongFrames {

    private static final Logger LOG = LoggerFactory.getLogger(LongFrames.class);

    /** Netty copies what is written to direct memory, so a frame is written in batches of this size. */
    private static final int BATCH_BYTES = 256 << 10;

    private record Share(long bytes, Promise<Void> granted) {}

    private record Transfer(Stream stream, StreamCommand.Send send, Promise<Void> sent) {}

    private final Context context;
    private final long maxBytes;
    /** At most one for each stream and direction, the oldest first. */
    private final List<Share> waiting = new ArrayList<>();

    private final Map<Stream, Share> sending = new HashMap<>();

    private long usedBytes;

    LongFrames(Context context, long maxBytes) {
        this.context = context;
        this.maxBytes = maxBytes;
    }

    /** Completes when the last bytes are queued for the socket. Fails if the stream has ended, or has to end. */
    Future<Void> send(Stream stream, StreamCommand.Send send) {
        Transfer transfer = new Transfer(stream, send, Promise.promise());
        Share share = request(send.expectedBytes());
        sending.put(stream, share);
        share.granted.future().onSuccess(granted -> encode(transfer));
        return transfer.sent.future();
    }

    /** Runs a decoder on a worker thread, once there is room for the copy that it makes of its frame. */
    Future<Frame> decode(int frameBytes, Callable<Frame> decoder) {
        Share share = request(frameBytes);
        return share.granted
                .future()
                .compose(granted -> context.executeBlocking(decoder))
                .andThen(decoded -> release(share));
    }

    /** Frees the share of a stream at once, whatever becomes of the writes that its socket has queued. */
    void stopSending(Stream stream) {
        Share share = sending.remove(stream);
        if (share != null) {
            release(share);
        }
    }

    private Share request(long bytes) {
        Share share = new Share(bytes, Promise.promise());
        waiting.add(share);
        grantWaiting();
        return share;
    }

    private void release(Share share) {
        if (!waiting.remove(share)) {
            usedBytes -= share.bytes;
            context.runOnContext(next -> grantWaiting());
        }
    }

    private void grantWaiting() {
        for (Share share : List.copyOf(waiting)) {
            boolean fits = usedBytes + share.bytes <= maxBytes || usedBytes <= maxBytes / 4;
            if (fits && waiting.remove(share)) {
                usedBytes += share.bytes;
                share.granted.complete();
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
        stopSending(transfer.stream);
        transfer.sent.handle(result);
    }
}
