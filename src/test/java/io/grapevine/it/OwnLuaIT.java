package io.grapevine.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.Grapevine;
import io.grapevine.config.NodeConfig;
import io.grapevine.testkit.Jars;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Shell;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.lib.jse.JsePlatform;

/** A program that embeds a node can use LuaJ itself: both jars have their copy of it in another package. */
class OwnLuaIT {

    private static final Path STANDALONE = Path.of("target", "grapevine.jar");

    /** Extends the strings of its own Lua, lets a node run a script, and prints what each of them sees. */
    static final class Program {

        private Program() {}

        public static void main(String[] args) throws IOException {
            int port = Integer.parseInt(args[0]);
            Globals own = JsePlatform.standardGlobals();
            own.load("function string.shout(text) return text:upper() .. '!' end").call();
            LuaValue metatable = LuaString.s_metatable;
            NodeConfig config = NodeConfig.builder("embedded").gossip("127.0.0.1", 0).redis("127.0.0.1", port).build();
            try (Grapevine node = Grapevine.start(config); Socket redis = new Socket("127.0.0.1", port)) {
                redis.getOutputStream().write("EVAL \"return ('a'):rep(3) .. tostring(('a').shout)\" 0\r\nQUIT\r\n".getBytes(StandardCharsets.US_ASCII));
                System.out.println(node.name() + ": " + new String(redis.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).replace("\r\n", " "));
            }
            System.out.println("same metatable: " + (LuaString.s_metatable == metatable));
            System.out.println("own: " + own.load("return getmetatable('').__index.shout('hey')").call());
        }
    }

    private static Path plainJar() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target"))) {
            return files.filter(file -> file.getFileName().toString().matches("grapevine-[0-9.]+(-SNAPSHOT)?\\.jar")).findFirst().orElseThrow();
        }
    }

    @Test
    void neitherJarHasOrUsesAClassOfTheOriginalPackage() throws IOException {
        for (Path jar : List.of(plainJar(), STANDALONE)) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                assertThat(zip.getEntry("io/grapevine/shaded/luaj/vm2/LuaValue.class")).as(jar.toString()).isNotNull();
                assertThat(zip.getEntry("META-INF/services/javax.script.ScriptEngineFactory")).as(jar.toString()).isNull();
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    assertThat(entry.getName()).doesNotStartWith("org/luaj");
                    if (entry.getName().startsWith("io/grapevine/") && entry.getName().endsWith(".class")) {
                        try (InputStream in = zip.getInputStream(entry)) {
                            assertThat(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains("org/luaj")).as(entry.getName()).isFalse();
                        }
                    }
                }
            }
        }
    }

    /** The standalone jar, behind the plain one, stands in for the libraries that Maven would bring. */
    @Test
    void scriptsOfTheNodeAndOfTheProgramDoNotAffectEachOther() throws IOException {
        String classPath = String.join(File.pathSeparator,
                Jars.of(LuaValue.class).toString(), plainJar().toString(), STANDALONE.toString(), Jars.of(Program.class).toString());
        String output = Shell.run(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                "-cp", classPath, Program.class.getName(), Ports.free(1).get(0).toString());
        assertThat(output).contains("embedded: $6 aaanil +OK", "same metatable: true", "own: HEY!");
    }
}
