package io.grapevine.tools.bench;

import io.grapevine.base.Reason;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.util.Locale;
import javax.net.ssl.SSLException;

/**
 * Describes in a few words why a connection failed. The text is the same for all failures of one kind, so that they can be
 * counted together.
 */
final class ConnectFailure {

    private ConnectFailure() {}

    static String inWords(Throwable e) {
        String message = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
        if (e instanceof UnknownHostException) {
            return "no such host";
        }
        if (e instanceof ConnectException) {
            return message.contains("timed out") ? "no connection within the timeout" : "connection refused";
        }
        if (e instanceof SSLException) {
            return ofTls(e);
        }
        return message.contains("reset") ? "the connection was reset" : Reason.of(e);
    }

    private static String ofTls(Throwable e) {
        Throwable origin = e;
        while (origin.getCause() != null && !(origin instanceof NotSslRecordException)) {
            origin = origin.getCause();
        }
        return origin instanceof NotSslRecordException ? "it speaks no TLS: the URL begins with http://"
                : origin instanceof CertPathBuilderException ? "its certificate is not from a CA that this machine trusts; use --cacert to name the CA"
                : "no TLS connection: " + Reason.of(origin);
    }
}
