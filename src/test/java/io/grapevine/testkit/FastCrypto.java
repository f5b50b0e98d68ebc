package io.grapevine.testkit;

import java.nio.file.Path;
import java.util.List;

/**
 * JVM options for nodes that replicate hundreds of megabytes. Nodes in tests run with the first compiler alone, which
 * lacks the intrinsics for AES-GCM, so encryption would take more than half of their CPU time. These options turn the
 * second compiler on for that code only. Nodes with little traffic are cheaper without them.
 */
public final class FastCrypto {

    public static final List<String> JVM_OPTIONS = List.of(
            "-XX:TieredStopAtLevel=4",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:CompilerDirectivesFile="
                    + Path.of("src/test/resources/optimize-crypto.json").toAbsolutePath(),
            // No other code needs a profile.
            "-XX:-C1ProfileBranches",
            "-XX:-C1ProfileCalls",
            "-XX:-C1ProfileVirtualCalls",
            "-XX:-C1ProfileInlinedCalls",
            "-XX:-C1ProfileCheckcasts",
            "-XX:TypeProfileLevel=0");

    private FastCrypto() {}
}
