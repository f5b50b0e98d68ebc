package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.net.tls.Certificates;
import io.grapevine.net.tls.TlsFiles;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.Shell;
import io.grapevine.testkit.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands with which the manual makes a certificate. */
@Slow
final class CertificateRecipeTest {

    @Test
    void aNodeTakesTheCertificateAndItHasEveryNameOfTheService(@TempDir Path directory) throws Exception {
        boolean hasOpenssl = Shell.attempt("", "openssl", "version").status() == 0;
        Required.orSkip("the certificate of the manual", "grapevine.k8s.required",
                hasOpenssl ? Optional.empty() : Optional.of("there is no 'openssl'"));
        String page = Files.readString(Path.of("docs/KUBERNETES.md"));
        String recipe = page.substring(page.indexOf("HOST=grapevine"),
                page.indexOf("kubectl create secret generic grapevine-tls"));
        Shell.run("env", "NAMESPACE=shop", "sh", "-ec", "cd \"$0\"\n" + recipe, directory.toString());

        assertThat(new TlsFiles(directory.resolve("tls.crt"), directory.resolve("tls.key"), null).faults()).isEmpty();
        X509Certificate certificate = Certificates.trusted("tls.crt", directory.resolve("tls.crt")).get(0);
        certificate.verify(Certificates.trusted("ca.crt", directory.resolve("ca.crt")).get(0).getPublicKey());
        assertThat(certificate.getSubjectAlternativeNames()).map(name -> name.get(1).toString()).containsExactly(
                "grapevine", "grapevine.shop", "grapevine.shop.svc", "grapevine.shop.svc.cluster.local", "localhost",
                "127.0.0.1");
    }
}
