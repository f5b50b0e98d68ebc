package io.grapevine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.app.GrapevineNode;
import io.grapevine.config.NodeConfig;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.PublicApi;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that were compiled against an earlier release keep working, without being compiled again. */
final class ReleasedApiTest {

    /**
     * The signatures that any release had: of the {@linkplain PublicApi entry points}, of the types in the Javadoc, and
     * of what a program needs to read an entry from the map. The rest of the map is internal. Never remove a line.
     */
    private static final Path RELEASED = Path.of("src/test/resources/released-api.txt");

    @TempDir
    private Path directory;

    @Test
    void nothingThatProgramsMayUseHasGone() throws IOException {
        SortedSet<String> missing = new TreeSet<>(Files.readAllLines(RELEASED));
        missing.removeAll(PublicApi.linkable(missing.stream().map(line -> line.split(" ", 2)[0]).distinct().toList()));
        assertThat(missing).as("keep these, and mark them as deprecated if there is something better").isEmpty();
    }

    @Test
    void everythingThatProgramsMayUseIsListed() throws IOException {
        SortedSet<String> released = new TreeSet<>(Files.readAllLines(RELEASED));
        SortedSet<String> now = PublicApi.lines();
        if (Boolean.getBoolean("grapevine.api.write")) {
            released.addAll(now);
            Files.write(RELEASED, released);
        }
        now.removeAll(released);
        assertThat(now).as("new methods: run this test with -Dgrapevine.api.write=true, and commit " + RELEASED)
                .isEmpty();
    }

    /** The key was in the first package up to build 3aaaa3df, and in the second one in build d1f46f1d. */
    @ParameterizedTest
    @ValueSource(strings = {"io.grapevine.crdt", "io.grapevine.store.block"})
    void aProgramThatWasCompiledEarlierReadsAnEntry(String packageOfKey) throws Exception {
        compileReader(packageOfKey);
        Vertx vertx = Vertx.vertx();
        // The parent is asked first, so the program gets today's classes in place of those it was compiled against.
        URL[] path = {directory.toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(path, getClass().getClassLoader())) {
            NodeConfig config = NodeConfig.builder("one").gossip("127.0.0.1", 0).maxBytes(16 << 20).build();
            GrapevineNode node = GrapevineNode.start(vertx, config).await(Patience.SECONDS, TimeUnit.SECONDS);
            try {
                node.cache().put("greeting", "hello".getBytes(UTF_8));
                assertThat(loader.loadClass("Reader").getMethod("read", GrapevineNode.class).invoke(null, node))
                        .isEqualTo("greeting=hello");
            } finally {
                node.close().await(Patience.SECONDS, TimeUnit.SECONDS);
            }
        } finally {
            vertx.close().await(Patience.SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Compiles a program against the declarations of an earlier release. */
    private void compileReader(String packageOfKey) throws IOException {
        String key = packageOfKey + ".Key";
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", directory.toString()));
        arguments.addAll(List.of("-d", directory.toString(),
                source(packageOfKey, "Key", "public native byte[] bytes();"),
                source("io.grapevine.crdt", "Entry", "public native byte[] value();"),
                source("io.grapevine.crdt", "OrMap",
                        "public native " + key + " key(byte[] utf8); public native Entry get(" + key + " k, long t);"),
                source("io.grapevine.driver", "NodeDriver",
                        "public native io.grapevine.crdt.OrMap map(); public native long nanos();"),
                source("io.grapevine.app", "GrapevineNode", "public native io.grapevine.driver.NodeDriver driver();"),
                source("", "Reader", """
                        public static String read(io.grapevine.app.GrapevineNode node) {
                            var map = node.driver().map();
                            var key = map.key("greeting".getBytes());
                            var entry = map.get(key, node.driver().nanos());
                            return new String(key.bytes()) + "=" + new String(entry.value());
                        }""")));
        String[] words = arguments.toArray(String[]::new);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, words)).isZero();
    }

    private String source(String inPackage, String name, String body) throws IOException {
        String head = inPackage.isEmpty() ? "" : "package " + inPackage + "; ";
        String text = head + "public final class " + name + " {" + body + "}";
        return Files.writeString(directory.resolve(name + ".java"), text).toString();
    }
}
