package io.grapevine.http.node;

import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.http.syntax.Query;
import io.grapevine.http.syntax.Quote;
import io.grapevine.ops.admin.Administration;
import io.grapevine.ops.admin.Check;
import io.grapevine.ops.admin.RefusedOperationException;
import io.grapevine.protocol.MemberRecord;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Answers the routes of {@code grapevine reload}, {@code backup}, {@code forget}, {@code recover} and {@code doctor}. For one event loop. */
final class OperatorApi {

    private final HttpLoop loop;

    OperatorApi(HttpLoop loop) {
        this.loop = loop;
    }

    void reload(HttpExchange exchange) throws BadRequestException {
        Query query = exchange.query();
        boolean isForAll = query.isTrue("all");
        boolean isDryRun = query.isTrue("dryRun");
        run(exchange, administration -> administration.reload(isForAll, isDryRun), result -> {
            if (result.errors().isEmpty()) {
                answer(exchange, result.toJson());
            } else {
                JsonObject problem = new JsonObject().put("type", "about:blank").put("title", "Unprocessable Content").put("status", 422)
                        .put("detail", String.join("\n", result.errors()));
                exchange.answer(422, MediaType.PROBLEM, problem.mergeIn(result.toJson()).encode());
            }
        });
    }

    void backUp(HttpExchange exchange) throws BadRequestException {
        boolean allowsStale = exchange.query().isTrue("stale");
        BackupResponse body = new BackupResponse(exchange);
        run(exchange, administration -> Future.fromCompletionStage(administration.backUp(body, allowsStale), loop.vertx().getOrCreateContext()),
                done -> body.end());
    }

    void forget(HttpExchange exchange) throws BadRequestException {
        Query query = exchange.query();
        List<String> names = texts(query, "name");
        if (names.size() != 1 || names.get(0).isEmpty() || names.get(0).length() > MemberRecord.MAX_NAME_BYTES) {
            throw new BadRequestException("name", "name is missing, repeated or too long; allowed: the name of one member, as GET /v1/cluster lists it");
        }
        boolean isForced = query.isTrue("force");
        run(exchange, administration -> administration.forget(names.get(0), isForced), result -> answer(exchange, result.toJson()));
    }

    void recover(HttpExchange exchange) throws BadRequestException {
        boolean isConfirmed = exchange.query().isTrue("confirm");
        run(exchange, administration -> administration.recover(isConfirmed), result -> answer(exchange, result.toJson()));
    }

    void examine(HttpExchange exchange) throws BadRequestException {
        List<String> ignored = texts(exchange.query(), "ignore");
        for (String code : ignored) {
            if (!Check.codes().contains(code)) {
                throw new BadRequestException("ignore", "ignore is " + Quote.of(code) + "; allowed: " + String.join(", ", Check.codes()));
            }
        }
        run(exchange, Administration::examine, diagnosis -> answer(exchange, diagnosis.without(ignored).toJson()));
    }

    private <T> void run(HttpExchange exchange, Function<Administration, Future<T>> operation, Consumer<T> onSuccess) {
        Administration administration = loop.service().administration();
        if (administration == null) {
            exchange.refuse(409, "this node is not part of a cluster that can be administered");
            return;
        }
        operation.apply(administration).onSuccess(result -> exchange.runGuarded(() -> onSuccess.accept(result))).onFailure(e -> onFailure(exchange, e));
    }

    private static void onFailure(HttpExchange exchange, Throwable failure) {
        if (exchange.isClosed()) {
            return;
        }
        if (exchange.response().headWritten()) {
            exchange.cutBody();
        } else if (failure instanceof RefusedOperationException refused) {
            int status = switch (refused.category()) {
                case UNKNOWN -> 404;
                case CONFLICT -> 409;
                case UNAVAILABLE -> 503;
            };
            exchange.refuse(status, String.valueOf(refused.getMessage()));
        } else {
            exchange.fail(failure);
        }
    }

    private static void answer(HttpExchange exchange, JsonObject json) {
        exchange.header(HttpHeaders.CACHE_CONTROL, "no-store").answer(200, MediaType.JSON, json.encode());
    }

    private static List<String> texts(Query query, String parameter) throws BadRequestException {
        return query.each(parameter).stream().map(value -> new String(value, StandardCharsets.UTF_8)).toList();
    }
}
