package io.grapevine.http.entries;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.DocumentPatch;
import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.KeyOwner;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.WrongTypeException;
import io.grapevine.http.exchange.ConsistencyHeaders;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.exchange.Problem;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.ConditionalHeaders;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.Query;
import io.grapevine.http.syntax.RequestTarget;
import io.grapevine.types.Json;
import io.netty.util.AsciiString;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpMethod;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Changes JSON documents in part, and answers with parts of them. For one event loop. */
public final class DocumentApi {

    /** RFC 5789. */
    static final AsciiString ACCEPT_PATCH = AsciiString.cached("accept-patch");
    private static final String MERGE = "application/merge-patch+json";
    private static final String OPERATIONS = "application/json-patch+json";
    static final AsciiString PATCH_TYPES = AsciiString.cached(MERGE + ", " + OPERATIONS);

    private final HttpLoop loop;
    private final ByteKeyCache cache;
    private final NativeApi nativeApi;
    private final WriteOptionsParser parser;

    /** Finds a part of a value. */
    @FunctionalInterface
    public interface PartFinder {
        /** Returns null if there is none, or no room for it. */
        byte @Nullable [] find(String path, IntPredicate hasRoom);
    }

    DocumentApi(HttpLoop loop, NativeApi nativeApi, WriteOptionsParser parser) {
        this.parser = parser;
        this.loop = loop;
        this.cache = loop.cache();
        this.nativeApi = nativeApi;
    }

    /** {@code POST} is for clients that cannot send {@code PATCH}, such as {@code HttpURLConnection} of Java. */
    public static boolean isPatch(HttpMethod method) {
        return method == HttpMethod.PATCH || method == HttpMethod.POST;
    }

    void patch(HttpExchange exchange, KeyOwner owner, byte[] key) throws BadRequestException {
        MultiMap headers = exchange.request().headers();
        String type = MediaType.essenceOf(NativeApi.contentType(headers));
        boolean merges = type.equals(MERGE);
        if (!merges && !type.equals(OPERATIONS)) {
            exchange.header(ACCEPT_PATCH, PATCH_TYPES);
            exchange.refuseBody(415, "the Content-Type of a patch is " + MERGE + " (RFC 7396) or " + OPERATIONS + " (RFC 6902)");
            return;
        }
        ConsistencyHeaders asked = ConsistencyHeaders.of(exchange);
        WriteOptions options = new WriteOptions(WriteOptions.DEFAULT.contentType(), parser.ttlNanos(exchange.request().uri()),
                ConditionalHeaders.of(headers).precondition(), false);
        if (NativeApi.refuseEncoded(exchange)) {
            return;
        }
        loop.bodies().read(exchange, cache.maxValueBytes(), "a patch has at most " + cache.maxValueBytes() + " bytes", body -> {
            Supplier<DocumentPatch> read = () -> merges ? DocumentPatch.merge(body) : DocumentPatch.operations(body);
            EntryWrite write;
            try {
                // A long patch is parsed under the node's lock, so that only one at a time takes the memory for that.
                write = body.length > Json.LONG_TEXT_BYTES ? EntryWrite.longPatch(key, cache.atomically(read), options) : EntryWrite.patch(key, read.get(), options);
            } catch (IllegalArgumentException e) {
                Problem.answer(exchange, 400, String.valueOf(e.getMessage()));
                return;
            }
            nativeApi.write(exchange, owner, asked, write);
        });
    }

    /** Answers with a part of a value, if the request has a {@code path}. Returns whether it has. */
    public static boolean answersPart(HttpExchange exchange, PartFinder value) {
        String query = RequestTarget.query(exchange.request().uri());
        if (query == null) {
            return false;
        }
        try {
            String path = new Query(query).value("path");
            if (path == null) {
                return false;
            }
            byte[] part = value.find(path, exchange.memory()::reserve);
            if (exchange.memory().isWaiting()) {
                return true;
            } else if (part == null) {
                Problem.answer(exchange, 404, "the value has nothing at " + path);
            } else {
                exchange.answer(200, MediaType.JSON, part);
            }
        } catch (BadRequestException e) {
            Problem.answer(exchange, e);
        } catch (WrongTypeException e) {
            Problem.answer(exchange, 409, "a path needs a JSON value: " + e.getMessage());
        } catch (IllegalArgumentException e) {
            Problem.answer(exchange, new BadRequestException("path", String.valueOf(e.getMessage())));
        }
        return true;
    }
}
