package io.grapevine.http.feed;

import io.grapevine.http.syntax.MediaType;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The forms in which clients get changes: as server-sent events (HTML Standard §9.2) or as lines of JSON, with or without values. */
enum FeedForm {
    EVENTS(true, false),
    EVENTS_WITH_VALUES(true, true),
    LINES(false, false),
    LINES_WITH_VALUES(false, true);

    /** Both formats are always UTF-8, but without the parameter Python's requests assumes Latin-1, or returns bytes. */
    private static final AsciiString JSON_LINES = AsciiString.cached("application/x-ndjson; charset=utf-8");

    private final boolean hasEvents;
    private final boolean hasValues;

    FeedForm(boolean hasEvents, boolean hasValues) {
        this.hasEvents = hasEvents;
        this.hasValues = hasValues;
    }

    /** @param accept the header of the request; null if it has none */
    static FeedForm of(@Nullable String accept, boolean hasValues) {
        String types = accept == null ? "" : accept.toLowerCase(Locale.ROOT);
        if (types.contains("json") && !types.contains("text/event-stream")) {
            return hasValues ? LINES_WITH_VALUES : LINES;
        }
        return hasValues ? EVENTS_WITH_VALUES : EVENTS;
    }

    AsciiString contentType() {
        return hasEvents ? MediaType.EVENT_STREAM : JSON_LINES;
    }

    /** The first bytes. They tell browsers to connect again after a second. */
    byte[] greeting() {
        return hasEvents ? "retry: 1000\n".getBytes(StandardCharsets.US_ASCII) : new byte[0];
    }

    boolean hasValues() {
        return hasValues;
    }

    /**
     * A message for the client. It continues behind this id if it loses the connection.
     *
     * @param id null if it has to begin anew then
     */
    byte[] message(@Nullable String id, byte[] json) {
        byte[] before = hasEvents ? ("id: " + (id == null ? "" : id) + "\ndata: ").getBytes(StandardCharsets.US_ASCII) : new byte[0];
        byte[] message = new byte[before.length + json.length + (hasEvents ? 2 : 1)];
        System.arraycopy(before, 0, message, 0, before.length);
        System.arraycopy(json, 0, message, before.length, json.length);
        for (int i = before.length + json.length; i < message.length; i++) {
            message[i] = '\n';
        }
        return message;
    }

    /**
     * Tells the client that nothing has happened, and where it continues. An event without data changes only the id that a browser remembers, and no program
     * gets it.
     */
    byte[] heartbeat(@Nullable String id) {
        return hasEvents
                ? ("id: " + (id == null ? "" : id) + "\n\n").getBytes(StandardCharsets.US_ASCII)
                : message(id, ChangeJson.heartbeat(id));
    }
}
