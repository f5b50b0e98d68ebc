package io.grapevine.http.exchange;

import io.grapevine.base.Sha256;
import io.grapevine.cache.CacheEntry;
import io.grapevine.http.syntax.BadRequestException;
import io.netty.util.AsciiString;
import io.vertx.core.MultiMap;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds the SHA-256 of a value to an answer, for who asks for it (RFC 9530). */
public final class ReprDigest {

    /** {@code FastPath} leaves requests with this header to Vert.x. */
    public static final AsciiString WANTED = AsciiString.cached("Want-Repr-Digest");

    private static final AsciiString NAME = AsciiString.cached("repr-digest");
    /** One algorithm and how much the client prefers it, from 0 (not at all) to 10. */
    private static final Pattern SHA_256 = Pattern.compile("[ \t]*sha-256=([0-9]|10)[ \t]*");
    /** Longer values would keep an event loop busy for over a millisecond. */
    private static final int MAX_BYTES_ON_LOOP = 256 << 10;

    private ReprDigest() {}

    /** Whether the client wants a SHA-256. There is no other algorithm. */
    public static boolean isWanted(MultiMap headers) {
        boolean isWanted = false;
        if (headers.contains(WANTED)) {
            for (String algorithm : String.join(",", headers.getAll(WANTED)).split(",")) {
                Matcher preference = SHA_256.matcher(algorithm);
                if (preference.matches()) {
                    // Of two members with one name, the last one counts (RFC 9651 §3.2).
                    isWanted = !preference.group(1).equals("0");
                }
            }
        }
        return isWanted;
    }

    /** Adds the header, and then runs the step that answers. */
    public static void add(HttpExchange exchange, CacheEntry entry, HttpExchange.Step answer) throws BadRequestException {
        if (entry.valueLength() <= MAX_BYTES_ON_LOOP) {
            exchange.header(NAME, of(entry));
            answer.run();
        } else {
            exchange.memory().pin();
            exchange.loop().vertx().executeBlocking(() -> of(entry), false)
                    .onComplete(done -> exchange.memory().unpin())
                    .onSuccess(digest -> exchange.runGuarded(() -> {
                        exchange.header(NAME, digest);
                        answer.run();
                    }))
                    .onFailure(exchange::fail);
        }
    }

    private static String of(CacheEntry entry) {
        MessageDigest digest = Sha256.digest();
        for (ByteBuffer part : entry.valueBuffers(0, entry.valueLength())) {
            digest.update(part);
        }
        return "sha-256=:" + Base64.getEncoder().encodeToString(digest.digest()) + ':';
    }
}
