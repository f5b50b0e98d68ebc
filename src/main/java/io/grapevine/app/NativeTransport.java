package io.grapevine.app;

import io.grapevine.base.TextEncoding;
import io.grapevine.driver.LogContext;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.transport.Transport;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sockets of a node that runs by itself: epoll on Linux, and the JDK's NIO elsewhere, unless the environment names others.
 *
 * <h2>Decision 19: epoll by default, io_uring on request</h2>
 * A node that runs by itself uses epoll on Linux, and the JDK's NIO elsewhere. {@code GRAPEVINE_TRANSPORT} names another one
 * (docs/CONFIGURATION.md). In a program that embeds a node, the program's Vert.x decides.
 *
 * <p>Most of a request's cost is in the kernel, and io_uring takes many reads and writes in one system call: an HTTP {@code GET} takes 15.5 µs of
 * processor time with io_uring, 20.8 with epoll and 18.6 with NIO. It is not the default all the same:
 *
 * <ul>
 * <li><b>Its order of events is another one.</b> Other connections can have their turn between two reads of one connection. Every piece of code
 *     between a socket and a reply, that of libraries too, has to be right for both orders, and containers, where most nodes run, only ever show
 *     that of epoll: the usual seccomp profiles forbid io_uring, also {@code RuntimeDefault} in {@code k8s/}.
 * <li><b>It locks memory</b> for each event loop. Where {@code ulimit -l}, for all processes of a user together, has no room left, a node uses
 *     epoll.
 * </ul>
 *
 * <p>{@code INFO server} on the Redis port tells which one a node has: {@code multiplexing_api}.
 */
public final class NativeTransport {

    /** The variable that names the sockets. */
    public static final String VARIABLE = "GRAPEVINE_TRANSPORT";

    private static final Logger LOG = LoggerFactory.getLogger(NativeTransport.class);
    private static final String EPOLL = "epoll";
    private static final String IO_URING = "io_uring";
    private static final String NIO = "nio";
    private static final List<String> NAMES = List.of(EPOLL, IO_URING, NIO);
    public static final String ALLOWED = String.join(", ", NAMES);

    static {
        // Otherwise Netty never hears of a client that reset its connection right after its last command. Before anything loads the classes of io_uring.
        System.setProperty("io.netty.iouring.pollAddMultishotEnabled", "false");
    }

    private NativeTransport() {}

    /** What the environment names; epoll if it names nothing, and null if there is no such transport. */
    public static @Nullable String wanted(Map<String, String> environment) {
        String name = TextEncoding.trim(environment.getOrDefault(VARIABLE, "")).toLowerCase(Locale.ROOT);
        return name.isEmpty() ? EPOLL : NAMES.contains(name) ? name : null;
    }

    /** Starts Vert.x with the sockets that the environment names. */
    public static Vertx vertx(VertxOptions options) {
        String name = wanted(System.getenv());
        return vertx(options, name == null ? EPOLL : name);
    }

    /**
     * Starts Vert.x with these sockets, or with epoll where the machine has no io_uring.
     *
     * @param name epoll, io_uring or nio
     */
    public static Vertx vertx(VertxOptions options, String name) {
        if (name.equals(IO_URING)) {
            Transport ring = ioUring();
            if (ring != null) {
                try {
                    return vertx(options, ring);
                } catch (IllegalStateException e) {
                    // Each event loop locks some memory for its ring, and the limit for that (ulimit -l) counts all processes of a user. So only the attempt tells.
                    warn("the limit for locked memory is too low (ulimit -l)");
                }
            } else {
                warn("this machine does not support it, or forbids it as most containers do");
            }
        }
        return vertx(options, name.equals(NIO) ? Transport.NIO : epoll());
    }

    private static Vertx vertx(VertxOptions options, Transport transport) {
        return Vertx.builder().with(options).withTransport(transport).build();
    }

    /** Epoll, or NIO where there is none. {@code -Dio.netty.transport.noNative=true} rules it out. */
    static Transport epoll() {
        @Nullable Transport epoll = Transport.EPOLL;
        return epoll != null && epoll.available() ? epoll : Transport.NIO;
    }

    /** Null if the machine has none. */
    static @Nullable Transport ioUring() {
        @Nullable Transport ring = Transport.IO_URING;
        return ring != null && ring.available() ? ring : null;
    }

    private static void warn(String reason) {
        LOG.atWarn().addKeyValue(LogContext.EVENT, "transport-missing").log("{}={} is not possible: {}. The node uses epoll", VARIABLE, IO_URING, reason);
    }
}
