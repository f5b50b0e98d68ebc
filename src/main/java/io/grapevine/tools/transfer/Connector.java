package io.grapevine.tools.transfer;

import io.grapevine.net.replies.ServerReply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to the servers behind one URL, and signs in.
 *
 * @param tls for {@code rediss}; null for the settings of the JVM
 * @param passwordHint where else than in the URL a password can be given
 */
public record Connector(RedisUrl url, @Nullable SSLSocketFactory tls, int timeoutMillis, String passwordHint) {

    /** The server of the URL, or the one that its sentinels name now. */
    InetSocketAddress resolve() throws IOException {
        String master = url.masterName();
        if (master == null) {
            return url.hosts().get(0);
        }
        List<String> problems = new ArrayList<>();
        for (InetSocketAddress sentinel : url.hosts()) {
            try (RespConnection connection = connect(sentinel)) {
                // Most sentinels have no password, and refuse one.
                if (connection.call("PING").isError() || !url.sentinelPassword().isEmpty()) {
                    signInToSentinel(connection);
                }
                ServerReply address = connection.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", master);
                if (address.items().size() == 2) {
                    return InetSocketAddress.createUnresolved(address.item(0).text(), (int) address.item(1).number());
                }
                problems.add(connection.name() + (address.isError() ? " answers " + address.text() : " knows no master '" + master + "'"));
            } catch (IOException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        throw new IOException("no sentinel names a master: " + String.join("; ", problems));
    }

    RespConnection open(InetSocketAddress address) throws IOException {
        RespConnection connection = connect(address);
        try {
            signIn(connection, url.user(), url.password(), "redis://:PASSWORD@" + connection.name() + ", or " + passwordHint);
            return connection;
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private RespConnection connect(InetSocketAddress address) throws IOException {
        return RespConnection.open(address, !url.isTls() ? null : tls != null ? tls : (SSLSocketFactory) SSLSocketFactory.getDefault(),
                url.serverName().isEmpty() ? address.getHostString() : url.serverName(), timeoutMillis);
    }

    private void signInToSentinel(RespConnection connection) throws IOException {
        boolean hasOwn = !url.sentinelPassword().isEmpty();
        signIn(connection, hasOwn || !url.sentinelUser().isEmpty() ? url.sentinelUser() : url.user(), hasOwn ? url.sentinelPassword() : url.password(),
                "?sentinelPassword=PASSWORD at the end of the URL, or the variable SENTINEL_AUTH");
    }

    /** @param hint the ways to give this password */
    private static void signIn(RespConnection connection, String user, String password, String hint) throws IOException {
        ServerReply signed = password.isEmpty() ? ServerReply.NULL : user.isEmpty() ? connection.call("AUTH", password) : connection.call("AUTH", user, password);
        // A server without passwords says so, and serves all the same.
        if (signed.isError() && !signed.text().contains("without any password") && !signed.text().contains("no password is set")) {
            // The error for an unknown command repeats its arguments.
            throw new TransferException(connection.name() + " refuses the password: " + signed.text().split(", with args", 2)[0] + " Give it as " + hint);
        }
        ServerReply pong = connection.call("PING");
        if (pong.isError() && pong.text().startsWith("NOAUTH")) {
            throw new TransferException(connection.name() + " needs a password; allowed: " + hint);
        } else if (pong.isError() && !pong.text().startsWith("NOPERM")) {
            throw new IOException(connection.name() + " answers " + pong.text());
        }
    }
}
