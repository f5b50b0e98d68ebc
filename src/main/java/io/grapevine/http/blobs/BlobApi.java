package io.grapevine.http.blobs;

import io.grapevine.blobs.Blob;
import io.grapevine.blobs.BlobDownload;
import io.grapevine.blobs.BlobException;
import io.grapevine.blobs.BlobLimits;
import io.grapevine.blobs.BlobOptions;
import io.grapevine.blobs.BlobService;
import io.grapevine.blobs.Standing;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.WriteOptions;
import io.grapevine.config.Durations;
import io.grapevine.http.entries.NativeApi;
import io.grapevine.http.exchange.BodyReader;
import io.grapevine.http.exchange.ConsistencyHeaders;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.exchange.Problem;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.ConditionalHeaders;
import io.grapevine.http.syntax.KeyPath;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.Query;
import io.grapevine.http.syntax.RequestTarget;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers {@code /v1/blobs}, {@code /v1/blobs/{key}}, {@code /v1/blobs/{key}/availability} and {@code /v1/contributions}. For one event loop. */
public final class BlobApi {

    private static final String OFF = "there are no blobs on this node, because blobs.directory is not in its config";
    private static final int DEFAULT_SAMPLES = 20;
    private static final int MAX_SAMPLES = 100;

    private final HttpLoop loop;
    private final @Nullable BlobService blobs;

    public BlobApi(HttpLoop loop) {
        this.loop = loop;
        this.blobs = loop.service().blobs();
    }

    // ---- one blob

    public void onBlob(HttpExchange exchange, String path) throws BadRequestException {
        HttpMethod method = exchange.method();
        BlobService service = blobs;
        if (method == HttpMethod.OPTIONS) {
            exchange.answerOptions();
        } else if (service == null) {
            refuse(exchange, 404, OFF);
        } else if (method == HttpMethod.GET || method == HttpMethod.HEAD) {
            get(exchange, service, key(exchange, path));
        } else if (method == HttpMethod.PUT) {
            put(exchange, service, key(exchange, path));
        } else if (method == HttpMethod.DELETE) {
            delete(exchange, service, key(exchange, path));
        } else {
            exchange.refuseMethod();
        }
    }

    private static byte[] key(HttpExchange exchange, String path) throws BadRequestException {
        ConsistencyHeaders.refuse(exchange, ConsistencyHeaders.ALL);
        byte[] key = KeyPath.required(path, exchange.route().keyFrom());
        if (ByteKeyCache.keyOf(key) != key) {
            throw new BadRequestException("key", "the key is not UTF-8, or begins with %00msg:, %00val: or %00blob:, which a blob cannot have");
        }
        if (key.length > BlobLimits.MAX_KEY_BYTES) {
            throw new BadRequestException("key", "the key has " + key.length + " bytes; a blob's key has at most " + BlobLimits.MAX_KEY_BYTES);
        }
        return key;
    }

    private void get(HttpExchange exchange, BlobService service, byte[] key) throws BadRequestException {
        Blob blob = service.find(key);
        if (blob == null) {
            refuseMissing(exchange);
            return;
        }
        MultiMap headers = exchange.request().headers();
        ConditionalHeaders conditions = ConditionalHeaders.of(headers);
        if (conditions.failsIfMatch(blob.version())) {
            exchange.refuse(412, "the blob on this node has the version " + etag(blob));
            return;
        }
        exchange.header(HttpHeaders.ETAG, etag(blob));
        exchange.header(HttpHeaders.CACHE_CONTROL, loop.freshness().of(blob.ttlNanos()));
        if (conditions.isKnown(blob.version())) {
            service.noteRead(blob);
            exchange.answer(304);
            return;
        }
        exchange.header(HttpHeaders.ACCEPT_RANGES, "bytes");
        ByteRange range = exchange.isHead() || !isForRange(headers, blob) ? null : ByteRange.parse(headers.get(HttpHeaderNames.RANGE), blob.size());
        if (exchange.isHead()) {
            exchange.beginBody(200, new AsciiString(blob.contentType()), blob.size());
            exchange.endBody();
        } else if (range == ByteRange.UNSATISFIABLE) {
            exchange.header(HttpHeaders.CONTENT_RANGE, "bytes */" + blob.size());
            exchange.refuse(416, "the blob has " + blob.size() + " bytes, and none of them is in this range");
        } else {
            send(exchange, service, blob, range);
        }
    }

    /** Whether the client still wants a range: {@code If-Range} names the version that it has a part of (RFC 9110 §13.1.5). */
    private static boolean isForRange(MultiMap headers, Blob blob) {
        String version = headers.get(HttpHeaderNames.IF_RANGE);
        return version == null || version.strip().equals(etag(blob));
    }

    private static void send(HttpExchange exchange, BlobService service, Blob blob, @Nullable ByteRange range) {
        ByteRange sent = range == null ? new ByteRange(0, blob.size()) : range;
        try {
            BlobDownload download = service.download(blob, sent.from(), sent.to());
            if (range != null) {
                exchange.header(HttpHeaders.CONTENT_RANGE, "bytes " + sent.from() + "-" + (sent.to() - 1) + "/" + blob.size());
            }
            new BlobResponse(exchange, download).begin(range == null ? 200 : 206, new AsciiString(blob.contentType()), sent.to() - sent.from());
        } catch (BlobException e) {
            refuse(exchange, e);
        }
    }

