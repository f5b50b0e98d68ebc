package io.grapevine.redis.clients;

import static java.util.Objects.requireNonNull;

import io.grapevine.testkit.MachineLock;
import io.grapevine.testkit.Maven;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.Shell;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the programs in {@code src/test/clients}, and skips tests where that is not possible. */
public final class Programs {

    private static final Path SOURCES = Path.of("src", "test", "clients").toAbsolutePath();
    private static final Path BUILT = Path.of("target", "clients").toAbsolutePath();
    /** Where {@link #node} installs packages. */
    static final Path NODE_MODULES = BUILT.resolve("node/node_modules");
    private static final Path LOCK = BUILT.resolve("lock");
    private static final List<String> JVM = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private Programs() {}

    private static void require(String what, String... command) {
        orSkip("grapevine.redis.required", what, command);
    }

    private static void orSkip(String property, String what, String... command) {
        boolean missing = Shell.attempt("", command).status() != 0;
        Required.orSkip("programs with Redis clients", property, missing ? Optional.of("there is no " + what) : Optional.empty());
    }

    /** Returns the command that runs a script with Debian's redis-py, and other packages of Debian. */
    static List<String> python(String script, String... packages) {
        require("python3-redis", "/usr/bin/python3", "-c", "import redis");
        for (String one : packages) {
            require("python3-" + one.replace('_', '-'), "/usr/bin/python3", "-c", "import " + one);
        }
        return List.of("/usr/bin/python3", SOURCES.resolve("python").resolve(script).toString());
    }

    /** Returns the command that runs a script with a library of Debian. */
    static List<String> ruby(String script, String library) {
        orSkip("grapevine.redis.ruby.required", "ruby-" + library, "ruby", "-e", "require '" + library + "'");
        return List.of("ruby", SOURCES.resolve("ruby").resolve(script).toString());
    }

    /** Returns the command that runs a script with libraries of Debian, by their folders. */
    static List<String> php(String script, String... libraries) {
        for (String one : libraries) {
            orSkip("grapevine.redis.php.required", one + " for PHP", "php", "-r", "exit(stream_resolve_include_path('" + one + "/autoload.php') ? 0 : 1);");
        }
        return List.of("php", SOURCES.resolve("php").resolve(script).toString());
    }

    /** Returns the command that runs a script with the packages in {@code package-lock.json}. Installs them first. */
    public static List<String> node(String script) {
        require("node", "node", "--version");
        require("npm", "npm", "--version");
        return MachineLock.holding(LOCK, () -> installed(script));
    }

    private static List<String> installed(String script) {
        Path home = copy("node");
        File installed = NODE_MODULES.toFile();
        if (installed.lastModified() < home.resolve("package-lock.json").toFile().lastModified()) {
            ClientProgram.run(BUILT, Map.of(), List.of("npm", "ci", "--prefix", home.toString(), "--no-audit", "--no-fund"));
        }
        return List.of("node", home.resolve(script).toString());
    }

    /** Returns the command that runs a class. Compiles it first, and downloads its libraries if they are not there. */
    static List<String> java(String mainClass) {
        require("mvn", "mvn", "--version");
        return MachineLock.holding(LOCK, () -> compiled(mainClass));
    }

    private static List<String> compiled(String mainClass) {
        Path home = copy("java");
        Path classPath = home.resolve("target/class-path");
        if (!isNewerThanSources(classPath, home)) {
            List<String> build = Maven.command("-f", home.toString(), "compile", "dependency:build-classpath", "-Dmdep.outputFile=" + classPath);
            ClientProgram.run(BUILT, Map.of("JAVA_HOME", System.getProperty("java.home"), "MAVEN_OPTS", String.join(" ", JVM)), build);
        }
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(JVM);
        command.addAll(List.of("-cp", home.resolve("target/classes") + ":" + text(classPath).strip(), mainClass));
        return command;
    }

    private static boolean isNewerThanSources(Path built, Path home) {
        try (Stream<Path> files = Files.walk(home)) {
            return Files.exists(built) && files.filter(file -> file.toString().endsWith(".java") || file.endsWith("pom.xml"))
                    .allMatch(source -> source.toFile().lastModified() <= built.toFile().lastModified());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies the sources of one kind, so that what is built from them is not beside them. */
    private static Path copy(String kind) {
        Path from = SOURCES.resolve(kind);
        Path to = BUILT.resolve(kind);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file));
                if (!Files.exists(copy) || !text(copy).equals(text(file))) {
                    Files.createDirectories(requireNonNull(copy.getParent()));
                    Files.writeString(copy, text(file));
                }
            }
            return to;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
