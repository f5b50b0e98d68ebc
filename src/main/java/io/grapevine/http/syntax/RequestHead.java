package io.grapevine.http.syntax;

import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import io.vertx.core.http.impl.HttpUtils;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Corrects headers of an HTTP/1 request that Vert.x would misread, and marks requests that have to be refused (RFC 9110, RFC 9112). Netty's
 * decoder has already checked lengths, chunks and characters.
 */
public final class RequestHead {

    private static final AsciiString HTTP2_SETTINGS = AsciiString.cached("http2-settings");

    private RequestHead() {}

    /** Corrects and checks the head of a request. Returns whether the connection stays open after this request. */
    public static boolean normalize(HttpRequest request) {
        HttpHeaders headers = request.headers();
        RefusedRequestException refusal = refusal(request);
        if (refusal != null) {
            request.setDecoderResult(DecoderResult.failure(refusal));
        }
        if (request.decoderResult().isFailure()) {
            request.setProtocolVersion(HttpVersion.HTTP_1_1);
            headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
            return false;
        }
        String named = RequestTarget.authority(request.uri());
        if (named != null) {
            // RFC 9112 §3.2.2
            headers.set(HttpHeaderNames.HOST, named);
        }
        // Only the first request can switch to HTTP/2. Vert.x would refuse a later offer instead of ignoring it.
        headers.remove(HttpHeaderNames.UPGRADE);
        boolean stays = true;
        if (request.protocolVersion() == HttpVersion.HTTP_1_0) {
            // HTTP/1.0 has no 100 Continue (RFC 9110 §10.1.1).
            headers.remove(HttpHeaderNames.EXPECT);
            stays = hasOption(headers, HttpHeaderValues.KEEP_ALIVE);
        } else {
            // Later versions of HTTP/1 are compatible with HTTP/1.1 (RFC 9110 §2.5).
            request.setProtocolVersion(HttpVersion.HTTP_1_1);
        }
        stays &= !hasOption(headers, HttpHeaderValues.CLOSE);
        if (stays && !hasOption(headers, HttpHeaderValues.KEEP_ALIVE)) {
            headers.remove(HttpHeaderNames.CONNECTION);
        } else if (headers.contains(HttpHeaderNames.CONNECTION)) {
            // Vert.x recognises an option only if the header has no others.
            headers.set(HttpHeaderNames.CONNECTION, stays ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
        }
        return stays;
    }

    /** Returns why the request has to be refused. Null if it is valid, or if Netty has already marked it. */
    private static @Nullable RefusedRequestException refusal(HttpRequest request) {
        if (request.decoderResult().isFailure()) {
            return null;
        }
        HttpVersion version = request.protocolVersion();
        if (!version.protocolName().equals("HTTP") || version.majorVersion() != 1) {
            return new RefusedRequestException(505, "found " + version + "; allowed: HTTP/1.1, HTTP/1.0, and HTTP/2 with its connection preface");
        }
        List<String> hosts = request.headers().getAll(HttpHeaderNames.HOST);
        if (hosts.size() > 1 || hosts.isEmpty() && version != HttpVersion.HTTP_1_0) {
            return new RefusedRequestException(400, "found " + hosts.size() + " Host headers; allowed: exactly one");
        }
        String named = RequestTarget.authority(request.uri());
        String wrong = !hosts.isEmpty() && !isHost(hosts.get(0)) ? hosts.get(0)
                : named != null && (named.isEmpty() || !isHost(named)) ? named
                : null;
        if (wrong != null) {
            return new RefusedRequestException(400, "the Host header is not a valid host: found " + Quote.of(wrong)
                    + "; allowed: a name or an IP address, with an optional port");
        }
        List<String> codings = request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (codings.size() > 1 || codings.size() == 1 && !HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(codings.get(0))) {
            return new RefusedRequestException(501, "found Transfer-Encoding " + Quote.of(String.join(", ", codings))
                    + "; allowed: chunked");
        }
        return null;
    }

    /** Whether this is a valid Host header: a name or an address, with an optional port. */
    public static boolean isHost(String value) {
        return parseAuthority(value, -1) != null;
    }

    /** Returns null unless the text is a name or an address, with an optional port. */
    public static @Nullable HostAndPort parseAuthority(String text, int defaultPort) {
        try {
            return HostAndPort.parseAuthority(text, defaultPort);
        } catch (AssertionError e) {
            // Vert.x throws this for an IPv6 address with too many groups, even if assertions are disabled.
            return null;
        }
    }

    /**
     * Removes the offer to upgrade to HTTP/2 from a connection's first request if Vert.x would handle it wrongly. The connection then stays
     * with HTTP/1.1 (RFC 9110 §7.8).
     */
    public static void removeInvalidUpgrade(HttpRequest request) {
        HttpHeaders headers = request.headers();
        if (!headers.contains(HttpHeaderNames.UPGRADE)) {
            return;
        }
        List<String> settings = headers.getAll(HTTP2_SETTINGS);
        boolean sound = request.decoderResult().isSuccess() && refusal(request) == null
                && request.protocolVersion() == HttpVersion.HTTP_1_1
                && hasOption(headers, HttpHeaderValues.UPGRADE) && hasOption(headers, HTTP2_SETTINGS)
                && settings.size() == 1 && HttpUtils.decodeSettings(settings.get(0)) != null;
        // A client that expects 100 Continue has to receive it before any other response.
        if (sound && !headers.contains(HttpHeaderNames.EXPECT)) {
            headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE + "," + HTTP2_SETTINGS);
        } else {
            headers.remove(HttpHeaderNames.UPGRADE);
        }
    }

    /** Whether any Connection header has this option. */
    private static boolean hasOption(HttpHeaders headers, AsciiString option) {
        for (String line : headers.getAll(HttpHeaderNames.CONNECTION)) {
            for (String part : line.split(",")) {
                if (option.contentEqualsIgnoreCase(part.strip())) {
                    return true;
                }
            }
        }
        return false;
    }
}
