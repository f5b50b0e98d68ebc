package io.grapevine.compare;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/**
 * An HTTP request with the headers of an instrumented client, and the check of its response.
 *
 * @param request all of it, one character per byte
 */
record HttpCall(String request, Check check) {

    static final String TEXT = "Content-Type: text/plain; charset=UTF-8\r\n";
    static final String JSON = "Content-Type: application/json\r\n";

    private static final HexFormat HEX = HexFormat.of();

    /** Tells the right response from all others. */
    interface Check {
        boolean isRight(int status, String body);
    }

    static HttpCall get(String target, Check check) {
        return get(target, "", check);
    }

    /** @param headers whole lines */
    static HttpCall get(String target, String headers, Check check) {
        return new HttpCall("GET " + target + commonHeaders() + headers + "\r\n", check);
    }

    /** @param headers whole lines, such as {@link #TEXT} */
    static HttpCall withBody(String method, String target, String headers, String body, Check check) {
        String length = "Content-Length: " + body.length() + "\r\n";
        return new HttpCall(method + " " + target + commonHeaders() + headers + length + "\r\n" + body, check);
    }

    /** No two requests have the same trace context (W3C), so no server can reuse a parsed head. */
    private static String commonHeaders() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return " HTTP/1.1\r\nHost: cache.shop.svc\r\nUser-Agent: shop/1.4\r\nAccept: */*\r\ntraceparent: 00-"
                + HEX.toHexDigits(random.nextLong()) + HEX.toHexDigits(random.nextLong()) + "-"
                + HEX.toHexDigits(random.nextLong()) + "-01\r\n";
    }
}
