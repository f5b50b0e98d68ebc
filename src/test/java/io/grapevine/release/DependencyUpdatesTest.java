package io.grapevine.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dependabot watches every file that pins versions in a format that it knows. */
final class DependencyUpdatesTest {

    @ParameterizedTest
    @CsvSource({"maven, pom.xml", "npm, package.json", "docker, Dockerfile"})
    void everyManifestIsWatched(String ecosystem, String name) throws IOException {
        List<Path> watched = new ArrayList<>();
        for (JsonNode update : new YAMLMapper().readTree(Path.of(".github/dependabot.yml").toFile()).get("updates")) {
            if (update.get("package-ecosystem").asText().equals(ecosystem)) {
                update.get("directories").forEach(path -> watched.add(Path.of(path.asText().substring(1), name)));
            }
        }
        List<Path> manifests = new ArrayList<>();
        collect(Path.of(""), name, manifests);
        assertThat(watched).isNotEmpty().containsExactlyInAnyOrderElementsOf(manifests);
    }

    /** Leaves out the modules of a Maven build, because Dependabot follows them. */
    private static void collect(Path directory, String name, List<Path> manifests) throws IOException {
        Path manifest = directory.resolve(name);
        if (Files.exists(manifest)) {
            manifests.add(manifest);
            if (directory.startsWith("integrations")) {
                return;
            }
        }
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path child : entries.filter(Files::isDirectory).toList()) {
                if (!child.getFileName().toString().matches("\\..*|target|node_modules")) {
                    collect(child, name, manifests);
                }
            }
        }
    }
}
