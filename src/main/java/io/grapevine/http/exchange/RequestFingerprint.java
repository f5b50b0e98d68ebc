package io.grapevine.http.exchange;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Hashes what a retry has to repeat: the method, the path, the query, the preconditions, the content type and the body.
 * Headers that differ between attempts or nodes are left out. The leader compares hashes of different nodes, so the
 * function must stay the same in all releases. It need not resist collisions, because callers do not share keys.
 */
final class RequestFingerprint {

    static final long NO_BODY = ofBody(new byte[0]);

    private RequestFingerprint() {}

    static long ofBody(byte[] body) {
        return Hashing.murmur3_128().hashBytes(body).asLong();
    }

    static long of(HttpServerRequest request, long bodyHash) {
        Hasher hasher = Hashing.murmur3_128().newHasher().putLong(bodyHash);
        add(hasher, request.method().name());
        add(hasher, request.path());
        add(hasher, request.query() == null ? "" : request.query());
        for (CharSequence name : List.of(HttpHeaders.IF_MATCH, HttpHeaders.IF_NONE_MATCH, HttpHeaders.CONTENT_TYPE)) {
            add(hasher, String.join(",", request.headers().getAll(name)));
        }
        return hasher.hash().asLong();
    }

    private static void add(Hasher hasher, String text) {
        hasher.putInt(text.length()).putBytes(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
