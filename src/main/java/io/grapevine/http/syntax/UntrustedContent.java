package io.grapevine.http.syntax;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.vertx.core.http.HttpServerResponse;

/**
 * Sets the headers that keep browsers from guessing the type of a response and from running it as a page of this node. Every response with
 * a body gets them, because most contain text that a client stored or sent.
 */
public final class UntrustedContent {

    public static final String TYPE_OPTIONS = "nosniff";
    public static final String POLICY = "sandbox";

    // Vert.x validates, hashes and encodes an AsciiString faster than a String.
    private static final AsciiString TYPE_OPTIONS_NAME = AsciiString.cached("x-content-type-options");
    private static final AsciiString TYPE_OPTIONS_VALUE = AsciiString.cached(TYPE_OPTIONS);
    private static final AsciiString POLICY_VALUE = AsciiString.cached(POLICY);

    private UntrustedContent() {}

    /** Adds the headers. A content security policy that the response already has is kept. */
    public static void mark(HttpServerResponse response) {
        response.putHeader(TYPE_OPTIONS_NAME, TYPE_OPTIONS_VALUE);
        if (!response.headers().contains(HttpHeaderNames.CONTENT_SECURITY_POLICY)) {
            response.putHeader(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY_VALUE);
        }
    }
}
