package io.grapevine.http;

import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.http.exchange.Problem;
import io.grapevine.http.syntax.Freshness;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.RefusedRequestException;
import io.grapevine.http.syntax.UntrustedContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;

/** Answers messages that are not valid HTTP requests. The connection ends with the response. */
final class InvalidRequest {

    private InvalidRequest() {}

    static void answer(HttpServerRequest request) {
        Throwable cause = request.decoderResult().cause();
        switch (cause) {
            case RefusedRequestException refusal -> answer(request, refusal.status(), refusal.detail());
            case TooLongHttpLineException _ ->
                answer(request, 414, "a request line has at most " + HttpSettings.MAX_REQUEST_LINE_BYTES + " bytes");
            case TooLongHttpHeaderException _ ->
                answer(request, 431, "a request's headers have at most " + HttpSettings.MAX_HEADER_BYTES + " bytes");
            default -> {
                String why = cause.getMessage();
                answer(request, 400, "the request is not valid HTTP" + (why == null ? "" : ": " + why));
            }
        }
    }

    static void answer(HttpServerRequest request, int status, String detail) {
        UntrustedContent.mark(request.response());
        request.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.DATE, HttpLoop.currentDate())
                .putHeader(HttpHeaders.CONTENT_TYPE, MediaType.PROBLEM)
                .putHeader(HttpHeaders.CACHE_CONTROL, Freshness.NO_CACHE)
                .end(Buffer.buffer(Problem.bytes(status, detail, "", "")));
    }
}
