package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Shell;
import io.grapevine.testkit.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The Helm chart, as helm itself renders it. */
final class Chart {

    static final String DIRECTORY = "charts/grapevine";
    /** Sets most values, but none that needs the Prometheus Operator or excludes another one. */
    static final Path ALL_VALUES = Path.of("src/test/resources/k8s/all-values.yaml");

    private Chart() {}

    /** Runs helm with this kubeconfig instead of the user's. */
    static Shell.Outcome helm(Path kubeconfig, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(Tools.require("helm"), "--kubeconfig=" + kubeconfig));
        command.addAll(arguments);
        return Shell.attempt("", command.toArray(String[]::new));
    }

    /** Runs {@code helm template}, which calls no server. */
    static Shell.Outcome template(String release, String... options) {
        List<String> arguments = new ArrayList<>(List.of("template", release, DIRECTORY, "--kube-version=1.34.0"));
        arguments.addAll(List.of(options));
        return helm(Path.of("/dev/null"), arguments);
    }

    static Manifests render(String release, String... options) {
        Shell.Outcome outcome = template(release, options);
        assertThat(outcome.status()).as(outcome.output()).isZero();
        try {
            return new Manifests(Kustomization.documents(outcome.output()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
