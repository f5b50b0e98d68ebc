package io.grapevine.compare;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;

/**
 * One Webdis before a Redis primary with two replicas, without persistence. A write waits for no replica. Webdis runs
 * beside the first replica, and reaches the primary through a Unix socket if all share a host.
 */
final class WebdisCopies extends HttpCopies implements ServiceCalls {

    private static final int PRIMARY = SERVERS - 1;

    private final List<Integer> redisPorts = Ports.free(SERVERS);

    WebdisCopies(List<Host> hosts, Path parent) throws IOException {
        super("Webdis", hosts, parent);
    }

    @Override
    void start() throws IOException {
        String socket = directory.resolve("primary.sock").toString();
        for (int server = PRIMARY; server >= 0; server--) {
            List<String> command =
                    new ArrayList<>(List.of("redis-server", "--bind", host(server), "--port", port(server)));
            command.addAll(List.of("--protected-mode", "no", "--repl-diskless-sync-delay", "0", "--save", ""));
            // A replica that falls behind must not be dropped, or it would skip its share of the work.
            command.addAll(List.of("--client-output-buffer-limit", "replica", "0", "0", "0"));
            command.addAll(List.of("--dir", directory.toString(), "--dbfilename", server + ".rdb"));
            command.addAll(
                    server == PRIMARY
                            ? List.of("--unixsocket", socket)
                            : List.of("--replicaof", host(PRIMARY), port(PRIMARY)));
            startProcess(server, command, Map.of());
        }
        await(
                "the replicas are online",
                () -> primaryInfo()
                                .lines()
                                .filter(line -> line.contains("state=online"))
                                .count()
                        == SERVERS - 1);
        ObjectNode config = new JsonMapper().createObjectNode();
        config.put("redis_host", host(0).equals(host(PRIMARY)) ? socket : host(PRIMARY));
        config.put("redis_port", redisPorts.get(PRIMARY));
        config.put("http_host", host(0)).put("http_port", httpPort(0));
        config.put("threads", Runtime.getRuntime().availableProcessors());
        config.put("daemonize", false)
                .put("verbosity", 0)
                .put("logfile", directory.resolve("webdis.log").toString());
        Path file = Files.writeString(directory.resolve("webdis.json"), config.toString());
        startProcess(0, List.of("webdis", file.toString()), Map.of());
        await(
                "Webdis responds",
                () -> client(0).must("GET", "/PING", new byte[0]).statusCode() == 200);
    }

    private String port(int server) {
        return redisPorts.get(server).toString();
    }

    private String primaryInfo() {
        return Shell.attempt("", "redis-cli", "-h", host(PRIMARY), "-p", port(PRIMARY), "info")
                .output();
    }

    @Override
    String versions() {
        // Webdis sends "Server: Webdis" without a version, and has no option that prints one.
        Shell.Outcome debian = Shell.attempt("", "dpkg-query", "--show", "--showformat=${Version}", "webdis");
        String webdis = debian.status() == 0 ? debian.output().replaceFirst("[+-].*", "") : "of an unknown version";
        return "Webdis " + webdis + " before Redis " + primaryInfo().replaceFirst("(?s).*redis_version:(\\S+).*", "$1");
    }

    @Override
    boolean has(int server, String key, String value) {
        JedisClientConfig config = DefaultJedisClientConfig.builder()
                .timeoutMillis(Patience.MILLIS)
                .autoNegotiateProtocol(false)
                .build();
        try (Jedis redis = new Jedis(host(server), redisPorts.get(server), config)) {
            return value.equals(redis.get(key));
        }
    }

    /** The suffixes choose formats that need no JSON. */
    @Override
    HttpCall put(String key, String value) {
        return HttpCall.withBody(
                "PUT",
                "/SETEX/" + key + "/" + TTL_SECONDS + ".raw",
                HttpCall.TEXT,
                value,
                (status, body) -> status == 200 && body.equals("+OK\r\n"));
    }

    @Override
    HttpCall get(String key, String value) {
        return HttpCall.get("/GET/" + key + ".txt", (status, body) -> status == 200 && body.equals(value));
    }

    @Override
    public HttpCall readAndRenew(String key, String value) {
        String target = "/GETEX/" + key + "/EX/" + TTL_SECONDS + ".txt";
        return HttpCall.get(target, (status, body) -> status == 200 && body.equals(value));
    }

    /** Without a limit or a TTL, which would need a script. */
    @Override
    public HttpCall count(String key, long sum) {
        return HttpCall.get(
                "/INCR/" + key + ".txt", (status, body) -> status == 200 && body.equals(Long.toString(sum)));
    }

    @Override
    public HttpCall getAll(List<String> keys, List<String> values) {
        String expected = "{\"MGET\":[\"" + String.join("\",\"", values) + "\"]}";
        return HttpCall.get(
                "/MGET/" + String.join("/", keys), (status, body) -> status == 200 && body.equals(expected));
    }
}
