package io.grapevine.testkit;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.security.Provider;
import java.security.Security;
import org.conscrypt.Conscrypt;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Encrypts and hashes with machine code in the JVMs of tests. They compile with the JVM's first compiler alone, for which AES-GCM and SHA-256 are Java code like
 * any other: simulated clusters would spend a third of their time on that. Nodes with both compilers, and those in processes of their own, have the algorithms of
 * the JVM. JUnit finds this class by its name in {@code META-INF/services}.
 */
public final class NativeCrypto implements BeforeAllCallback {

    private static final Provider PROVIDER = new Algorithms();

    /** Only these of Conscrypt's algorithms: all others, and TLS, are those of the JVM. */
    private static final class Algorithms extends Provider {
        private static final long serialVersionUID = 1;

        Algorithms() {
            super("NativeCrypto", "1", "AES-GCM, SHA-256 and new RSA keys of Conscrypt");
            putService(new Service(this, "Cipher", "AES/GCM/NoPadding", "org.conscrypt.OpenSSLAeadCipherAES$GCM", null, null));
            putService(new Service(this, "MessageDigest", "SHA-256", "org.conscrypt.OpenSSLMessageDigestJDK$SHA256", null, null));
            putService(new Service(this, "KeyPairGenerator", "RSA", "org.conscrypt.OpenSSLRSAKeyPairGenerator", null, null));
        }
    }

    /** Changes something before the first test class only: a JVM has a provider once. */
    @Override
    public void beforeAll(ExtensionContext context) {
        if (!hasSecondCompiler() && Conscrypt.isAvailable()) {
            Security.insertProviderAt(PROVIDER, 1);
        }
    }

    /** With its intrinsics, the JVM encrypts a datagram in less than half the time of a native call. */
    private static boolean hasSecondCompiler() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return jvm == null || jvm.getVMOption("TieredStopAtLevel").getValue().equals("4");
    }
}
