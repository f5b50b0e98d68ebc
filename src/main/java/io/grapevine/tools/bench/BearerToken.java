package io.grapevine.tools.bench;

/** The token that a benchmark sends with each request. It is never printed. */
public final class BearerToken {

    public static final BearerToken NONE = new BearerToken("");
    public static final String ALLOWED = "a text of visible ASCII characters, without spaces";

    private final String token;

    public BearerToken(String token) {
        this.token = token;
    }

    public static boolean isToken(String text) {
        return !text.isEmpty() && text.chars().allMatch(c -> c > ' ' && c < 0x7f);
    }

    /** The line of the request's head; empty if there is no token. */
    String header() {
        return token.isEmpty() ? "" : "authorization: Bearer " + token + "\r\n";
    }

    @Override
    public String toString() {
        return "(not shown)";
    }
}
