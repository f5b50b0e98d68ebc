package io.grapevine.net.tls;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files of a server that speaks TLS.
 *
 * @param certificate the certificate, with those of its issuers
 * @param clientCa certificates of authorities; clients then need a certificate from one of them
 */
public record TlsFiles(Path certificate, Path key, @Nullable Path clientCa) {

    static final String CERTIFICATE = "http.tls.certificate";
    static final String KEY = "http.tls.key";
    static final String CLIENT_CA = "http.tls.clientCa";

    /** What the files contained at one moment. */
    record Content(PemFile certificate, PemFile key, @Nullable PemFile clientCa) {}

    /** Says what is wrong with each of the files. Empty if a server can use them. */
    public List<String> faults() {
        List<String> faults = new ArrayList<>();
        attempt(faults, () -> PemFile.read(CERTIFICATE, certificate, Certificates.ALLOWED));
        attempt(faults, () -> PrivateKeys.read(PemFile.read(KEY, key, PrivateKeys.ALLOWED)));
        Path authorities = clientCa;
        if (authorities != null) {
            attempt(faults, () -> Certificates.trusted(Certificates.trustedFile(CLIENT_CA, authorities)));
        }
        if (faults.isEmpty()) {
            attempt(faults, () -> ServerCertificate.of(read()));
        }
        return faults;
    }

    private interface Attempt {
        Object make() throws TlsFileException;
    }

    private static void attempt(List<String> faults, Attempt attempt) {
        try {
            attempt.make();
        } catch (TlsFileException e) {
            faults.add(String.valueOf(e.getMessage()));
        }
    }

    Content read() throws TlsFileException {
        return new Content(
                PemFile.read(CERTIFICATE, certificate, Certificates.ALLOWED),
                PemFile.read(KEY, key, PrivateKeys.ALLOWED),
                clientCa == null ? null : Certificates.trustedFile(CLIENT_CA, clientCa));
    }
}
