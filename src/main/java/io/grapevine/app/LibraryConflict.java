package io.grapevine.app;

import io.netty.util.Version;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Explains why a node cannot start in a program that has older libraries than it needs, or hides some of their classes. Mostly another project's list of versions has chosen them. */
public final class LibraryConflict {

    /** Which property chooses the version of a library in Spring Boot, by the packages of the library. */
    private static final Map<String, String> PROPERTIES = Map.of("io/micrometer/", "micrometer.version", "com/fasterxml/jackson/", "jackson-bom.version");

    private LibraryConflict() {}

    /** @param node the name of the node that cannot start */
    public static StartException explain(String node, LinkageError e) {
        if (e instanceof IllegalAccessError hidden) {
            return VertxModule.explain(node, hidden);
        }
        Version netty = Version.identify().get("netty-common");
        return explain(node, e, netty == null ? "unknown" : netty.artifactVersion(), vertx());
    }

    /** Each version has it in this file. */
    private static String vertx() {
        try (InputStream file = Vertx.class.getResourceAsStream("/META-INF/vertx/vertx-version.txt")) {
            return file == null ? "unknown" : new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            return "unknown";
        }
    }

    static StartException explain(String node, LinkageError e, String netty, String vertx) {
        String missing = String.valueOf(e.getMessage()).replace('.', '/');
        if (vertx.matches("([234]|5\\.0)\\..*")) {
            // Before version 5, it also brings an older Netty.
            return new StartException(node + ": Vert.x is " + vertx + " in this program; allowed: 5.1.0 or later, with the version of Netty that it brings (" + e + ")", e);
        }
        String advice = PROPERTIES.entrySet().stream().filter(one -> missing.contains(one.getKey())).findFirst()
                .map(one -> "allowed: the version in Grapevine's pom.xml, or a later one. In Spring Boot set the property " + one.getValue())
                .orElse(netty.startsWith("4.1.")
                        ? "Netty is " + netty + "; allowed: 4.2 or later. In Spring Boot 3 set the property netty.version"
                        : "allowed: the versions that Maven or Gradle chooses for Grapevine without another list of versions, or later ones");
        return new StartException(node + ": a library of this program is older than Grapevine needs (" + e + "): " + advice, e);
    }
}
