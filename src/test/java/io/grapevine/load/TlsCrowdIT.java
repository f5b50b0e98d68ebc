package io.grapevine.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.config.MemoryPlan;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.TestCertificate;
import io.grapevine.testkit.TlsClients;
import io.netty.handler.ssl.OpenSsl;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar with the heap and the buffers of the smallest pod. The benchmark {@code tls} measures the delays. */
final class TlsCrowdIT {

    @Test
    void servesAThousandClientsThatConnectAtOnce(@TempDir Path directory) throws Exception {
        TestCertificate authority = TestCertificate.authority("ca");
        authority.issue("server").write(directory);
        List<Integer> ports = Ports.free(3);
        ConfigText config = Pods.config("small", MemoryPlan.MIN_LIMIT_BYTES, ports, List.of(ports.get(2)));
        config.http()
                .putObject("tls")
                .put("certificate", directory.resolve("tls.crt").toString())
                .put("key", directory.resolve("tls.key").toString())
                .put("optional", true);
        try (NodeProcess node = Pods.start(MemoryPlan.MIN_LIMIT_BYTES, directory, config, ports.get(0));
                TlsClients clients = new TlsClients(authority)) {
            node.awaitReady();
            String put = "PUT /v1/entries/page HTTP/1.1\r\nHost: localhost\r\nContent-Length: 20000\r\n\r\n";

            assertThat(clients.request(ports.get(0), 1_000, put + "v".repeat(20_000)))
                    .containsOnly(201, 204);
            assertThat(node.output())
                    .contains("serves TLS with " + (OpenSsl.isAvailable() ? "BoringSSL" : "the JDK"))
                    .doesNotContain("OutOf");
        }
    }
}
