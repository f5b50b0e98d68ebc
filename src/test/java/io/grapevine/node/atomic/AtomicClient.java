package io.grapevine.node.atomic;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.grapevine.base.Bytes;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Operation.Get;
import io.grapevine.node.atomic.Operation.GetLock;
import io.grapevine.node.atomic.Operation.Put;
import io.grapevine.node.atomic.Operation.Release;
import io.grapevine.node.atomic.Operation.Remove;
import io.grapevine.node.atomic.Operation.Renew;
import io.grapevine.node.atomic.Outcome.Status;
import io.grapevine.testkit.NodeClient;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Does operations on atomic keys and locks over HTTP, and tells what the client saw, as {@link AtomicHistory} judges it. */
public final class AtomicClient {

    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern VERSION = Pattern.compile("\"([0-9]+)\"");
    private static final byte[] NO_BODY = new byte[0];
    /** Without it, a node that was just cut off would wait for its voters for longer. */
    private static final String WAIT = "Grapevine-Wait";

    private final NodeClient client;

    public AtomicClient(NodeClient client) {
        this.client = client;
    }

    /** Waits for the answer. */
    public Observed run(Operation operation) {
        long began = System.nanoTime();
        Outcome outcome;
        try {
            outcome = outcome(operation, ask(operation));
        } catch (IOException e) {
            outcome = wasSent(e) ? Outcome.UNKNOWN : Outcome.UNAVAILABLE;
        }
        return new Observed(operation, began, System.nanoTime(), outcome);
    }

    /** Whether the request may have reached a node. */
    private static boolean wasSent(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException) {
                return false;
            }
        }
        return true;
    }

    // ---- requests

    private NodeClient.Answer ask(Operation operation) throws IOException {
        String key = "/v1/atomic/" + operation.key();
        String lock = "/v1/locks/" + operation.key();
        return switch (operation) {
            case Put put -> call("PUT", key, put.value().toArray(), put.condition());
            case Remove remove -> call("DELETE", key, NO_BODY, remove.condition());
            case Add add -> client.call("POST", key + "?add=" + add.by(), NO_BODY, WAIT, "1s");
            case Acquire acquire ->
                client.call("POST", lock + "?ttl=" + acquire.ttlMillis() + "ms", NO_BODY, WAIT, "1s");
            case Renew renew ->
                client.call("PUT", lock + "?ttl=" + renew.ttlMillis() + "ms&token=" + renew.token(), NO_BODY, WAIT,
                        "1s");
            case Release release -> client.call("DELETE", lock + "?token=" + release.token(), NO_BODY, WAIT, "1s");
            default -> client.call("GET", operation instanceof Get ? key : lock, NO_BODY, WAIT, "1s");
        };
    }

    private NodeClient.Answer call(String method, String path, byte[] body, Condition condition) throws IOException {
        return switch (condition.kind()) {
            case ANY -> client.call(method, path, body, WAIT, "1s");
            case ABSENT -> client.call(method, path, body, WAIT, "1s", "If-None-Match", "*");
            case PRESENT -> client.call(method, path, body, WAIT, "1s", "If-Match", "*");
            case VERSION -> client.call(method, path, body, WAIT, "1s", "If-Match", '"' + String.valueOf(condition.version()) + '"');
            case TEST -> throw new IllegalArgumentException("HTTP has no such condition");
        };
    }

    // ---- answers

    private static Outcome outcome(Operation operation, NodeClient.Answer answer) throws IOException {
        boolean ofLock = new Observed(operation, 0, 0, Outcome.DONE).isOfLock();
        return switch (answer.statusCode()) {
            case 200, 201, 204 -> ofLock ? Outcome.of(Status.DONE, lock(operation, answer)) : Outcome.of(Status.DONE, entry(operation, answer));
            case 404 -> Outcome.of(Status.NOT_FOUND, (AtomicEntry) null);
            case 409 -> Outcome.of(operation instanceof Acquire ? Status.CONDITION_FAILED : Status.NOT_FOUND, Observed.HIDDEN_LOCK);
            case 412 -> Outcome.of(Status.CONDITION_FAILED, shown(text(answer)));
            case 503 -> Outcome.UNAVAILABLE;
            case 504 -> Outcome.UNKNOWN;
            default -> throw new IllegalStateException(operation + " was answered " + answer.statusCode() + " " + text(answer));
        };
    }

    private static @Nullable AtomicEntry entry(Operation operation, NodeClient.Answer answer) {
        if (operation instanceof Remove) {
            return null;
        }
        Bytes value = operation instanceof Put put ? put.value() : Bytes.of(answer.body());
        return new AtomicEntry(version(answer.header("ETag")), value, Bytes.EMPTY);
    }

    private static long version(String etag) {
        Matcher version = VERSION.matcher(etag);
        if (!version.matches()) {
            throw new IllegalStateException("not the ETag of an atomic key: " + etag);
        }
        return Long.parseLong(version.group(1));
    }

    /** The entry that made a condition fail. The answer shows its version, if there is one. */
    private static @Nullable AtomicEntry shown(String problem) throws IOException {
        Matcher version = VERSION.matcher(JSON.readTree(problem).path("detail").asText());
        return version.find() ? new AtomicEntry(Long.parseLong(version.group(1)), Observed.HIDDEN, Bytes.EMPTY) : null;
    }

    /** An answer shows no renewals. The first one is the token. */
    private static @Nullable LockEntry lock(Operation operation, NodeClient.Answer answer) throws IOException {
        if (operation instanceof Release) {
            return null;
        }
        var shown = JSON.readTree(answer.body());
        long token = Long.parseLong(shown.path("token").asText());
        long ttlMillis = Math.round(shown.path("ttl").asDouble() * 1_000);
        return new LockEntry(token, ttlMillis, operation instanceof Acquire ? token : 0, Bytes.EMPTY);
    }

    private static String text(NodeClient.Answer answer) {
        return new String(answer.body(), StandardCharsets.UTF_8);
    }
}
