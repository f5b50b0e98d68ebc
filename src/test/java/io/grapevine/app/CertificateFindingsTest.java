package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestCertificate;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CertificateFindingsTest {

    @Slow
    @Test
    void doctorReportsAnExpiredCertificateInTheFilesAndInUse(@TempDir Path directory) {
        TestCertificate authority = TestCertificate.authority("root");
        authority.issue("working").write(directory);
        try (OperatedCluster nodes = new OperatedCluster(directory, 1, config -> config.http().putObject("tls").put("optional", true)
                .put("certificate", directory.resolve("tls.crt").toString()).put("key", directory.resolve("tls.key").toString()))) {
            assertThat(nodes.startAll().run(1, "doctor")).doesNotContain("certificate");
            authority.issue("old", "EC", Duration.ofDays(-1)).write(directory);
            soon().pollInterval(Duration.ofSeconds(1)).untilAsserted(() ->
                    assertThat(nodes.run(1, "doctor")).contains("certificate-refused", "CN=old").doesNotContain("certificate-invalid"));
            nodes.stop(1);
            assertThat(nodes.startAll().run(1, "doctor")).contains("certificate-invalid", "CN=old");
        }
    }
}
