package io.grapevine.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the JMH benchmarks of src/jmh, which are not part of the normal build. */
final class BenchmarksTest {

    private static final Path SOURCES = Path.of("src/jmh/java");

    @TempDir
    private Path classes = Path.of("");

    @Test
    void benchmarksCompile() throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
        // The options of pom.xml. The annotation processor of JMH is left out, because its code causes warnings.
        List<String> options = List.of("-proc:none", "-Xlint:all,-processing,-classfile,-serial,-requires-automatic", "-Werror",
                "--release", "25", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
        try (StandardJavaFileManager files = compiler.getStandardFileManager(problems, null, StandardCharsets.UTF_8);
                Stream<Path> found = Files.walk(SOURCES)) {
            List<Path> sources = found.filter(file -> file.toString().endsWith(".java")).toList();
            assertThat(sources).isNotEmpty();
            boolean compiled = compiler.getTask(null, files, problems, options, null, files.getJavaFileObjectsFromPaths(sources)).call();
            assertThat(compiled).as(() -> problems.getDiagnostics().toString()).isTrue();
        }
    }
}
