package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.Maven;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.SecondStage;
import io.grapevine.testkit.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * OpenAPI Generator makes a Java and a TypeScript client from the file that a node serves, and the programs in {@code
 * src/test/clients/openapi} use that node through them.
 */
@SecondStage
class GeneratedClientsIT {

    private static final Path SOURCES = Path.of("src/test/clients/openapi");
    private static final String TOKEN = "the-secret-of-the-generated-clients";

    @TempDir
    private static Path home;

    private static @Nullable Cluster cluster;
    private static String url;

    @BeforeAll
    static void generate() throws IOException {
        require("mvn");
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, home.resolve(SOURCES.relativize(file)));
            }
        }
        cluster = Cluster.of(1, config -> {
            config.access().putArray("anonymous").add("metrics");
            config.access()
                    .putArray("tokens")
                    .addObject()
                    .put("name", "shop")
                    .put("secret", TOKEN)
                    .putArray("may")
                    .add("admin");
            return config.voters("node-1");
        });
        NodeClient node = cluster.client(0);
        url = node.base();
        Files.write(
                home.resolve("openapi.yaml"),
                node.must("GET", "/v1/openapi.yaml", new byte[0]).body());
        Shell.run(Maven.command(
                        "-f", home.toString(), "compile", "dependency:build-classpath", "-Dmdep.outputFile=class-path")
                .toArray(String[]::new));
        Patience.soon()
                .until(() -> node.must("GET", "/v1/atomic/k", new byte[0], "Authorization", "Bearer " + TOKEN)
                                .statusCode()
                        == 404);
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void theJavaClientWorks() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = home.resolve("target/classes")
                + File.pathSeparator
                + Files.readString(home.resolve("class-path")).strip();
        assertThat(Shell.run(
                        java,
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        "example.Crud",
                        url,
                        TOKEN))
                .contains("passed");
    }

    @Test
    void theTypeScriptClientWorks() {
        require("npm");
        Shell.run("npm", "ci", "--prefix", home.toString(), "--no-audit", "--no-fund");
        Shell.run(
                "node",
                home + "/node_modules/typescript/bin/tsc",
                "--strict",
                "--skipLibCheck",
                "--target",
                "es2022",
                "--module",
                "commonjs",
                home + "/crud.ts");
        assertThat(Shell.run("node", home + "/crud.js", url, TOKEN)).contains("passed");
    }

    private static void require(String program) {
        boolean isMissing = Shell.attempt("", program, "--version").status() != 0;
        Required.orSkip(
                "generated clients",
                "grapevine.openapi.required",
                isMissing ? Optional.of("there is no " + program) : Optional.empty());
    }
}
