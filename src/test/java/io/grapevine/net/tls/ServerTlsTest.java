package io.grapevine.net.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.testkit.Der;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestCertificate;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContext;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with certificates and keys as people save them. */
class ServerTlsTest {

    private static final TestCertificate ROOT = TestCertificate.authority("root");
    private static final TestCertificate MIDDLE = ROOT.issue("middle");
    private static final TestCertificate LEAF = MIDDLE.issue("leaf");

    @TempDir
    private Path directory;

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text, StandardCharsets.ISO_8859_1);
    }

    private TlsFiles files(String certificate, String key) throws IOException {
        return new TlsFiles(write("tls.crt", certificate), write("tls.key", key), null);
    }

    private ServerTls load(String certificate, String key) throws Exception {
        return ServerTls.load("alpha", files(certificate, key), false);
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA", "RSASSA-PSS", "Ed25519", "Ed448"})
    void readsKeysOfEveryForm(String algorithm) throws Exception {
        TestCertificate made = ROOT.issue("made", algorithm, Duration.ofDays(9));
        ServerTls tls = load(made.pem(), made.key());
        assertThat(tls.notAfter()).isEqualTo(made.certificate.getNotAfter().toInstant());
        for (String version : List.of("TLSv1.3", "TLSv1.2")) {
            assertThat(connect(tls, version)).isEqualTo(version);
        }
        assertThat(tls.context() instanceof OpenSslContext).as("BoringSSL")
                .isEqualTo(OpenSsl.isAvailable() && Set.of("EC", "RSA").contains(algorithm));
        if (Set.of("EC", "RSA").contains(algorithm)) {
            assertThat(load(made.pem(), made.oldKey()).notAfter()).isEqualTo(made.certificate.getNotAfter().toInstant());
        }
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA", "RSASSA-PSS", "Ed25519", "Ed448"})
    void acceptsClientCertificatesOfEveryForm(String algorithm) throws Exception {
        TlsFiles own = files(LEAF.pem() + MIDDLE.pem(), LEAF.key());
        TlsFiles mutual = new TlsFiles(own.certificate(), own.key(), write("ca.crt", ROOT.pem()));
        SSLContext client = ROOT.client(ROOT.issue("shop", algorithm, Duration.ofDays(9)));
        try (TlsPort port = new TlsPort(ServerTls.load("alpha", mutual, false), () -> {})) {
            assertThat(echo(port, client, "TLSv1.3").getLocalCertificates()).isNotEmpty();
        }
    }

    /** Returns the version that a client and the server have agreed on. */
    private static String connect(ServerTls tls, String version) throws Exception {
        try (TlsPort port = new TlsPort(tls, () -> {})) {
            SSLContext client = ROOT.client(null);
            SSLSession first = echo(port, client, version);
            assertThat(echo(port, client, version).getCreationTime()).as("resumed").isEqualTo(first.getCreationTime());
            return first.getProtocol();
        }
    }

    private static SSLSession echo(TlsPort port, SSLContext context, String version) throws IOException {
        try (SSLSocket client = (SSLSocket) port.connect(context.getSocketFactory())) {
            client.setEnabledProtocols(new String[] {version});
            client.getOutputStream().write(7);
            assertThat(client.getInputStream().read()).isEqualTo(7);
            return client.getSession();
        }
    }

    @Test
    void readsFilesAsToolsWriteThem() throws Exception {
        String parameters = TestCertificate.pem("EC PARAMETERS", Der.identifier("1.2.840.10045.3.1.7"));
        load(LEAF.pem(), parameters + LEAF.oldKey());
        load(LEAF.pem().strip().replace("\n", "\\n"), LEAF.key().strip().replace("\n", "\\n"));
        load(LEAF.pem().indent(4), LEAF.key().indent(4));
        byte[] windows = CertificateFactory.getInstance("X.509").generateCertPath(List.of(LEAF.certificate, MIDDLE.certificate)).getEncoded("PKCS7");
        TlsFiles.Content content = files(TestCertificate.pem("PKCS7", windows), LEAF.key()).read();
        assertThat(Certificates.chain(content.certificate(), PrivateKeys.read(content.key()), content.key()))
                .containsExactly(LEAF.certificate, MIDDLE.certificate);
    }

    @Test
    void readsFilesAsEditorsSaveThem() throws Exception {
        load(LEAF.pem().replace("\n", "\r\n"), LEAF.key().replace("\n", "\r\n"));
        load("\u00ef\u00bb\u00bf" + LEAF.pem(), "\u00ef\u00bb\u00bf" + LEAF.key());
        load("subject=CN = leaf\n" + LEAF.pem() + "\nBag Attributes - none\n", LEAF.key().strip());
        String both = LEAF.key() + LEAF.pem();
        load(both, both);
        Path utf16 = Files.writeString(directory.resolve("utf16"), "\uFEFF" + both, StandardCharsets.UTF_16LE);
        ServerTls.load("alpha", new TlsFiles(utf16, utf16, null), false);
    }

    @Test
    void putsTheChainInOrder() throws Exception {
        TlsFiles files = files(ROOT.pem() + TestCertificate.authority("other").pem() + MIDDLE.pem() + LEAF.pem(), LEAF.key());
        TlsFiles.Content content = files.read();
        List<X509Certificate> chain = Certificates.chain(content.certificate(), PrivateKeys.read(content.key()), content.key());
        assertThat(chain).containsExactly(LEAF.certificate, MIDDLE.certificate, ROOT.certificate);
        ServerTls.load("alpha", files, false);
    }

    private void refuses(String certificate, String key, String... words) throws IOException {
        TlsFiles files = files(certificate, key);
        assertThatThrownBy(() -> ServerTls.load("alpha", files, false))
                .isInstanceOf(TlsFileException.class)
                .satisfies(e -> assertThat(e.getMessage()).contains(words).contains("; allowed: ").doesNotContain("null", "Exception", LEAF.key().substring(40, 60)));
    }

    /** The self-signed issuer of cert-manager makes such certificates unless it is given a common name. */
    @Test
    void anEmptyNameIsNotCalledDamage() throws Exception {
        refuses(withoutName(LEAF.certificate.getIssuerX500Principal()), LEAF.key(), "empty issuer name", "commonName");
        refuses(withoutName(LEAF.certificate.getSubjectX500Principal()), LEAF.key(), "empty subject name");
    }

    private static String withoutName(X500Principal name) throws Exception {
        HexFormat hex = HexFormat.of();
        byte[] body = LEAF.certificate.getTBSCertificate();
        int headerBytes = 2 + (body[1] & 0x7f);
        String fields = hex.formatHex(body, headerBytes, body.length).replace(hex.formatHex(name.getEncoded()), "3000");
        return TestCertificate.pem("CERTIFICATE", Der.sequence(Der.sequence(hex.parseHex(fields)),
                Der.sequence(Der.identifier(LEAF.certificate.getSigAlgOID())),
                Der.bits(LEAF.certificate.getSignature())));
    }

    @Test
    void namesWhatIsWrongWithAFile() throws IOException {
        String key = LEAF.key();
        refuses(LEAF.pem(), LEAF.pem(), "http.tls.key", "tls.key", "no private key, but CERTIFICATE");
        refuses(key, key, "http.tls.certificate", "no certificate, but PRIVATE KEY");
        refuses(LEAF.pem(), ROOT.key(), "http.tls.certificate", "CN=leaf does not belong to the key in", "tls.key");
        refuses(LEAF.pem(), ROOT.issue("r", "RSA", Duration.ofDays(1)).key(), "does not belong to the key");
        refuses(LEAF.pem(), TestCertificate.pem("ENCRYPTED PRIVATE KEY", new byte[99]), "http.tls.key", "has a password", "openssl pkey");
        refuses(LEAF.pem(), "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-256-CBC,00\n\nAAAA\n-----END RSA PRIVATE KEY-----",
                "has a password");
        refuses(LEAF.pem(), TestCertificate.pem("OPENSSH PRIVATE KEY", new byte[99]), "OPENSSH PRIVATE KEY", "of an unknown kind");
        refuses(LEAF.pem(), TestCertificate.pem("RSA PRIVATE KEY", new byte[] {0x30, 3, 2, 1, 0}), "damaged");
        refuses(LEAF.pem(), key.replaceFirst("\n....", "\n=?=="), "damaged");
        byte[] secp256k1 = Der.sequence(Der.integer(1), Der.octets(new byte[32]), Der.element(0xa0, Der.identifier("1.3.132.0.10")));
        refuses(LEAF.pem(), TestCertificate.pem("EC PRIVATE KEY", secp256k1), "http.tls.key", "a curve that Java does not support", "P-256");
        byte[] described = Der.sequence(Der.integer(1), Der.octets(new byte[32]), Der.element(0xa0, Der.sequence(Der.integer(1))));
        refuses(LEAF.pem(), TestCertificate.pem("EC PRIVATE KEY", described), "describes its curve", "named_curve");
        refuses(LEAF.pem(), key.substring(0, key.length() - 20), "cut off");
        refuses(LEAF.pem().replaceFirst("\n....", "\nAAAA"), key, "whose certificate 1 is damaged");
        refuses("", key, "http.tls.certificate", "no certificate");
        refuses("0\u0082\u0001", key, "binary file");
        refuses("x".repeat(1 << 20) + "x", key, "more than 1 MiB");
        TlsFiles missing = new TlsFiles(directory.resolve("nothing"), directory, null);
        assertThatThrownBy(missing::read).hasMessageContaining("nothing").hasMessageContaining("no such file");
        assertThatThrownBy(() -> PemFile.read("x", directory, "y")).hasMessageContaining("a directory");
    }

    /** As Kubernetes updates a Secret: a link leads to another directory. */
    @Test
    void followsALinkToNewFiles() throws Exception {
        Path old = Files.createDirectory(directory.resolve("1"));
        LEAF.write(old);
        Path link = Files.createSymbolicLink(directory.resolve("data"), old);
        ServerTls tls = ServerTls.load("alpha", new TlsFiles(link.resolve("tls.crt"), link.resolve("tls.key"), null), false);
        var before = tls.context();
        tls.reload();
        assertThat(tls.context()).isSameAs(before);
        TestCertificate renewed = ROOT.issue("renewed", "EC", Duration.ofDays(60));
        Path latest = Files.createDirectory(directory.resolve("2"));
        renewed.write(latest);
        Files.move(Files.createSymbolicLink(directory.resolve("new"), latest), link, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
        tls.reload();
        assertThat(tls.context()).isNotSameAs(before);
        assertThat(tls.notAfter()).isEqualTo(renewed.certificate.getNotAfter().toInstant());
        assertThat(tls.notBefore()).isEqualTo(renewed.certificate.getNotBefore().toInstant());
    }

    @Test
    void keepsTheOldCertificateWhileTheNewOneIsBroken() throws Exception {
        ServerTls tls = load(LEAF.pem(), LEAF.key());
        var before = tls.context();
        TestCertificate renewed = ROOT.issue("renewed");
        write("tls.crt", renewed.pem());
        tls.reload();
        assertThat(tls.isUpToDate()).as("the key may be on its way").isTrue();
        tls.reload();
        assertThat(tls.isUpToDate()).isFalse();
        assertThat(tls.context()).isSameAs(before);
        Files.delete(directory.resolve("tls.crt"));
        tls.reload();
        assertThat(tls.isUpToDate()).isFalse();
        write("tls.crt", renewed.pem());
        write("tls.key", renewed.key());
        tls.reload();
        assertThat(tls.isUpToDate()).isTrue();
        assertThat(tls.context()).isNotSameAs(before);
    }

    /** An issuer's certificate in the file may expire before the node's own. */
    @Test
    void expiresWithTheFirstOfItsChain() throws Exception {
        TestCertificate middle = ROOT.issue("middle", "EC", Duration.ofDays(3));
        TestCertificate leaf = middle.issue("leaf");
        assertThat(load(leaf.pem() + middle.pem(), leaf.key()).notAfter()).isEqualTo(middle.certificate.getNotAfter().toInstant());
    }

    private void replace(ServerTls tls, String certificate, String key) throws IOException {
        files(certificate, key);
        tls.reload();
        tls.reload();
    }

    @Test
    void keepsAWorkingCertificateUntilTheNewOneIsValid() throws Exception {
        ServerTls tls = load(LEAF.pem(), LEAF.key());
        var before = tls.context();
        TestCertificate expired = ROOT.issue("expired", "EC", Duration.ofDays(-1));
        replace(tls, expired.pem(), expired.key());
        assertThat(tls.refusal()).get().asString().contains("http.tls.certificate", "CN=expired expired at ");
        TestCertificate ofExpired = expired.issue("leaf");
        replace(tls, ofExpired.pem() + expired.pem(), ofExpired.key());
        assertThat(tls.refusal()).get().asString().contains("CN=expired expired at ");
        // Test certificates are valid for 100 days.
        TestCertificate early = ROOT.issue("early", "EC", Duration.ofDays(101));
        replace(tls, early.pem(), early.key());
        assertThat(tls.refusal()).get().asString().contains("CN=early is not valid before ");
        assertThat(tls.context()).isSameAs(before);

        tls.reload(early.certificate.getNotBefore().toInstant());
        assertThat(tls.context()).isNotSameAs(before);
        assertThat(tls.refusal()).isEmpty();
    }

    @Test
    void keepsItsCertificateIfClientsCouldNotUseTheNewKey() throws Exception {
        ServerTls tls = load(LEAF.pem(), LEAF.key());
        var before = tls.context();
        TestCertificate rare = ROOT.issue("rare", "Ed448", Duration.ofDays(9));
        replace(tls, rare.pem(), rare.key());
        assertThat(tls.refusal()).get().asString().contains("http.tls.key", "Ed448", "allowed: ");
        TestCertificate weak = ROOT.issue("weak", "RSA-512", Duration.ofDays(9));
        replace(tls, weak.pem(), weak.key());
        assertThat(tls.refusal()).get().asString().contains("http.tls.key", "trial handshake");
        assertThat(tls.context()).isSameAs(before);
    }

    @Slow
    @Test
    void renewsEd448AndChangesToEveryOtherKey() throws Exception {
        TestCertificate first = ROOT.issue("first", "Ed448", Duration.ofDays(9));
        ServerTls tls = load(first.pem(), first.key());
        for (String algorithm : List.of("Ed448", "EC", "RSA", "RSASSA-PSS", "Ed25519")) {
            TestCertificate next = ROOT.issue("next", algorithm, Duration.ofDays(9));
            replace(tls, next.pem(), next.key());
            assertThat(tls.refusal()).as(algorithm).isEmpty();
        }
    }

    /** The echo server ignores the alert, as a port does while it owes a response. */
    @Test
    void answersTheCloseNotifyOfTls12WhateverTheProtocolAboveDoes() throws Exception {
        try (TlsPort port = new TlsPort(load(LEAF.pem() + MIDDLE.pem(), LEAF.key()), () -> {});
                Socket tcp = port.connect(SocketFactory.getDefault())) {
            SSLSocket tls = (SSLSocket) ROOT.client(null).getSocketFactory().createSocket(tcp, "localhost", 0, false);
            tls.setEnabledProtocols(new String[] {"TLSv1.2"});
            tls.startHandshake();
            tls.shutdownOutput();

            assertThat(tcp.isOutputShutdown()).isFalse();
            assertThat(tcp.getInputStream().read()).as("the record type of an alert").isEqualTo(21);
        }
    }

    @Test
    void renewsAChainWhoseIssuerHadExpiredBefore() throws Exception {
        TestCertificate issuer = ROOT.issue("cross-signed", "EC", Duration.ofDays(-1));
        TestCertificate first = issuer.issue("first");
        TestCertificate second = issuer.issue("second");
        ServerTls tls = load(first.pem() + issuer.pem(), first.key());
        var before = tls.context();
        replace(tls, second.pem() + issuer.pem(), second.key());
        assertThat(tls.context()).isNotSameAs(before);
        assertThat(tls.invalidity()).get().asString().startsWith("CN=cross-signed expired at ");
    }
}
