package io.grapevine.redis.sentinel;

import io.grapevine.base.LruMap;
import java.net.InetAddress;
import java.util.Map;

/**
 * Remembers which master names the client libraries on each host have asked for, so that a sentinel without a master knows whose handshakes to refuse.
 *
 * <p>Lettuce tries the next sentinel only if a handshake fails. After any reply to its question, even an error, it starts again at the first one. But a handshake does not
 * say which name the client wants, and the clients of {@link Sentinel#LOCAL} must be served in a partition. So the decision rests on the earlier questions of the host.
 */
final class ClientHosts {

    /** Beyond this, the host that has been silent longest is forgotten. Its next client then needs a second attempt. */
    private static final int MAX_COUNT = 10_000;

    private static final class Host {
        boolean usesMaster;
        boolean usesLocal;
        boolean wasRefused;
    }

    private final Map<InetAddress, Host> hosts = new LruMap<>(MAX_COUNT);

    void onQuestion(InetAddress address, boolean isLocal) {
        Host host = hosts.computeIfAbsent(address, absent -> new Host());
        host.usesLocal |= isLocal;
        host.usesMaster |= !isLocal;
    }

    /** Decides on a handshake that arrives while there is no master. On a host that uses both names, every second one fails, so both kinds of clients succeed by retrying. */
    boolean refuseHandshake(InetAddress address) {
        Host host = hosts.get(address);
        if (host == null || !host.usesMaster) {
            return false;
        }
        host.wasRefused = !(host.usesLocal && host.wasRefused);
        return host.wasRefused;
    }
}
