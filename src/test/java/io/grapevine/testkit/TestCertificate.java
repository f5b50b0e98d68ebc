package io.grapevine.testkit;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** A certificate for localhost and 127.0.0.1, or another host, with its key, made for one test. It can also issue others. */
public final class TestCertificate {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final AtomicLong SERIAL = new AtomicLong(System.nanoTime());
    private static final String P_256 = "1.2.840.10045.3.1.7";
    private static final char[] PASSWORD = "password".toCharArray();

    public final X509Certificate certificate;
    public final KeyPair keys;
    private final @Nullable TestCertificate issuer;

    private TestCertificate(X509Certificate certificate, KeyPair keys, @Nullable TestCertificate issuer) {
        this.certificate = certificate;
        this.keys = keys;
        this.issuer = issuer;
    }

    /** Creates a certificate that signs itself. */
    public static TestCertificate authority(String name) {
        return create(name, "localhost", "EC", Duration.ofDays(90), null);
    }

    public TestCertificate issue(String name) {
        return create(name, "localhost", "EC", Duration.ofDays(30), this);
    }

    /** Creates the certificate of a server with this DNS name. */
    public TestCertificate issueFor(String host) {
        return create(host, host, "EC", Duration.ofDays(30), this);
    }

    /**
     * @param algorithm EC, RSA, RSA-512, RSASSA-PSS, Ed25519 or Ed448
     * @param life how long it is valid from now on; negative if it has expired
     */
    public TestCertificate issue(String name, String algorithm, Duration life) {
        return create(name, "localhost", algorithm, life, this);
    }

    private static TestCertificate create(String name, String host, String algorithm, Duration life, @Nullable TestCertificate issuer) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm.replace("-512", ""));
            if (algorithm.equals("EC")) {
                generator.initialize(new ECGenParameterSpec("secp256r1"));
            } else if (algorithm.startsWith("RSA")) {
                generator.initialize(algorithm.equals("RSA-512") ? 512 : 2_048);
            }
            KeyPair keys = generator.generateKeyPair();
            KeyPair signer = issuer == null ? keys : issuer.keys;
            byte[] signature = signer.getPrivate().getAlgorithm().equals("EC")
                    ? Der.sequence(Der.identifier("1.2.840.10045.4.3.2"))
                    : Der.sequence(Der.identifier("1.2.840.113549.1.1.11"), Der.element(0x05));
            X500Principal subject = new X500Principal("CN=" + name);
            Instant end = Instant.now().plus(life);
            byte[] body = Der.sequence(
                    Der.element(0xa0, Der.integer(2)),
                    Der.integer(SERIAL.incrementAndGet()),
                    signature,
                    (issuer == null ? subject : issuer.certificate.getSubjectX500Principal()).getEncoded(),
                    Der.sequence(time(end.minus(Duration.ofDays(100))), time(end)),
                    subject.getEncoded(),
                    keys.getPublic().getEncoded(),
                    Der.element(0xa3, Der.sequence(
                            Der.sequence(Der.identifier("2.5.29.19"), Der.octets(Der.sequence(Der.element(0x01, new byte[] {-1})))),
                            Der.sequence(Der.identifier("2.5.29.17"), Der.octets(Der.sequence(
                                    Der.element(0x82, host.getBytes(StandardCharsets.US_ASCII)),
                                    Der.element(0x87, new byte[] {127, 0, 0, 1})))))));
            Signature sign = Signature.getInstance(signer.getPrivate().getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
            sign.initSign(signer.getPrivate());
            sign.update(body);
            byte[] whole = Der.sequence(body, signature, Der.bits(sign.sign()));
            X509Certificate certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(whole));
            return new TestCertificate(certificate, keys, issuer);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private static byte[] time(Instant at) {
        return Der.element(0x18, TIME.format(at).getBytes(StandardCharsets.US_ASCII));
    }

    // ---- PEM

    public String pem() {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the private key in the form that most tools write (PKCS#8). */
    public String key() {
        return pem("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    /** Returns the private key in the older form: PKCS#1 for RSA, SEC 1 for elliptic curves. */
    public String oldKey() {
        if (keys.getPrivate() instanceof RSAPrivateCrtKey rsa) {
            return pem("RSA PRIVATE KEY", Der.sequence(Der.integer(0), Der.integer(rsa.getModulus()), Der.integer(rsa.getPublicExponent()),
                    Der.integer(rsa.getPrivateExponent()), Der.integer(rsa.getPrimeP()), Der.integer(rsa.getPrimeQ()),
                    Der.integer(rsa.getPrimeExponentP()), Der.integer(rsa.getPrimeExponentQ()), Der.integer(rsa.getCrtCoefficient())));
        }
        byte[] secret = ((ECPrivateKey) keys.getPrivate()).getS().add(BigInteger.ONE.shiftLeft(256)).toByteArray();
        byte[] last = java.util.Arrays.copyOfRange(secret, secret.length - 32, secret.length);
        return pem("EC PRIVATE KEY", Der.sequence(Der.integer(1), Der.octets(last), Der.element(0xa0, Der.identifier(P_256))));
    }

    public static String pem(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes) + "\n-----END " + label + "-----\n";
    }

    /** Writes {@code tls.crt} and {@code tls.key}, as cert-manager names them. */
    public void write(Path directory) {
        try {
            Files.writeString(directory.resolve("tls.key"), key());
            Files.writeString(directory.resolve("tls.crt"), pem());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // ---- clients

    /** Creates the settings of a client that trusts this authority, and shows {@code client}'s certificate if there is one. */
    public SSLContext client(@Nullable TestCertificate client) {
        try {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry("ca", certificate);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            KeyStore keys = KeyStore.getInstance("PKCS12");
            keys.load(null, null);
            if (client != null) {
                TestCertificate above = client.issuer;
                Certificate[] chain = above == null ? new Certificate[] {client.certificate} : new Certificate[] {client.certificate, above.certificate};
                keys.setKeyEntry("client", client.keys.getPrivate(), PASSWORD, chain);
            }
            own.init(keys, PASSWORD);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }
}
