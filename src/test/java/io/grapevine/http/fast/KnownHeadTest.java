package io.grapevine.http.fast;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.WriteOptions;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which requests need no decoding. {@code FastPathLaws} checks that they get the right responses. */
final class KnownHeadTest {

    private static final String HEAD = "PUT /v1/entries/a?ttl=60 HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer t\r\n"
            + "X-Request-Id: 17\r\nContent-Type: text/plain\r\nGrapevine-Deadline: 1800000000.5\r\n"
            + "Idempotency-Key: \"first\"\r\nContent-Length: 3\r\n\r\n";

    @Test
    void theKeyTheBodyAndARequestIdMayDiffer() {
        String other = HEAD.replace("/a?", "/other?").replace("17", "1234").replace(": 3", ": 11") + "eleven long";

        assertThat(bodies(HEAD + "abc" + other + HEAD.replace("17", "") + "xyz"))
                .containsExactly("abc", "eleven long", "xyz");
    }

    @Test
    void theDeadlineAndTheIdempotencyKeyMayDiffer() {
        String other = HEAD.replace("1800000000.5", "1800000001.125").replace("first", "second");

        assertThat(bodies(other + "abc" + HEAD + "xyz")).containsExactly("abc", "xyz");
    }

    @Test
    void whatDecidesTheResponseMustNotDiffer() {
        assertThat(bodies(HEAD.replace("60", "61") + "abc")).isEmpty();
        assertThat(bodies(HEAD.replace("Host: h", "Host: i") + "abc")).isEmpty();
        assertThat(bodies(HEAD.replace("Bearer t", "Bearer u") + "abc")).isEmpty();
        assertThat(bodies(HEAD.replace("plain", "html") + "abc")).isEmpty();
        assertThat(bodies(HEAD.replace("17", "17\r\nIf-Match: *") + "abc")).isEmpty();
    }

    @Test
    void anIncompleteRequestIsLeftToTheDecoder() {
        String request = HEAD.replace("17", "1234").replace(": 3", ": 4") + "abcd";

        for (int length = 0; length < request.length(); length++) {
            assertThat(bodies(request.substring(0, length))).isEmpty();
        }
    }

    /** The bodies of the requests that repeat {@link #HEAD}. */
    private static List<String> bodies(String sent) {
        PutTemplate template = new PutTemplate(
                new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.PUT, "/v1/entries/a?ttl=60"),
                WriteOptions.DEFAULT);
        RepeatedRequests requests = new RepeatedRequests();
        System.arraycopy(sent.getBytes(US_ASCII), 0, requests.bytes(), 0, sent.length());

        requests.find(0, sent.length(), null, KnownHead.of(HEAD.getBytes(US_ASCII), 3, "Bearer t", template));

        return IntStream.range(0, requests.keys().size())
                .mapToObj(index -> sent.substring(requests.body(index).from, requests.end(index)))
                .toList();
    }
}
