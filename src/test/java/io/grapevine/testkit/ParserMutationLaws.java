package io.grapevine.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.http.entries.BatchFuzzer;
import io.grapevine.http.fast.HeadFuzzer;
import io.grapevine.redis.lua.LuaFuzzer;
import io.grapevine.types.JsonFuzzer;
import io.grapevine.types.jsonpath.JsonPathFuzzer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes the parsers of clients' input in a JVM with the heap that a full pod of 256 MiB has left. It takes the
 * properties of {@link Fuzz}, and {@code grapevine.fuzz.parser} selects one parser.
 */
final class ParserMutationLaws {

    private static final int COUNT = TestSize.of(500, 3_000, 100_000);

    @FunctionalInterface
    private interface Target {
        void fuzzerTestOneInput(byte[] input) throws Exception;
    }

    @Test
    void everyInputIsParsedOrRefused() throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("grapevine."))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ParserMutationLaws.class.getName()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] args) throws Exception {
        HeadFuzzer.fuzzerTestOneInput("GET / HTTP/1.1\r\nHost: [::1:1:1:1:1:1:1:1:1:1]:80\r\n\r\n".getBytes(UTF_8));
        // The densest code that fits into a library of functions.
        LuaFuzzer.fuzzerTestOneInput(("return a" + "+a".repeat(500_000)).getBytes(UTF_8));
        fuzz("head", HeadFuzzer::fuzzerTestOneInput, HeadFuzzer.seeds(), 16 << 10);
        fuzz("batch", BatchFuzzer::fuzzerTestOneInput, BatchFuzzer.seeds(), 1 << 20);
        fuzz("json", JsonFuzzer::fuzzerTestOneInput, JsonFuzzer.seeds(), 1 << 20);
        fuzz("path", JsonPathFuzzer::fuzzerTestOneInput, JsonPathFuzzer.seeds(), 20 << 10);
        fuzz("lua", LuaFuzzer::fuzzerTestOneInput, LuaFuzzer.seeds(), 1 << 20);
    }

    private static void fuzz(String parser, Target target, List<byte[]> samples, int maxBytes) {
        if (System.getProperty("grapevine.fuzz.parser", parser).equals(parser)) {
            Fuzz fuzz = new Fuzz("ParserMutationLaws -Dgrapevine.fuzz.parser=" + parser, COUNT);
            fuzz.run(
                    1,
                    (index, random) ->
                            target.fuzzerTestOneInput(fuzz.recordInput(TextMutator.mutate(random, samples, maxBytes))));
        }
    }
}
