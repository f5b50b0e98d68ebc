package io.grapevine.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.grapevine.testkit.Jvms;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the same seeds give the same simulation in a second process, and on every JVM of this machine. */
class SimulationIT {

    private static final Path JAR = Path.of("target", "grapevine.jar").toAbsolutePath();
    private static final Path OWN = Path.of(System.getProperty("java.home"), "bin", "java");

    private static final int SEEDS = TestSize.of(2, 4);

    @TempDir
    private Path directory;

    @Test
    void theSameSeedsGiveTheSameTracesOnEveryJvm() throws Exception {
        SortedMap<Integer, Path> jvms = Jvms.byMajor();
        SortedMap<Long, String> own = traces(OWN);
        assertThat(own).hasSize(SEEDS);
        assertThat(new TreeSet<>(own.values())).as("each seed has a run of its own").hasSameSizeAs(own.keySet());
        for (Map.Entry<Integer, Path> other : jvms.entrySet()) {
            assertThat(traces(other.getValue())).as("simulated on Java %s and on %s", Runtime.version().feature(), other.getKey()).isEqualTo(own);
        }
        System.err.println("simulate: the same traces on Java " + jvms.keySet());
    }

    /** Returns the trace hashes by seed. */
    private SortedMap<Long, String> traces(Path java) throws Exception {
        List<String> command = List.of(java.toString(), "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-jar", JAR.toString(),
                "simulate", "--chaos", "--seeds", Integer.toString(SEEDS), "--duration", "3s", "--json");
        JsonNode report = new ObjectMapper().readTree(output(command));
        assertThat(report.get("held").asBoolean()).as(() -> "simulated by " + java + ":\n" + report).isTrue();
        SortedMap<Long, String> traces = new TreeMap<>();
        for (JsonNode run : report.get("runs")) {
            traces.put(run.get("seed").asLong(), run.get("traceHash").asText());
        }
        return traces;
    }

    /** Returns what a command has printed when it ends. */
    private String output(List<String> command) throws Exception {
        Path output = Files.createTempFile(directory, "output", ".txt");
        Process process = new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try {
            assertThat(process.waitFor(Patience.SECONDS, TimeUnit.SECONDS)).as("%s ends", command).isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output);
    }
}
