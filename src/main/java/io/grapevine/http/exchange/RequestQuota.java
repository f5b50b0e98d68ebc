package io.grapevine.http.exchange;

import io.grapevine.net.tls.BufferBudget;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.impl.headers.Http1xHeaders;
import io.vertx.core.http.impl.headers.HttpHeaders;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory that open requests take without a lease: their objects, their headers, and a short body or
 * response. An HTTP/2 connection can have hundreds. An instance is the share of one connection, on its event loop.
 *
 * <p>This memory has a limit apart from the leases of the {@link BufferBudget}, so that small requests do not fail
 * because of large ones. A request that does not fit is refused at once, because a waiting one would take as much.
 * Long before that, the {@link Http2Throttle} makes clients hold their requests back.
 */
public final class RequestQuota {

    /** What becomes of a new request. */
    enum Admission {
        ADMIT,
        /** It gets 503, which also takes memory until the client has read it. */
        REFUSE,
        /** There is no room for that either, and the client has not read its earlier refusals. */
        DISCONNECT
    }

    public static final long MAX_BYTES =
            Math.min(256 << 20, Runtime.getRuntime().maxMemory() / 8);

    /** The flow-control window of an HTTP/2 connection, which bounds the bodies of a burst. */
    public static final int CONNECTION_WINDOW_BYTES = (int) (MAX_BYTES / 16);

    /** What a connection may always hold: one request with usual headers. The limit of connections covers it. */
    static final int FREE_BYTES = 12 << 10;
    /** The last eighth of the quota is reserved for connections that hold no more than this. */
    private static final int SMALL_SHARE_BYTES = 256 << 10;

    private static final long MAX_REFUSED_BYTES = MAX_BYTES / 4;
    /** The objects that Netty, Vert.x and this package have for a request, and for each of its headers. */
    private static final int REQUEST_BYTES = 2_560;

    private static final int HEADER_BYTES = 96;

    private static final AttributeKey<RequestQuota> KEY = AttributeKey.valueOf(RequestQuota.class, "share");
    private static final AtomicLong ADMITTED_BYTES = new AtomicLong();
    private static final AtomicLong REFUSED_BYTES = new AtomicLong();
    private static final AtomicLong DENIED_COUNT = new AtomicLong();

    private long admittedBytes;
    private long refusedBytes;
    /** A moving average. */
    private int requestBytes = FREE_BYTES;

    private RequestQuota() {}

    static RequestQuota of(Channel connection) {
        RequestQuota share = connection.attr(KEY).get();
        if (share == null) {
            share = new RequestQuota();
            connection.attr(KEY).set(share);
        }
        return share;
    }

    /** What all connections of this process hold beyond their free bytes. */
    public static long usedBytes() {
        return ADMITTED_BYTES.get() + REFUSED_BYTES.get();
    }

    static long admittedBytes() {
        return ADMITTED_BYTES.get();
    }

    /** Whether HTTP/2 connections should be throttled. */
    static boolean isTight() {
        return ADMITTED_BYTES.get() > MAX_BYTES / 8 * 3;
    }

    /** This level is above that of {@link #isTight}, because paused connections may hold everything up to there. */
    static boolean hasRoomForBurst() {
        return ADMITTED_BYTES.get() <= MAX_BYTES / 16 * 7;
    }

    /** Whether a connection may be read out of turn, to complete an upload that has a lease. */
    static boolean hasRoomForUploads() {
        return ADMITTED_BYTES.get() <= MAX_BYTES / 16 * 9;
    }

    /** How many requests this connection may have open, if so many connections share a quarter of the quota. */
    long fairRequestCount(int connectionCount) {
        return Math.max(1, (FREE_BYTES + MAX_BYTES / 4 / connectionCount) / requestBytes);
    }

    /** How many requests have not been admitted so far. */
    static long deniedCount() {
        return DENIED_COUNT.get();
    }

    /** Estimates the memory of a request. Text counts twice, because it is kept as bytes and as a string. */
    static int bytesOf(HttpServerRequest request) {
        int bytes = REQUEST_BYTES + BufferBudget.FREE_BYTES;
        MultiMap headers = request.headers();
        // The iterator of the MultiMap would convert every header to strings.
        Iterator<Map.Entry<CharSequence, CharSequence>> all = headers instanceof Http1xHeaders http1
                ? http1.iteratorCharSequence()
                : ((HttpHeaders) headers).unwrap().iterator();
        while (all.hasNext()) {
            Map.Entry<CharSequence, CharSequence> header = all.next();
            bytes += HEADER_BYTES
                    + 2 * (header.getKey().length() + header.getValue().length());
        }
        return bytes + (request.uri() == null ? 0 : 2 * request.uri().length());
    }

    /** Counts a new request until {@link #release}, whatever becomes of it. */
    Admission acquire(int bytes) {
        requestBytes += (bytes - requestBytes) / 4;
        Admission admission = decide(bytes);
        if (admission != Admission.ADMIT) {
            DENIED_COUNT.incrementAndGet();
        }
        add(admission, bytes);
        return admission;
    }

    /** Counts received bytes as admitted until {@link #release}, if they fit. */
    boolean tryGrow(int bytes) {
        boolean fits = decide(bytes) == Admission.ADMIT;
        if (fits) {
            add(Admission.ADMIT, bytes);
        }
        return fits;
    }

    void release(Admission admission, int bytes) {
        add(admission, -bytes);
        if (!BurstQueue.OF_PROCESS.isEmpty()) {
            BurstQueue.OF_PROCESS.advance();
        }
    }

    private Admission decide(int bytes) {
        long shareBytes = admittedBytes + bytes;
        long maxBytes = shareBytes <= SMALL_SHARE_BYTES ? MAX_BYTES : MAX_BYTES / 8 * 7;
        if (shareBytes <= FREE_BYTES || ADMITTED_BYTES.get() + bytes <= maxBytes) {
            return Admission.ADMIT;
        }
        return refusedBytes == 0 || REFUSED_BYTES.get() + bytes <= MAX_REFUSED_BYTES
                ? Admission.REFUSE
                : Admission.DISCONNECT;
    }

    private void add(Admission admission, int bytes) {
        if (admission == Admission.ADMIT) {
            long countedBytes = Math.max(FREE_BYTES, admittedBytes + bytes) - Math.max(FREE_BYTES, admittedBytes);
            admittedBytes += bytes;
            if (countedBytes != 0) {
                ADMITTED_BYTES.addAndGet(countedBytes);
            }
        } else {
            refusedBytes += bytes;
            REFUSED_BYTES.addAndGet(bytes);
        }
    }
}
