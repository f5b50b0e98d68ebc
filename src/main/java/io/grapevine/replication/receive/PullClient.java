package io.grapevine.replication.receive;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.Pull;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.protocol.ReplicationMessage.StreamRefused;
import io.grapevine.protocol.WireSizes;
import io.grapevine.replication.common.DotSet;
import io.grapevine.replication.common.ReplicationOutput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Fetches entries from peers by {@link Pull} requests: a few small ones by datagram, many or large ones over a stream. */
public final class PullClient {

    /** The most dots in one frame, fewer if they have hundreds of origins. The next frame follows the last answer to this one. */
    public static final int DOTS_PER_FRAME = 8_192;

    private static final int MAX_DOTS_PER_DATAGRAM = 32;
    /** Well below the 10 s after which a peer closes a silent stream. */
    private static final long IDLE_NANOS = 5_000_000_000L;

    private static final int MAX_IDLE = 16;
    private static final int OVERHEAD_BYTES = 16;
    /** The most bytes of a dot with an origin of its own. */
    private static final int DOT_BYTES = Origin.BYTES + 12;

    private final ReplicationOutput wire;
    private final int payloadBytes;
    private final Map<Integer, PullListener> listeners = new LinkedHashMap<>();
    private final Map<Long, PullStream> streams = new LinkedHashMap<>();
    /** At most one for each peer. */
    private final Map<Address, IdleStream> idle = new LinkedHashMap<>();

    private int lastRequest;

    private record IdleStream(long stream, long sinceNanos) {}

    private static final class PullStream {
        final Address to;
        final PullListener listener;
        /**
         * The dots that were not requested yet. They are split into frames one at a time, because a peer can name any number of
         * dots in a few bytes.
         */
        final DotSet rest = new DotSet();
        final List<Dot> have;
        boolean asked;

        PullStream(Address to, PullListener listener, List<Dots> dots, List<Dot> have) {
            this.have = have;
            this.to = to;
            this.listener = listener;
            dots.forEach(of -> rest.addAll(of.origin(), of.numbers()));
        }
    }

    public PullClient(ReplicationOutput wire, int payloadBytes) {
        this.wire = wire;
        this.payloadBytes = payloadBytes;
    }

    /** The most dots in one datagram, whatever their origins. */
    public int dotsPerDatagram() {
        return Math.min(MAX_DOTS_PER_DATAGRAM, (payloadBytes - OVERHEAD_BYTES) / DOT_BYTES);
    }

    /** How many requests by datagram are open. */
    public int listenerCount() {
        return listeners.size();
    }

    /**
     * Requests at most {@link #dotsPerDatagram} entries by datagram. The listener gets the answers until {@link #forget} is
     * called.
     */
    public int ask(Address to, List<Dots> dots, PullListener listener) {
        int request = ++lastRequest;
        listeners.put(request, listener);
        wire.send(to, new Pull(request, dots));
        return request;
    }

    public void forget(int request) {
        listeners.remove(request);
    }

    /** Requests entries over a new stream. */
    public long stream(Address to, List<Dots> dots, PullListener listener) {
        long stream = wire.open(to);
        streams.put(stream, new PullStream(to, listener, dots, List.of()));
        return stream;
    }

    /**
     * Requests entries over the stream that was {@linkplain PullListener#keepsStream kept open}, or over a new one.
     *
     * @param have as in {@link Pull}
     */
    long stream(Now now, Address to, List<Dots> dots, List<Dot> have, PullListener listener) {
        closeIdle(now);
        IdleStream kept = idle.remove(to);
        long stream = kept == null ? wire.open(to) : kept.stream;
        streams.put(stream, new PullStream(to, listener, dots, have));
        if (kept != null) {
            onWritable(stream);
        }
        return stream;
    }

    /** Closes the streams that were kept open in vain. */
    void closeIdle(Now now) {
        closeIdle(kept -> now.nanos() - kept.sinceNanos >= IDLE_NANOS);
    }

    void closeAllIdle() {
        closeIdle(kept -> true);
    }

    private void closeIdle(Predicate<IdleStream> isOver) {
        idle.values().stream().filter(isOver).forEach(kept -> wire.close(kept.stream));
        idle.values().removeIf(isOver);
    }

    public void onAnswer(Now now, Address from, PullAnswer answer) {
        PullListener listener = listeners.get(answer.request());
        if (listener != null) {
            listener.onAnswer(now, from, answer);
        }
    }

    public boolean owns(long stream) {
        return streams.containsKey(stream) || idle.values().stream().anyMatch(kept -> kept.stream == stream);
    }

    public void onWritable(long stream) {
        PullStream pull = streams.get(stream);
        if (pull != null && !pull.asked) {
            pull.asked = true;
            next(stream, pull);
        }
    }

    public void onMessage(Now now, long stream, ReplicationMessage message) {
        PullStream pull = streams.get(stream);
        if (pull == null) {
            return;
        }
        if (message instanceof PullAnswer answer) {
            pull.listener.onAnswer(now, pull.to, answer);
            if (streams.get(stream) == pull && answer.last() && !next(stream, pull)) {
                end(now, stream, true);
            }
        } else if (message instanceof StreamRefused) {
            end(now, stream, false);
        }
    }

    public void onProgress(Now now, long stream) {
        PullStream pull = streams.get(stream);
        if (pull != null) {
            pull.listener.onProgress(now);
        }
    }

    public void onClosed(Now now, long stream) {
        idle.values().removeIf(kept -> kept.stream == stream);
        PullStream pull = streams.remove(stream);
        if (pull != null) {
            pull.listener.onStreamEnd(now, false);
        }
    }

    /** Closes a stream without telling its listener. */
    public void abandon(long stream) {
        if (streams.remove(stream) != null) {
            wire.close(stream);
        }
    }

    private void end(Now now, long stream, boolean whole) {
        PullStream pull = streams.remove(stream);
        if (pull == null
                || !whole
                || !pull.listener.keepsStream(now)
                || idle.size() == MAX_IDLE
                || idle.putIfAbsent(pull.to, new IdleStream(stream, now.nanos())) != null) {
            wire.close(stream);
        }
        if (pull != null) {
            pull.listener.onStreamEnd(now, whole);
        }
    }

    private boolean next(long stream, PullStream to) {
        if (to.rest.isEmpty()) {
            return false;
        }
        Pull pull = new Pull(++lastRequest, to.rest.head(DOTS_PER_FRAME), to.have);
        for (int dots = DOTS_PER_FRAME / 2; !WireSizes.fitsFrame(pull); dots /= 2) {
            pull = new Pull(lastRequest, to.rest.head(dots), to.have);
        }
        to.rest.removeAll(pull.dots());
        wire.send(stream, pull);
        return true;
    }
}
