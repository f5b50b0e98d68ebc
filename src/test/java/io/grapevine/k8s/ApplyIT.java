package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes itself takes the manifests and the Helm chart, without a warning, also where pods may have no privileges at all. */
class ApplyIT {

    private static final String NAMESPACE = "shop";
    private static final String RESTRICTED = "pod-security.kubernetes.io/warn=restricted";

    @TempDir
    private Path directory;

    @Test
    void kubernetesTakesAllManifestsWithoutAWarning() throws IOException {
        Programs.require("manifests as Kubernetes takes them", "etcd", "kube-apiserver", "kubectl");
        try (RealApiServer server = new RealApiServer(directory)) {
            server.await();
            assertThat(server.attempt("create", "namespace", NAMESPACE).output()).endsWith("created\n");
            assertThat(server.attempt("label", "namespace", NAMESPACE, RESTRICTED).output()).endsWith("labeled\n");
            List<Path> all = new ArrayList<>(Manifests.directories());
            all.addAll(List.of(Manifests.AUTOSCALED_OLDER, Manifests.MIGRATING));
            for (Path each : all) {
                Shell.Outcome outcome = server.attempt(
                        "apply", "--namespace=" + NAMESPACE, "--server-side", "--dry-run=server", "--validate=strict", "--kustomize=" + each);
                assertThat(outcome.status()).as(outcome.output()).isZero();
                assertThat(outcome.output().lines()).as(each.toString()).hasSizeGreaterThan(5).allMatch(line -> line.endsWith(" serverside-applied (server dry run)"));
            }
        }
    }

    @Test
    void helmInstallsUpgradesAndRemovesTheChartWithoutAWarning() throws IOException {
        Programs.require("the chart as Kubernetes takes it", "etcd", "kube-apiserver", "kubectl");
        try (RealApiServer server = new RealApiServer(directory)) {
            server.await();
            assertThat(server.attempt("create", "namespace", NAMESPACE).output()).endsWith("created\n");
            assertThat(server.attempt("label", "namespace", NAMESPACE, RESTRICTED).output()).endsWith("labeled\n");
            String all = "--values=" + Chart.ALL_VALUES;
            helm(server, "install", "grapevine", Chart.DIRECTORY);
            helm(server, "install", "sessions", Chart.DIRECTORY, all);
            helm(server, "upgrade", "grapevine", Chart.DIRECTORY, "--set=redis.enabled=true,redis.strong=true,tls.enabled=true");
            helm(server, "upgrade", "sessions", Chart.DIRECTORY, all, "--set=replicas=3,memory=2Gi,image.tag=next");
            String ports = server.attempt("get", "service", "grapevine", "--namespace=" + NAMESPACE, "--output=jsonpath={.spec.ports[*].port}").output();
            assertThat(ports).isEqualTo("8080 6379 26379");
            helm(server, "uninstall", "grapevine", "sessions");
            assertThat(server.attempt("get", "statefulsets,services,configmaps", "--namespace=" + NAMESPACE, "--output=name").output()).doesNotContain("grapevine");
        }
    }

    private static void helm(RealApiServer server, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.add("--namespace=" + NAMESPACE);
        Shell.Outcome outcome = Chart.helm(server.kubeconfig(), command);
        assertThat(outcome.status()).as(outcome.output()).isZero();
        assertThat(outcome.output()).doesNotContainIgnoringCase("warn");
    }
}
