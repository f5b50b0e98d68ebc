package io.grapevine.tools.trial;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLSocketFactory;

/**
 * How clients connect.
 *
 * @param token empty for none
 * @param tls for nodes with TLS
 */
record Credentials(String token, SSLSocketFactory tls) {

    private static final int CONNECT_MILLIS = 2_000;

    Socket connect(TestedNode.Address to) throws IOException {
        Socket plain = new Socket();
        try {
            plain.connect(new InetSocketAddress(to.host(), to.port()), CONNECT_MILLIS);
            plain.setTcpNoDelay(true);
            return to.tls() ? tls.createSocket(plain, to.host(), to.port(), true) : plain;
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    /** The token is never printed. */
    @Override
    public String toString() {
        return "(not shown)";
    }
}
