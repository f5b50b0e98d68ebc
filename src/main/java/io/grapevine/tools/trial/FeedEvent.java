package io.grapevine.tools.trial;

import java.io.IOException;

/**
 * One line of {@code /v1/changes}. A text that the line lacks is empty.
 *
 * @param size of the value, in bytes
 */
record FeedEvent(String id, String kind, String key, String etag, long size) {

    static FeedEvent parse(String line) throws IOException {
        Object fields = Json.parse(line);
        return new FeedEvent(Json.text(fields, "id"), Json.text(fields, "kind"), Json.text(fields, "key"),
                Json.text(fields, "etag"), (long) Json.number(fields, "size"));
    }

    /** Whether it says that the key has an entry. */
    boolean isLive() {
        return kind.equals("exists") || kind.equals("created") || kind.equals("replaced") || kind.equals("touched");
    }

    boolean isGone() {
        return kind.equals("removed") || kind.equals("expired") || kind.equals("evicted");
    }

    @Override
    public String toString() {
        return kind + " " + key + (isLive() ? " with " + size + " bytes" : "") + (id.isEmpty() ? "" : " as " + id);
    }
}
