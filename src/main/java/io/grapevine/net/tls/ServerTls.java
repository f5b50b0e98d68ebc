package io.grapevine.net.tls;

import io.grapevine.base.LogThrottle;
import io.grapevine.driver.LogContext;
import io.netty.handler.ssl.SslContext;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS for the HTTP port of one node. Its certificate is replaced when the files change; open connections keep the old one. Thread-safe.
 */
public final class ServerTls {

    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);
    private static final long REFUSAL_LINE_NANOS = 10_000_000_000L;
    private static final String RENEWAL_KEYS = "a key that clients can use, such as P-256 or RSA with 2048 bits;"
            + " a change to Ed448 needs a restart";

    private final String node;
    private final TlsFiles files;
    private final boolean optional;
    private final LongAdder plainConnections = new LongAdder();
    private final LongAdder refusedClients = new LongAdder();
    private final LogThrottle refusalLines = new LogThrottle(REFUSAL_LINE_NANOS);
    private TlsFiles.Content content;
    private volatile ServerCertificate certificate;
    /** What was wrong with the files at the last look. Empty if nothing was. */
    private String fault = "";
    /** What is wrong with the files and was reported. Empty if they are in use. */
    private volatile String reported = "";

    private ServerTls(String node, TlsFiles files, boolean optional) throws TlsFileException {
        this.node = node;
        this.files = files;
        this.optional = optional;
        this.content = files.read();
        this.certificate = ServerCertificate.of(content);
    }

    /**
     * Reads the files. Blocks.
     *
     * @param node the name of the node, for the log
     * @param optional whether the port answers connections without TLS as well
     */
    public static ServerTls load(String node, TlsFiles files, boolean optional) throws TlsFileException {
        ServerTls loaded = new ServerTls(node, files, optional);
        loaded.logProvider();
        loaded.warnIfInvalid();
        return loaded;
    }

    /** For new connections. */
    public SslContext context() {
        return certificate.provider().context();
    }

    public boolean isOptional() {
        return optional;
    }

    /** Whether clients need a certificate. */
    public boolean needsClientCertificate() {
        return files.clientCa() != null;
    }

    /**
     * Uses the files if they have changed, and keeps the old certificate if they are broken, expired or not yet valid. Blocks.
     *
     * <p>A fault counts only if the next look finds it again, because somebody may be writing the files at this moment.
     */
    public void reload() {
        reload(Instant.now());
    }

    synchronized void reload(Instant now) {
        String found = "";
        try {
            TlsFiles.Content latest = files.read();
            if (!latest.equals(content)) {
                ServerCertificate next = ServerCertificate.of(latest);
                if (next.isWorseThan(certificate, now)) {
                    throw latest.certificate().refusal(
                            "whose certificate " + next.invalidity(now).orElseThrow(), "certificates that are valid now");
                }
                if (next.incompatibility().isPresent()
                        && !next.incompatibility().equals(certificate.incompatibility())) {
                    throw latest.key().refusal("whose key " + next.incompatibility().get(), RENEWAL_KEYS);
                }
                certificate = next;
                content = latest;
                LogContext.of(node, () -> LOG.atInfo().addKeyValue(LogContext.EVENT, "certificate-loaded")
                        .log("uses the new certificate {}, which is valid until {}", next.name(), next.notAfter()));
                logProvider();
                warnIfInvalid();
            }
        } catch (TlsFileException e) {
            found = String.valueOf(e.getMessage());
        }
        if (found.isEmpty()) {
            reported = "";
        } else if (found.equals(fault) && !found.equals(reported)) {
            reported = found;
            String line = found;
            LogContext.of(node, () -> LOG.atError().addKeyValue(LogContext.EVENT, "certificate-refused")
                    .log("ALARM: the new certificate cannot be used, and the old one stays: {}", line));
        }
        fault = found;
    }

    private void logProvider() {
        LogContext.of(node, () -> LOG.atInfo().addKeyValue(LogContext.EVENT, "tls-provider")
                .log("serves TLS with {}", certificate.provider().description()));
    }

    private void warnIfInvalid() {
        invalidity().ifPresent(reason -> LogContext.of(node, () -> LOG.atWarn().addKeyValue(LogContext.EVENT, "certificate-expired")
                .log("clients will refuse the certificate: {}", reason)));
    }

    /** Why clients refuse the certificate in use; empty if it is valid now. */
    public Optional<String> invalidity() {
        return certificate.invalidity(Instant.now());
    }

    /** Why the certificate in the files is not in use; empty if it is. */
    public Optional<String> refusal() {
        return Optional.of(reported).filter(reason -> !reason.isEmpty());
    }

    /** Counts a connection that did not begin with TLS. */
    public void onPlainConnection() {
        plainConnections.increment();
    }

    @Nullable ClientAuthorities clientAuthorities() {
        return certificate.clientAuthorities();
    }

    /** Counts a client whose certificate is not valid, and logs some of them. */
    void onClientRefused(String text) {
        refusedClients.increment();
        long count;
        synchronized (refusalLines) {
            count = refusalLines.count(System.nanoTime());
        }
        if (count > 0) {
            LogContext.of(node, () -> LOG.atWarn().addKeyValue(LogContext.EVENT, "client-certificate-refused")
                    .log("{}{}", text, count == 1 ? "" : " (" + count + " refusals since the last such line)"));
        }
    }

    // ---- for metrics

    public long refusedClients() {
        return refusedClients.sum();
    }

    public long plainConnections() {
        return plainConnections.sum();
    }

    /** Whether the certificate in the files is in use. */
    public boolean isUpToDate() {
        return reported.isEmpty();
    }

    public Instant notBefore() {
        return certificate.notBefore();
    }

    public Instant notAfter() {
        return certificate.notAfter();
    }
}
