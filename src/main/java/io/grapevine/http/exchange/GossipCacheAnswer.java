package io.grapevine.http.exchange;

import io.grapevine.http.syntax.JsonText;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.ResponseBody;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends the answers of Gossip-Cache: a JSON envelope with a message, also for errors. */
public final class GossipCacheAnswer {

    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    private GossipCacheAnswer() {}

    /** Refuses a request. */
    public static void refuse(HttpExchange exchange, int status, String message) {
        answer(exchange, status, message, out -> out.write(NULL), false);
    }

    public static void answer(HttpExchange exchange, String message, byte @Nullable [] data) {
        answerWith(exchange, message, out -> out.write(data == null ? NULL : data));
    }

    /** @param data writes JSON text */
    public static void answerWith(HttpExchange exchange, String message, Consumer<ResponseBody> data) {
        answer(exchange, 200, message, data, true);
    }

    private static void answer(
            HttpExchange exchange, int status, String message, Consumer<ResponseBody> data, boolean success) {
        ResponseBody out = new ResponseBody(256);
        out.write("{\"data\":");
        data.accept(out);
        out.write(",\"message\":\"");
        out.write(JsonText.escaped(message));
        out.write(success ? "\",\"success\":true}" : "\",\"success\":false}");
        exchange.answer(status, MediaType.JSON, out);
    }
}
