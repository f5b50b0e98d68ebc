package io.grapevine.net.tls;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The authorities of {@code http.tls.clientCa} at one moment, which verify the chains of clients. Thread-safe. */
final class ClientAuthorities {

    /** Many connections share a chain, and all are verified again when the file changes. */
    private static final int MAX_VERIFIED = 1_024;

    private final X509TrustManager trust;
    /** Until when each chain is known to be valid, in Unix time. */
    private final Cache<List<X509Certificate>, Long> verified =
            CacheBuilder.newBuilder().maximumSize(MAX_VERIFIED).build();

    ClientAuthorities(PemFile file) throws TlsFileException {
        List<X509Certificate> authorities = Certificates.trusted(file);
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate authority : authorities) {
                store.setCertificateEntry(Integer.toString(store.size()), authority);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            trust = (X509TrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw file.refusal("which Java cannot use (" + e.getMessage() + ")", Certificates.ALLOWED);
        }
    }

    /**
     * Verifies a chain as a full handshake does.
     *
     * @return when the next of its certificates expires, in Unix time
     */
    long verify(List<X509Certificate> chain, long nowMillis) throws CertificateException {
        Long known = verified.getIfPresent(chain);
        if (known != null && nowMillis <= known) {
            return known;
        }
        trust.checkClientTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
        // A chain may be valid without one of its certificates, such as an expired one for older servers.
        long untilMillis = chain.stream()
                .mapToLong(certificate -> certificate.getNotAfter().getTime())
                .filter(notAfter -> notAfter >= nowMillis)
                .min()
                .orElse(Long.MAX_VALUE);
        verified.put(chain, untilMillis);
        return untilMillis;
    }
}
