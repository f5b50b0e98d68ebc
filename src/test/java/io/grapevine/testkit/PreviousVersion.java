package io.grapevine.testkit;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.luaj.vm2.LuaValue;

/**
 * The previous version of Grapevine, for tests of upgrades. It is compiled from the git history against the libraries of the current jar.
 * {@code src/test/resources/previous-version} names its commit; {@code -Dgrapevine.previous} names another one, and {@code -Dgrapevine.previous.jar}
 * a jar to run instead.
 */
public final class PreviousVersion {

    private static final Path JAR = Path.of("target", "grapevine.jar").toAbsolutePath();

    private PreviousVersion() {}

    /** Returns its commit. */
    public static String commit() throws IOException {
        String given = System.getProperty("grapevine.previous");
        return given != null ? given : Files.readString(Path.of("src/test/resources/previous-version"), StandardCharsets.US_ASCII).strip();
    }

    /** Returns whether this clone has the history back to that commit. */
    public static boolean isInHistory() throws IOException, InterruptedException {
        return run(Path.of("."), "git", "cat-file", "-e", commit() + "^{commit}") == 0;
    }

    /**
     * Compiles it.
     *
     * @param directory an empty directory
     * @return the arguments of java that run it, instead of {@code -jar target/grapevine.jar}
     */
    public static List<String> compiledInto(Path directory) throws IOException, InterruptedException {
        String given = System.getProperty("grapevine.previous.jar");
        if (given != null) {
            return List.of("-jar", Path.of(given).toAbsolutePath().toString());
        }
        List<String> version = compiledInto(directory, commit());
        NodeJvm.prepare(version);
        return version;
    }

    /** Does the same as {@link #compiledInto(Path)} with any commit. */
    public static List<String> compiledInto(Path directory, String commit) throws IOException, InterruptedException {
        Path sources = Files.createDirectory(directory.resolve("sources"));
        Path classes = Files.createDirectory(directory.resolve("classes"));
        Path archive = directory.resolve("sources.tar");
        must("git", "archive", "--output=" + archive, commit, "src/main");
        must("tar", "-xf", archive.toString(), "-C", sources.toString());
        // Earlier releases run scripts with LuaJ, which the current jar does not have.
        String libraries = JAR + File.pathSeparator + Jars.of(LuaValue.class);
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-nowarn", "-XDstringConcat=inline", "-d", classes.toString(), "-cp", libraries));
        try (Stream<Path> files = Files.walk(sources.resolve("src/main/java"))) {
            files.filter(file -> file.toString().endsWith(".java")).map(Path::toString).forEach(arguments::add);
        }
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException(commit + " does not compile");
        }
        String resources = sources.resolve("src/main/resources").toString();
        Path jar = directory.resolve("previous.jar");
        must(Path.of(System.getProperty("java.home"), "bin", "jar").toString(), "--create", "--no-compress", "--file", jar.toString(),
                "-C", classes.toString(), ".", "-C", resources, ".");
        return List.of("-cp", jar + File.pathSeparator + libraries, mainClass(sources.resolve("src/main/java")));
    }

    /** Its package differs between versions. */
    private static String mainClass(Path sources) throws IOException {
        try (Stream<Path> files = Files.walk(sources)) {
            Path main = files.filter(file -> file.endsWith("Main.java")).findFirst().orElseThrow();
            return sources.relativize(main).toString().replace(File.separatorChar, '.').replaceFirst("\\.java$", "");
        }
    }

    private static void must(String... command) throws IOException, InterruptedException {
        if (run(Path.of("."), command) != 0) {
            throw new IllegalStateException(String.join(" ", command) + " failed");
        }
    }

    private static int run(Path directory, String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }
}
