package io.grapevine.http.exchange;

import io.grapevine.base.TransferRate;
import io.grapevine.net.tls.BufferBudget;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Aborts the responses that their clients do not read. For one event loop.
 *
 * <p>{@code ConnectionTimeout} only sees the socket, which other streams of HTTP/2 may keep busy. So each stream has
 * the same limits here. With both protocols, a shorter timeout applies while others lack the memory that a response
 * holds.
 */
final class ResponseTimeouts {

    /** A longer gap between two checks is a pause of this node, for which no client is to blame. */
    static final long MAX_STEP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final BufferBudget budget = BufferBudget.ofProcess();
    private final long timeoutNanos;
    private final long stallNanos;
    private final Map<HttpExchange, Transfer> transfers = new LinkedHashMap<>();
    private long checkedNanos = System.nanoTime();
    private long deniedLeaseCount = budget.deniedCount();
    private long deniedRequestCount = RequestQuota.deniedCount();
    private boolean isBudgetShort;
    private boolean isQuotaShort;

    ResponseTimeouts(HttpSettings settings) {
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(settings.idleTimeoutMillis());
        this.stallNanos = TimeUnit.MILLISECONDS.toNanos(settings.stallTimeoutMillis());
    }

    void add(HttpExchange exchange) {
        transfers.put(exchange, new Transfer(exchange));
    }

    void remove(HttpExchange exchange) {
        transfers.remove(exchange);
    }

    /** Whether a lease was waiting, or had been denied, in the second before the last check. */
    boolean isBudgetShort() {
        return isBudgetShort;
    }

    /** Called once a second. */
    void check(long nanos) {
        long stepNanos = Math.min(nanos - checkedNanos, MAX_STEP_NANOS);
        checkedNanos = nanos;
        isBudgetShort = budget.waitingCount() > 0 || deniedLeaseCount != budget.deniedCount();
        isQuotaShort = deniedRequestCount != RequestQuota.deniedCount() || !RequestQuota.hasRoomForBurst();
        deniedLeaseCount = budget.deniedCount();
        deniedRequestCount = RequestQuota.deniedCount();

        List<Transfer> all = List.copyOf(transfers.values());
        all.forEach(transfer -> transfer.measure(stepNanos));
        List<Transfer> overdue = all.stream().filter(Transfer::isOverdue).toList();
        Set<Channel> stalled = new HashSet<>();
        overdue.forEach(transfer -> stalled.add(transfer.exchange.channel()));
        for (Transfer transfer : all) {
            // These requests would take the memory next, and most likely stall in turn.
            if (stalled.contains(transfer.exchange.channel())) {
                transfer.exchange.memory().refuseIfWaiting();
            }
        }
        overdue.forEach(Transfer::abort);
    }

    /** The progress of one response since it has had to wait for its client. */
    private final class Transfer {

        private final HttpExchange exchange;
        private long ownPosition;
        private long connectionPosition;
        private boolean isWaiting;
        private long sentBytes;
        private long waitedNanos;
        private long stalledNanos;
        private boolean isAborted;

        Transfer(HttpExchange exchange) {
            this.exchange = exchange;
        }

        void measure(long stepNanos) {
            long bytes = takeProgress();
            boolean wasWaiting = isWaiting;
            isWaiting = isAborted || exchange.waitsForClient();
            if (wasWaiting && isWaiting) {
                sentBytes += bytes;
                waitedNanos += stepNanos;
                stalledNanos = bytes == 0 ? stalledNanos + stepNanos : 0;
            } else {
                restart();
            }
        }

        private long takeProgress() {
            long ownBefore = ownPosition;
            long connectionBefore = connectionPosition;
            Http2Streams streams = Http2Streams.of(exchange.channel());
            if (streams == null) {
                ChannelOutboundBuffer unsent = exchange.channel().unsafe().outboundBuffer();
                ownPosition = exchange.response().bytesWritten()
                        - (unsent == null ? 0 : unsent.totalPendingWriteBytes() - unsent.currentProgress());
                return ownPosition - ownBefore;
            }
            ownPosition = streams.sentBytes(exchange.streamId());
            connectionPosition = streams.sentBytes();
            // A stream with an open window only waits for its turn on the connection.
            return streams.hasWindow(exchange.streamId())
                    ? connectionPosition - connectionBefore
                    : ownPosition - ownBefore;
        }

        boolean isOverdue() {
            boolean isHttp2 = exchange.isHttp2();
            boolean blocksOthers = isBudgetShort && exchange.memory().hasLease() || isQuotaShort && isHttp2;
            if (blocksOthers && stalledNanos >= stallNanos) {
                return true;
            }
            return isHttp2
                    && (stalledNanos >= timeoutNanos || TransferRate.isTooSlow(sentBytes, waitedNanos, timeoutNanos));
        }

        void abort() {
            if (isAborted) {
                // The socket has not even taken the reset.
                HttpLoop.abort(exchange.channel());
            } else {
                isAborted = true;
                restart();
                exchange.abort();
            }
        }

        private void restart() {
            sentBytes = 0;
            waitedNanos = 0;
            stalledNanos = 0;
        }
    }
}
