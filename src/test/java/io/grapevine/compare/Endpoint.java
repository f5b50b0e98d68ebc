package io.grapevine.compare;

import java.net.InetSocketAddress;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The server of a {@link CheckedLoad}.
 *
 * @param tls null for plain HTTP
 */
record Endpoint(InetSocketAddress address, @Nullable SSLContext tls) {

    @Override
    public String toString() {
        return address.toString();
    }
}
