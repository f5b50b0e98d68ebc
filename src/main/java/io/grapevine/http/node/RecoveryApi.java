package io.grapevine.http.node;

import io.grapevine.cache.strong.VoterRecovery;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.JsonText;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.Query;
import io.grapevine.http.syntax.RequestTarget;
import io.grapevine.strong.Recovery;
import io.grapevine.strong.StrongView;
import io.vertx.core.http.HttpHeaders;

/** Answers the routes under {@code /v1/voters}, by which an operator recovers strong keys. For one event loop. */
final class RecoveryApi {

    private static final long POLL_MILLIS = 50;
    /** A founder that has just started may look for other members for 10 s. */
    private static final long WAIT_MILLIS = 15_000;

    private final HttpLoop loop;

    RecoveryApi(HttpLoop loop) {
        this.loop = loop;
    }

    /** Sends the strong keys that this node has given up and keeps in memory, as a snapshot file. */
    void abandoned(HttpExchange exchange) {
        byte[] file = new VoterRecovery(loop.cache().strongKeys()).abandonedCopy();
        if (file == null) {
            exchange.refuse(404, "this node keeps no abandoned strong keys in memory; a node with a disk.directory writes them to NAME.abandoned.N there");
        } else {
            exchange.header(HttpHeaders.CACHE_CONTROL, "no-store").answer(200, MediaType.BYTES, file);
        }
    }

    /** Reports what a forced generation may cost, and founds it if that is confirmed. */
    void recover(HttpExchange exchange) throws BadRequestException {
        boolean isConfirmed = new Query(RequestTarget.query(exchange.request().uri())).isTrue("confirm");
        Recovery recovery = new VoterRecovery(loop.cache().strongKeys()).run(isConfirmed);
        if (recovery.isRefused()) {
            exchange.refuse(409, recovery.refusal());
        } else if (isConfirmed) {
            awaitLeader(exchange, recovery, WAIT_MILLIS);
        } else {
            answer(exchange, recovery, false);
        }
    }

    private void awaitLeader(HttpExchange exchange, Recovery recovery, long leftMillis) {
        StrongView view = loop.cache().strongKeys().view();
        if (view != null && view.leader() != null && view.generation() >= recovery.generation()) {
            answer(exchange, recovery, true);
        } else if (view != null && view.leader() != null) {
            exchange.refuse(409, "the voters have elected a leader in the meantime, so nothing was forced");
        } else if (leftMillis <= 0) {
            exchange.refuse(503, recovery.founder() + " was asked to found generation " + recovery.generation() + ", but does not lead yet; read its log, and try again");
        } else if (!exchange.isClosed()) {
            loop.vertx().setTimer(POLL_MILLIS, timer -> exchange.runGuarded(() -> awaitLeader(exchange, recovery, leftMillis - POLL_MILLIS)));
        }
    }

    private static void answer(HttpExchange exchange, Recovery recovery, boolean isRecovered) {
        exchange.header(HttpHeaders.CACHE_CONTROL, "no-store").answer(200, MediaType.JSON, JsonText.write(1_024, json -> {
            json.writeStartObject();
            json.writeBooleanField("recovered", isRecovered);
            json.writeNumberField("generation", recovery.generation());
            json.writeStringField("founder", recovery.founder());
            JsonText.writeTexts(json, "missing", recovery.missing());
            json.writeArrayFieldStart("copies");
            for (Recovery.Copy copy : recovery.copies()) {
                json.writeStartObject();
                json.writeStringField("node", copy.node());
                json.writeNumberField("generation", copy.generation());
                json.writeNumberField("term", copy.term());
                json.writeNumberField("index", copy.index());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeStringField("risk", recovery.risk());
            json.writeEndObject();
        }));
    }
}
