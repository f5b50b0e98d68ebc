package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Shell;
import io.grapevine.testkit.TestCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The API server of Kubernetes itself, and the etcd that it needs. It takes objects, but nothing acts on them until controllers are started. */
final class RealApiServer implements AutoCloseable {

    private static final String TOKEN = "administrator";
    private static final JsonMapper JSON = new JsonMapper();

    private final Path directory;
    private final List<Process> processes = new ArrayList<>();
    private final String url;

    /** Starts the server. */
    RealApiServer(Path directory) throws IOException {
        this.directory = directory;
        List<Integer> ports = Ports.free(3);
        String etcd = "http://127.0.0.1:" + ports.get(0);
        url = "https://127.0.0.1:" + ports.get(2);
        TestCertificate.authority("kubernetes").write(directory);
        Path key = directory.resolve("tls.key");
        Path certificate = directory.resolve("tls.crt");
        Path tokens = Files.writeString(directory.resolve("tokens.csv"), TOKEN + ",admin,admin,\"system:masters\"\n");
        start("etcd", "--data-dir=" + directory.resolve("etcd"), "--unsafe-no-fsync", "--listen-client-urls=" + etcd,
                "--advertise-client-urls=" + etcd, "--listen-peer-urls=http://127.0.0.1:" + ports.get(1));
        start("kube-apiserver", "--etcd-servers=" + etcd, "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--secure-port=" + ports.get(2),
                "--endpoint-reconciler-type=none", "--tls-cert-file=" + certificate, "--tls-private-key-file=" + key, "--token-auth-file=" + tokens,
                "--service-cluster-ip-range=10.0.0.0/24", "--service-account-issuer=https://kubernetes",
                "--service-account-key-file=" + certificate, "--service-account-signing-key-file=" + key);
    }

    /** Waits until the server answers. */
    void await() throws IOException {
        Patience.soon().until(() -> attempt("get", "--raw=/readyz").status() == 0 || !processes.stream().allMatch(Process::isAlive));
        assertThat(processes).as(Files.readString(directory.resolve("kube-apiserver.log"))).allMatch(Process::isAlive);
    }

    /** Writes a kubeconfig for the administrator of this server. */
    Path kubeconfig() throws IOException {
        return Files.writeString(directory.resolve("kubeconfig"), String.format("""
                {"apiVersion": "v1", "kind": "Config", "current-context": "test",
                 "clusters": [{"name": "test", "cluster": {"server": "%s", "insecure-skip-tls-verify": true}}],
                 "users": [{"name": "test", "user": {"token": "%s"}}],
                 "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}]}
                """, url, TOKEN));
    }

    /** Starts the controller manager of Kubernetes with these controllers. It opens no port. */
    void startControllers(String... names) throws IOException {
        start("kube-controller-manager", "--kubeconfig=" + kubeconfig(), "--controllers=" + String.join(",", names),
                "--leader-elect=false", "--secure-port=0");
    }

    /** Calls the API as the administrator, which has to succeed. The body of a {@code PATCH} is a JSON merge patch. */
    JsonNode call(String method, String path, String body) {
        NodeClient.Answer answer = new NodeClient(url, Patience.MILLIS, TOKEN).must(method, path, body.getBytes(StandardCharsets.UTF_8),
                "Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json");
        String text = new String(answer.body(), StandardCharsets.UTF_8);
        assertThat(answer.statusCode()).as("%s %s: %s", method, path, text).isBetween(200, 299);
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void start(String program, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(Programs.of(program)));
        command.addAll(List.of(options));
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(program + ".log").toFile())
                .start());
    }

    /** Runs kubectl as the administrator, whatever the settings of this machine's user are. */
    Shell.Outcome attempt(String... arguments) {
        List<String> command = new ArrayList<>(List.of(Programs.of("kubectl"), "--kubeconfig=/dev/null", "--cache-dir=" + directory.resolve("cache"),
                "--server=" + url, "--insecure-skip-tls-verify", "--token=" + TOKEN));
        command.addAll(List.of(arguments));
        return Shell.attempt("", command.toArray(String[]::new));
    }

    /** Runs kubectl in a namespace, and returns its output. It has to succeed. */
    String kubectl(String namespace, String... arguments) {
        List<String> command = new ArrayList<>(List.of("--namespace=" + namespace));
        command.addAll(List.of(arguments));
        Shell.Outcome outcome = attempt(command.toArray(String[]::new));
        if (outcome.status() != 0) {
            throw new AssertionError("kubectl " + command + ": " + outcome.output());
        }
        return outcome.output();
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
