package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.config.ConfigReader;
import io.grapevine.config.NodeConfig;
import io.grapevine.testkit.Shell;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Builds the overlays that released manuals print on today's manifests, with kubectl. */
@Slow
final class ReleasedOverlaysTest {

    private static final Path RELEASED = Path.of("src/test/resources/k8s/released");
    /** The most that a node needs to leave its cluster after the drain. */
    private static final int LEAVE_SECONDS = 20;

    @TempDir
    private Path directory;

    static List<ObjectNode> overlays() {
        return Kustomization.documents(RELEASED.resolve("overlays.yaml"));
    }

    @ParameterizedTest
    @MethodSource("overlays")
    void stillBuildsAndHasItsEffect(ObjectNode released) throws Exception {
        PodTemplate pod = build(released.withObject("/overlay")).pod();

        Map<String, String> environment =
                pod.environment("grapevine-0", "shop", "10.1.2.3", Map.of("secret", "a word", "salt", "a word"));
        NodeConfig config = new ConfigReader(environment, 512L << 20).parse("node.json", pod.config());
        assertThat(String.join(",", config.effectiveStrong().keys()))
                .isEqualTo(released.path("strongKeys").asText());
        assertThat(config.redis().enabled()).isEqualTo(released.path("redis").asBoolean());

        long servingSeconds = pod.preStop().plus(pod.drain()).toSeconds();
        assertThat(servingSeconds)
                .isBetween(
                        released.path("servingSeconds").asLong(5), pod.grace().toSeconds() - LEAVE_SECONDS);
    }

    private Manifests build(ObjectNode overlay) throws IOException {
        Programs.require("the overlays of released manuals", "kubectl");
        if (!overlay.has("resources")) {
            overlay.putArray("resources").add("grapevine/k8s");
        }
        Shell.run(
                "cp",
                "-R",
                Manifests.TOP.toString(),
                Files.createDirectory(directory.resolve("grapevine")).toString());
        Files.copy(RELEASED.resolve("node.json"), directory.resolve("node.json"));
        Files.writeString(directory.resolve("kustomization.yaml"), overlay.toString());
        return new Manifests(
                Kustomization.documents(Shell.run(Programs.of("kubectl"), "kustomize", directory.toString())));
    }
}
