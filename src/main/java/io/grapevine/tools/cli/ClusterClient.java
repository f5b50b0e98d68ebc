package io.grapevine.tools.cli;

import io.grapevine.base.Reason;
import io.grapevine.tools.trial.TrialPlan;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Calls the first node that answers.
 *
 * <p>It uses {@code HttpURLConnection}: the newer client of Java takes half a second of processor time to start. For several threads.
 */
final class ClusterClient {

    private static final String NO_HTTP = "it ended the connection without an answer. Is this its HTTP port?";

    private final List<String> nodes;
    private final String token;
    private final @Nullable SSLSocketFactory tls;
    private final int timeoutMillis;
    /** The index of the node that answered last. */
    private volatile int current;

    /**
     * @param nodes URLs without a slash at the end
     * @param token empty for none
     * @param tls null to trust what the JVM trusts
     */
    ClusterClient(List<String> nodes, String token, @Nullable SSLSocketFactory tls, int timeoutMillis) {
        this.nodes = List.copyOf(nodes);
        this.token = token;
        this.tls = tls;
        this.timeoutMillis = timeoutMillis;
    }

    /** A client for one node of the cluster, with the same rights, that waits no longer than this. */
    ClusterClient at(String node, int millis) {
        return new ClusterClient(List.of(node), token, tls, Math.min(millis, timeoutMillis));
    }

    /** A client that asks these nodes too, if its own do not answer. */
    ClusterClient and(List<String> others) {
        Set<String> all = new LinkedHashSet<>(List.of(node()));
        all.addAll(nodes);
        all.addAll(others);
        return new ClusterClient(List.copyOf(all), token, tls, timeoutMillis);
    }

    /** The URL of the node that answered last, or would be asked first. */
    String node() {
        return nodes.get(current);
    }

    /** Lets the next call begin with another node, if there is one. */
    void preferNext() {
        current = (current + 1) % nodes.size();
    }

    /** Lets the next call begin with this one of its nodes. */
    void prefer(String node) {
        current = nodes.indexOf(node);
    }

    int timeoutMillis() {
        return timeoutMillis;
    }

    List<String> nodes() {
        return nodes;
    }

    /** The plan of a trial with the same rights. */
    TrialPlan trial(List<String> urls, long nanos, int clients, long seed, TrialPlan.Prefixes prefixes) {
        return new TrialPlan(urls, token, tls == null ? (SSLSocketFactory) SSLSocketFactory.getDefault() : tls, nanos, clients, seed, prefixes);
    }

    /**
     * Sends a request and returns its answer, whatever its status is.
     *
     * @throws CommandFailure if no node answers
     */
    Answer send(NodeRequest call) {
        String reason = "";
        int first = current;
        for (int i = 0; i < nodes.size(); i++) {
            int index = (first + i) % nodes.size();
            String node = nodes.get(index);
            boolean connected = false;
            try {
                HttpURLConnection connection = open(node, call);
                connection.connect();
                connected = true;
                Answer answer = answer(connection, node, call);
                current = index;
                return answer;
            } catch (IOException e) {
                reason = "no answer from " + node + ": " + reason(e);
                // The next call begins with another node: this one may hang.
                current = (index + 1) % nodes.size();
                if (connected && !call.isRead()) {
                    throw new CommandFailure(ExitStatus.NO_ANSWER, append(reason, "The request may still have taken effect"));
                }
            }
        }
        boolean isFirstTry = nodes.equals(List.of(NodeOptions.DEFAULT_URL));
        throw new CommandFailure(ExitStatus.NO_ANSWER, isFirstTry ? append(reason, "'grapevine demo' starts nodes to try, and --url names others") : reason);
    }

    private static String append(String text, String sentence) {
        return text + (text.endsWith("?") ? " " : ". ") + sentence;
    }

    /** As {@link #send}, but any other answer than success or 404 ends the command. */
    Answer require(NodeRequest call) {
        Answer answer = send(call);
        if (answer.status() >= 300 && answer.status() != 404) {
            throw refusal(answer);
        }
        return answer;
    }

