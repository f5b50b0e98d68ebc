package io.grapevine.http.exchange;

import io.grapevine.http.syntax.JsonText;
import io.grapevine.http.syntax.MediaType;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;

/** Refuses requests, in the form that each {@link Api} has for errors. */
public final class Refusal {

    private Refusal() {}

    static void answer(HttpExchange exchange, int status, String detail) {
        if (EventSourceRetry.replaces(status, exchange.route(), exchange.request())) {
            EventSourceRetry.answer(exchange, detail);
            return;
        }
        switch (exchange.route().api()) {
            case NATIVE -> Problem.answer(exchange, status, detail);
            case DISPERSE -> disperse(exchange, status);
            case GOSSIP_CACHE -> GossipCacheAnswer.refuse(exchange, status, detail);
            case REDIS -> redis(exchange, status, detail);
        }
    }

    /** Refuses a request with the status text, as Disperse does. */
    public static void disperse(HttpExchange exchange, int status) {
        String text = switch (status) {
            case 405 -> "Method not allowed";
            default -> HttpResponseStatus.valueOf(status).reasonPhrase();
        };
        exchange.answer(status, MediaType.PLAIN, text);
    }

    /** Refuses a request with a reason, in the JSON that Disperse uses. */
    public static void disperse(HttpExchange exchange, int status, String reason) {
        String text = new String(JsonText.escaped(reason), StandardCharsets.UTF_8);
        exchange.answer(status, MediaType.JSON, "{\"error\":\"" + text + "\"}");
    }

    /** Refuses a request, in the form of an error of a command. */
    private static void redis(HttpExchange exchange, int status, String detail) {
        String code = status == 401 ? "NOAUTH " : status == 403 ? "NOPERM " : "ERR ";
        exchange.answer(status, MediaType.JSON, JsonText.write(detail.length() + 32, json -> {
            json.writeStartObject();
            json.writeStringField("error", code + detail);
            json.writeEndObject();
        }));
    }
}
