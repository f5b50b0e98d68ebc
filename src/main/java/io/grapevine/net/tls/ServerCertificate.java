package io.grapevine.net.tls;

import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A certificate that is ready for use by new connections.
 *
 * @param name its subject
 * @param notAfter when it, or one of its issuers in the file, expires
 * @param chain the certificate, followed by its issuers
 * @param clientAuthorities null if clients need no certificate
 */
record ServerCertificate(TlsProvider provider, String name, Instant notBefore, Instant notAfter,
        List<X509Certificate> chain, @Nullable ClientAuthorities clientAuthorities) {

    /**
     * Creates it from the content of its files.
     *
     * <p>Clients are asked for a certificate if there is a client CA, and may send none: health probes of Kubernetes have none. The HTTP port
     * decides what such clients may do.
     */
    static ServerCertificate of(TlsFiles.Content content) throws TlsFileException {
        PrivateKey key = PrivateKeys.read(content.key());
        List<X509Certificate> chain = Certificates.chain(content.certificate(), key, content.key());
        SslContextBuilder builder = SslContextBuilder.forServer(key, chain)
                .protocols("TLSv1.3", "TLSv1.2")
                .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                .applicationProtocolConfig(new ApplicationProtocolConfig(Protocol.ALPN, SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT, ApplicationProtocolNames.HTTP_2, ApplicationProtocolNames.HTTP_1_1));
        PemFile clientCa = content.clientCa();
        if (clientCa != null) {
            builder.trustManager(Certificates.trusted(clientCa)).clientAuth(ClientAuth.OPTIONAL);
        }
        try {
            TlsProvider provider = TlsProvider.choose(builder, clientCa != null);
            return new ServerCertificate(provider, Certificates.name(chain.get(0)), chain.get(0).getNotBefore().toInstant(),
                    chain.stream().map(each -> each.getNotAfter().toInstant()).min(Instant::compareTo).orElseThrow(), chain,
                    clientCa == null ? null : new ClientAuthorities(clientCa));
        } catch (SSLException | IllegalArgumentException e) {
            throw content.certificate().refusal("which Java cannot use (" + e.getMessage() + ")",
                    Certificates.ALLOWED);
        }
    }

    /** Why clients refuse the chain at that time; empty if all of it is valid. */
    Optional<String> invalidity(Instant now) {
        return chain.stream().filter(each -> !isValid(each, now)).findFirst().map(each -> Certificates.name(each)
                + (now.isAfter(each.getNotAfter().toInstant())
                        ? " expired at " + each.getNotAfter().toInstant()
                        : " is not valid before " + each.getNotBefore().toInstant()));
    }

    /** Why common clients cannot complete a handshake with this key; empty if they can. */
    Optional<String> incompatibility() {
        if (chain.get(0).getPublicKey() instanceof EdECKey key && key.getParams().getName().equals("Ed448")) {
            return Optional.of("is for Ed448, which many clients do not support");
        }
        return provider.isWorking() ? Optional.empty() : Optional.of("fails in a trial handshake");
    }

    /** Whether clients that accept the other certificate may refuse this one. Some find their own way around an invalid issuer. */
    boolean isWorseThan(ServerCertificate other, Instant now) {
        return isValid(chain.get(0), now) ? invalidity(now).isPresent() && other.invalidity(now).isEmpty() : isValid(other.chain.get(0), now);
    }

    private static boolean isValid(X509Certificate certificate, Instant now) {
        return !now.isBefore(certificate.getNotBefore().toInstant()) && !now.isAfter(certificate.getNotAfter().toInstant());
    }
}