    private void put(HttpExchange exchange, BlobService service, byte[] key) throws BadRequestException {
        HttpServerRequest request = exchange.request();
        MultiMap headers = request.headers();
        String contentType = NativeApi.contentType(headers);
        NativeApi.checkContentType(contentType);
        BlobOptions options = new BlobOptions(contentType, ttlNanos(request), ConditionalHeaders.of(headers));
        if (NativeApi.refuseEncoded(exchange) || BodyReader.refuseExpectation(exchange)) {
            return;
        }
        long declared = BodyReader.declaredBytes(headers.get(HttpHeaders.CONTENT_LENGTH));
        // The body waits until the holders are ready for it.
        request.pause();
        service.upload(key, options, declared).onComplete(begun -> {
            if (begun.failed()) {
                refuse(exchange, begun.cause());
                request.resume();
            } else {
                new BlobBody(exchange, begun.result(), loop.settings().bodyTimeoutMillis()).begin();
            }
        });
    }

    private static long ttlNanos(HttpServerRequest request) throws BadRequestException {
        String ttl = new Query(RequestTarget.query(request.uri())).value("ttl");
        try {
            return ttl == null ? WriteOptions.FOREVER : Durations.parseNanos(ttl);
        } catch (IllegalArgumentException e) {
            throw new BadRequestException("ttl", "ttl is '" + ttl + "'; " + e.getMessage());
        }
    }

    private static void delete(HttpExchange exchange, BlobService service, byte[] key) throws BadRequestException {
        try {
            if (service.remove(key, ConditionalHeaders.of(exchange.request().headers())) == null) {
                refuseMissing(exchange);
            } else {
                exchange.whenWritten(() -> exchange.answer(204));
            }
        } catch (BlobException e) {
            refuse(exchange, e);
        }
    }

    static String etag(Blob blob) {
        return '"' + blob.version() + '"';
    }

    // ---- lists and checks

    public void onList(HttpExchange exchange) throws BadRequestException {
        BlobService service = begin(exchange);
        if (service != null) {
            Query query = new Query(RequestTarget.query(exchange.request().uri()));
            int limit = query.limit();
            List<Blob> found = service.list(query.utf8("prefix"), query.utf8("after"), limit + 1);
            exchange.answer(200, MediaType.JSON, BlobJson.of(found, limit));
        }
    }

    public void onAvailability(HttpExchange exchange, String path) throws BadRequestException {
        BlobService service = begin(exchange);
        if (service == null) {
            return;
        }
        int samples = new Query(RequestTarget.query(exchange.request().uri())).count("samples", DEFAULT_SAMPLES, MAX_SAMPLES);
        Blob blob = service.find(key(exchange, path));
        if (blob == null) {
            refuseMissing(exchange);
            return;
        }
        service.check(blob, samples).onComplete(checked -> {
            if (checked.failed()) {
                refuse(exchange, checked.cause());
            } else {
                exchange.header(HttpHeaders.CACHE_CONTROL, "no-store").answer(200, MediaType.JSON, BlobJson.of(checked.result()));
            }
        });
    }

    public void onContributions(HttpExchange exchange) throws BadRequestException {
        BlobService service = begin(exchange);
        if (service == null) {
            return;
        }
        // In a large cluster, the answer has thousands of rows.
        String node = loop.service().cluster().nodeName();
        service.contributions().compose(told -> loop.vertx().executeBlocking(() -> BlobJson.of(node, told, service.standings()), false)).onComplete(written -> {
            if (written.failed()) {
                refuse(exchange, written.cause());
            } else {
                exchange.header(HttpHeaders.CACHE_CONTROL, "no-store").answer(200, MediaType.JSON, written.result());
            }
        });
    }

    /** Answers requests that only read nothing; null if the request is answered. */
    private @Nullable BlobService begin(HttpExchange exchange) throws BadRequestException {
        HttpMethod method = exchange.method();
        ConsistencyHeaders.refuse(exchange, ConsistencyHeaders.ALL);
        if (method == HttpMethod.OPTIONS) {
            exchange.answerOptions();
        } else if (blobs == null) {
            refuse(exchange, 404, OFF);
        } else if (method == HttpMethod.GET || method == HttpMethod.HEAD) {
            return blobs;
        } else {
            exchange.refuseMethod();
        }
        return null;
    }

    // ---- refusals

    private static void refuseMissing(HttpExchange exchange) {
        exchange.refuse(404, "this node has no blob with this key");
    }

    /** Refuses a request, whose body may not have been read. */
    static void refuse(HttpExchange exchange, Throwable cause) {
        if (!(cause instanceof BlobException problem)) {
            exchange.fail(cause);
            return;
        }
        int status = switch (problem.kind()) {
            case TOO_LONG -> 413;
            case CONDITION_FAILED -> 412;
            case FULL -> 507;
            case BUSY, UNAVAILABLE -> 503;
        };
        if (!exchange.isClosed() && status == 503) {
            exchange.header(HttpHeaders.RETRY_AFTER, "1");
        }
        Standing standing = problem.standing();
        if (standing == null) {
            refuse(exchange, status, String.valueOf(problem.getMessage()));
        } else {
            exchange.refuseBody(status, Problem.bytes(status, String.valueOf(problem.getMessage()), json -> BlobJson.write(json, "share", standing)));
        }
    }

    private static void refuse(HttpExchange exchange, int status, String detail) {
        boolean hasBody = exchange.method() == HttpMethod.PUT
                && BodyReader.declaredBytes(exchange.request().headers().get(HttpHeaders.CONTENT_LENGTH)) != 0;
        if (hasBody) {
            exchange.refuseBody(status, detail);
        } else {
            exchange.refuse(status, detail);
        }
    }
}
