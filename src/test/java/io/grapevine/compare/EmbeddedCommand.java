package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares caches that run inside a Java program. {@link EmbeddedRun} does the measuring. */
@Command(name = "embedded", description = "get and a replicated put inside a program, beside Hazelcast, Infinispan and Caffeine. Needs -Pcompare,peers.")
final class EmbeddedCommand extends Comparison {

    static final String GET = "`get`, µs";
    static final String PUT = "`put`, µs";
    static final String SYNCED_PUT = "`put` that waits for all members, µs";

    /** The same for all products. Hazelcast needs the access to the JDK's internals for its best speed. */
    private static final List<String> JVM_OPTIONS = List.of("-Xms2g", "-Xmx2g", "-XX:+UseG1GC", "-Djava.net.preferIPv4Stack=true", "--add-modules=java.se",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED", "--add-opens=java.base/java.lang=ALL-UNNAMED", "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.management/sun.management=ALL-UNNAMED", "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

    @Option(names = "--keys", defaultValue = "100000", description = "How many entries there are, with keys of 16 bytes and values of 100.")
    private int keys;

    @Option(names = "--rounds", defaultValue = "5", description = "How often each is measured.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "1", description = "How long, each time.")
    private double seconds;

    @Option(names = "--warm-up", defaultValue = "15", description = "Seconds of each kind of put before it is measured.")
    private double warmUpSeconds;

    /** A row of the table. */
    enum Product {
        GRAPEVINE("Grapevine"),
        HAZELCAST("Hazelcast `ReplicatedMap`"),
        INFINISPAN("Infinispan, replicated"),
        CAFFEINE("Caffeine, not replicated");

        private final String label;

        Product(String label) {
            this.label = label;
        }

        String label() {
            return label;
        }
    }

    @Override
    void measure(ObjectNode document, Results results) {
        requirePositive("--keys", keys);
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        String versions = "Hazelcast " + version("hazelcast") + ", Infinispan " + version("infinispan-core") + " and Caffeine " + version("caffeine");
        document.put("jvmOptions", String.join(" ", JVM_OPTIONS));
        ResultTable table = new ResultTable();
        for (Product product : Product.values()) {
            List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
            command.addAll(JVM_OPTIONS);
            command.addAll(List.of("-cp", System.getProperty("java.class.path"), EmbeddedRun.class.getName(), product.name(), Integer.toString(keys),
                    Integer.toString(rounds), Double.toString(seconds), Double.toString(product == Product.CAFFEINE ? 2 * seconds : warmUpSeconds)));
            try (Output run = new Output(command)) {
                for (String line = run.line(); !line.equals(EmbeddedRun.END); line = run.line()) {
                    int tab = line.indexOf('\t');
                    if (tab < 0) {
                        System.err.println(line);
                    } else {
                        table.add(product.label, line.substring(0, tab), Double.parseDouble(line.substring(tab + 1)));
                    }
                }
            }
        }
        table.finish(document, String.format(Locale.ROOT, "%s on JDK %d, with %,d keys. A round lasts %s s, after %s s of warm-up for each kind of `put`.",
                versions, Runtime.version().feature(), keys, ResultTable.number(seconds), ResultTable.number(warmUpSeconds)));
    }

    /** Takes the version from the name of a jar on the class path. */
    private String version(String artifact) {
        Matcher jar = Pattern.compile("[/\\\\]" + artifact + "-([0-9][^/\\\\]*?)\\.jar").matcher(System.getProperty("java.class.path"));
        if (!jar.find()) {
            throw refusal(artifact + " is not on the class path; run this benchmark with mvn -Pcompare,peers");
        }
        return jar.group(1);
    }
}