    /** As {@link #require}, but every status other than 200 is a failure. */
    Answer requireOk(NodeRequest call) {
        Answer answer = send(call);
        if (answer.status() != 200) {
            throw refusal(answer);
        }
        return answer;
    }

    /** Asks for a JSON document. */
    String document(NodeRequest call) {
        return text(requireOk(call));
    }

    static String text(Answer answer) {
        try {
            return answer.text();
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.NO_ANSWER, "the answer of " + answer.node() + " broke off: " + reason(e));
        }
    }

    static Json json(String document) {
        try {
            return Json.parse(document);
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.NO_ANSWER, "the answer is not JSON. Is this a Grapevine node?");
        }
    }

    @SuppressWarnings("deprecation") // The address was checked as a URL, whose syntax is wider than that of URI.
    private HttpURLConnection open(String node, NodeRequest call) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) new URL(node + call.path()).openConnection();
        if (tls != null && connection instanceof HttpsURLConnection https) {
            https.setSSLSocketFactory(tls);
        }
        connection.setConnectTimeout(timeoutMillis);
        connection.setReadTimeout(timeoutMillis + call.waitMillis());
        connection.setInstanceFollowRedirects(false);
        connection.setRequestMethod(call.method());
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("User-Agent", "grapevine");
        if (!token.isEmpty()) {
            connection.setRequestProperty("Authorization", "Bearer " + token);
        }
        call.headers().forEach(connection::setRequestProperty);
        if (!call.isRead()) {
            connection.setDoOutput(true);
            // Without a fixed length, Java would send the request a second time if the connection ends.
            connection.setFixedLengthStreamingMode(call.body().length);
        }
        return connection;
    }

    private static Answer answer(HttpURLConnection connection, String node, NodeRequest call) throws IOException {
        if (!call.isRead()) {
            try (OutputStream out = connection.getOutputStream()) {
                out.write(call.body());
            }
        }
        int status = connection.getResponseCode();
        if (status < 0) {
            throw new IOException(NO_HTTP);
        }
        return new Answer(connection, node, status);
    }

    private static String reason(IOException e) {
        if (e instanceof SocketTimeoutException) {
            return "it took too long (--timeout)";
        } else if (e instanceof SSLException) {
            return Reason.of(e).contains("PKIX") ? "its certificate is not from a CA that this machine trusts; use --cacert to name the CA" : Reason.of(e);
        }
        // What Java says of an answer that ends before it begins, or that is none.
        String reason = Reason.of(e);
        return reason.startsWith("Unexpected end of file") || reason.startsWith("Invalid Http response") ? NO_HTTP : reason;
    }

    // ---- refusals

    /** Describes an answer that is no success. */
    static CommandFailure refusal(Answer answer) {
        int status = answer.status();
        String detail = detail(answer);
        return new CommandFailure(exitStatus(status), detail + " (HTTP " + status + " from " + answer.node() + ")");
    }

    /** What a command exits with after an HTTP error. */
    static int exitStatus(int status) {
        return status == 404 ? ExitStatus.NOT_FOUND
                : status < 500 || status == 507 ? ExitStatus.REFUSED : ExitStatus.NO_ANSWER;
    }

    private static String detail(Answer answer) {
        int status = answer.status();
        if (status == 401) {
            return answer.header("WWW-Authenticate").contains("invalid_token") ? "the node does not accept the token: it is unknown or expired"
                    : "the node asks for a token: --token-file or GRAPEVINE_TOKEN";
        }
        try {
            String body = answer.text();
            if (answer.header("Content-Type").contains("json")) {
                Json problem = Json.parse(body);
                String detail = List.of("detail", "error", "title").stream().map(problem::text).filter(text -> !text.isEmpty()).findFirst().orElse("");
                if (!detail.isEmpty()) {
                    return detail;
                }
            }
        } catch (IOException e) {
            // The status says enough.
        }
        return status >= 300 && status < 400 ? "this is not a Grapevine node: it answered with a redirect" : "the node refused";
    }
}
