package io.grapevine.testkit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The JVMs of this machine that can run Grapevine. */
public final class Jvms {

    private static final Path INSTALLED = Path.of("/usr/lib/jvm");

    private static final int LEAST_MAJOR = 25;
    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");

    private Jvms() {}

    /** Returns the program {@code java} of each major version, including the one that runs the tests. */
    public static SortedMap<Integer, Path> byMajor() throws IOException {
        SortedMap<Integer, Path> jvms = new TreeMap<>();
        jvms.put(Runtime.version().feature(), Path.of(System.getProperty("java.home"), "bin", "java"));
        for (Path home : homes()) {
            Path java = home.resolve("bin").resolve("java");
            Path release = home.resolve("release");
            if (Files.isExecutable(java) && Files.exists(release)) {
                Matcher version = VERSION.matcher(Files.readString(release, StandardCharsets.UTF_8));
                if (version.find() && Integer.parseInt(version.group(1)) >= LEAST_MAJOR) {
                    jvms.putIfAbsent(Integer.parseInt(version.group(1)), java.toRealPath());
                }
            }
        }
        return jvms;
    }

    private static TreeSet<Path> homes() throws IOException {
        TreeSet<Path> homes = new TreeSet<>();
        System.getenv().forEach((name, value) -> {
            if (name.startsWith("JAVA_HOME") && !value.isBlank()) {
                homes.add(Path.of(value));
            }
        });
        if (Files.isDirectory(INSTALLED)) {
            try (DirectoryStream<Path> installed = Files.newDirectoryStream(INSTALLED)) {
                installed.forEach(homes::add);
            }
        }
        return homes;
    }
}
