package io.grapevine.app;

import io.grapevine.config.NodeConfig;
import io.grapevine.config.TlsConfig;
import io.grapevine.net.tls.ServerTls;
import io.grapevine.net.tls.TlsFileException;
import io.grapevine.net.tls.TlsFiles;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Loads the certificate of a node's HTTP port, which its Redis port shares. */
final class HttpsFiles {

    private HttpsFiles() {}

    /** Reads the files. Null if the config has no {@code http.tls}, or no port that would use it. */
    static @Nullable ServerTls load(NodeConfig config) throws StartException {
        TlsConfig tls = used(config);
        if (tls == null) {
            return null;
        }
        try {
            return ServerTls.load(config.name(), files(tls), tls.optional());
        } catch (TlsFileException | InvalidPathException e) {
            throw new StartException(config.name() + ": " + e.getMessage(), e);
        }
    }

    /** Says what is wrong with each of the files. */
    static List<String> faults(NodeConfig config) {
        TlsConfig tls = used(config);
        try {
            return tls == null ? List.of() : files(tls).faults();
        } catch (InvalidPathException e) {
            return List.of("http.tls: " + e.getMessage());
        }
    }

    private static @Nullable TlsConfig used(NodeConfig config) {
        return config.http().enabled() || hasRedisWithTls(config) ? config.http().tls() : null;
    }

    private static TlsFiles files(TlsConfig tls) {
        String clientCa = tls.clientCa();
        return new TlsFiles(Path.of(tls.certificate()), Path.of(tls.key()), clientCa == null ? null : Path.of(clientCa));
    }

    static boolean hasRedisWithTls(NodeConfig config) {
        return config.redis().enabled() && config.redis().tls();
    }
}
