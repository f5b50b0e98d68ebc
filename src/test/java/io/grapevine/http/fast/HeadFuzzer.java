package io.grapevine.http.fast;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.WriteOptions;
import io.grapevine.http.exchange.Route;
import io.grapevine.http.syntax.RequestHead;
import io.grapevine.http.syntax.RequestTarget;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpUtil;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A fuzzing target: the checks of a request's head throw nothing, and a request that repeats a {@link KnownHead} means
 * the same to Netty's decoder. Otherwise a node and a proxy could disagree about where a request ends.
 */
public final class HeadFuzzer {

    private static final String GET = "GET /v1/entries/a HTTP/1.1\r\nHost: h:80\r\nX-Request-Id: 17\r\n\r\n";
    private static final String PUT = "PUT /v1/entries/a?ttl=60 HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer t\r\n"
            + "X-Request-Id: 17\r\nContent-Length: 3\r\n\r\n";

    private HeadFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        for (HttpRequest request : decode(input)) {
            RequestHead.removeInvalidUpgrade(request);
            RequestHead.normalize(request);
            if (request.decoderResult().isSuccess()) {
                assertThat(Route.of(RequestTarget.path(request.uri()))).isNotNull();
                new FastPathFilter().path(request);
            }
        }
        RepeatedRequests repeated = new RepeatedRequests();
        int length = Math.min(input.length, repeated.bytes().length);
        System.arraycopy(input, 0, repeated.bytes(), 0, length);
        PutTemplate template = new PutTemplate(decode(bytes(PUT)).get(0), WriteOptions.DEFAULT);
        repeated.find(0, length, KnownHead.of(bytes(GET), 0, null, null), KnownHead.of(bytes(PUT), 3, null, template));
        for (int i = 0; i < repeated.keys().size(); i++) {
            List<HttpRequest> decoded = decode(Arrays.copyOf(input, repeated.body(i).from));
            assertThat(decoded).hasSize(i + 1);
            HttpRequest found = decoded.get(i);
            HttpRequest known =
                    decode(bytes(repeated.head(i).put() == null ? GET : PUT)).get(0);
            assertThat(found.decoderResult().cause()).isNull();
            assertThat(found.uri())
                    .isEqualTo(known.uri()
                            .replace("/a", "/" + new String(repeated.keys().get(i), ISO_8859_1)));
            assertThat(HttpUtil.getContentLength(found, 0)).isEqualTo(repeated.body(i).length);
            assertThat(fixedHeaders(found)).isEqualTo(fixedHeaders(known));
        }
    }

    private static String fixedHeaders(HttpRequest request) {
        return request.headers().remove("X-Request-Id").remove("Content-Length").toString();
    }

    private static List<HttpRequest> decode(byte[] input) {
        EmbeddedChannel channel = new EmbeddedChannel(new HttpRequestDecoder(16 << 10, 16 << 10, 16 << 10));
        try {
            channel.writeInbound(Unpooled.wrappedBuffer(input));
            return channel.inboundMessages().stream()
                    .filter(HttpRequest.class::isInstance)
                    .map(HttpRequest.class::cast)
                    .toList();
        } finally {
            channel.finishAndReleaseAll();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    public static List<byte[]> seeds() {
        return Stream.of(
                        GET + GET,
                        PUT + "abc" + GET,
                        "GET http://a%41.example:80/v1/entries/%41?a=b HTTP/1.0\r\nConnection: keep-alive, TE\r\n\r\n",
                        "PUT /v1/entries/a HTTP/1.1\r\nHost: [::1]:80\r\nExpect: 100-continue\r\n"
                                + "Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\n\r\n",
                        "GET / HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n"
                                + "HTTP2-Settings: AAMAAABkAAQAAP__\r\n\r\n")
                .map(HeadFuzzer::bytes)
                .toList();
    }
}
