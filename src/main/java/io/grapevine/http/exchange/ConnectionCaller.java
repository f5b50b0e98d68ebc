package io.grapevine.http.exchange;

import io.grapevine.access.AccessControl;
import io.grapevine.access.AddressBlock;
import io.grapevine.access.Caller;
import io.grapevine.access.Permission;
import io.grapevine.access.TokenBucket;
import io.netty.channel.Channel;
import io.netty.util.AsciiString;
import io.netty.util.AttributeKey;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The caller on a connection. It remembers the last {@code Authorization} header and its caller, because most clients always send the same
 * one. For one connection, on its event loop.
 */
public final class ConnectionCaller {

    private static final AttributeKey<ConnectionCaller> KEY = AttributeKey.valueOf(ConnectionCaller.class, "caller");

    private final AccessControl access;
    private final @Nullable InetAddress address;
    private final long addressBlock;
    private final @Nullable TokenBucket addressBucket;
    private AsciiString authorization = AsciiString.EMPTY_STRING;
    private @Nullable Caller caller;
    /** Who sent the last request that the fast path permitted. */
    private @Nullable Caller latest;
    private boolean isPaid;

    private ConnectionCaller(Channel channel, AccessControl access) {
        this.access = access;
        this.address = channel.remoteAddress() instanceof InetSocketAddress socket ? socket.getAddress() : null;
        this.addressBlock = address == null ? 0 : AddressBlock.of(address);
        this.addressBucket = access.bucketOf(addressBlock);
    }

    public static ConnectionCaller of(Channel channel, AccessControl access) {
        ConnectionCaller known = channel.attr(KEY).get();
        if (known == null || !known.belongsTo(access)) {
            known = new ConnectionCaller(channel, access);
            channel.attr(KEY).set(known);
        }
        return known;
    }

    /** False after a reload has replaced the tokens or limits. */
    public boolean belongsTo(AccessControl current) {
        return access == current;
    }

    /** Returns the caller with this {@code Authorization} header; null if it has to be looked up. */
    public @Nullable Caller caller(@Nullable CharSequence header) {
        if (header == null || !access.authenticates()) {
            return access.anonymous();
        }
        Caller known = caller;
        return known != null && known.isCurrent() && authorization.contentEquals(header) ? known : null;
    }

    /** Remembers the caller with this {@code Authorization} header. */
    public void remember(String header, Caller found) {
        authorization = new AsciiString(header);
        caller = found;
    }

    public long addressBlock() {
        return addressBlock;
    }

    /** The name in the log: that of the token, or the address of callers without one. */
    public String nameOf(@Nullable Caller by) {
        return by != null && !by.isAnonymous() ? by.name()
                : address == null ? "a local socket"
                : address.getHostAddress();
    }

    // ---- limits

    /** Counts a request. Returns 0, or how many nanoseconds later it may be sent again. */
    public long take(Caller by) {
        if (isPaid) {
            isPaid = false;
            return 0;
        }
        TokenBucket ofToken = by.bucket();
        return addressBucket == null && ofToken == null ? 0 : TokenBucket.takeBoth(addressBucket, ofToken, System.nanoTime());
    }

    // ---- the fast path

    /** Whether the caller is known and may do this now. Otherwise {@code AccessGuard} has to decide. */
    public boolean isPermitted(@Nullable CharSequence header, Permission operation, byte[] key) {
        Caller by = caller(header);
        latest = by;
        return by != null && by.rights().allow(operation, key) && take(by) == 0;
    }

    /** The caller that {@link #isPermitted} was asked about last. */
    public @Nullable Caller latest() {
        return latest;
    }

    /** {@code AccessGuard} will get a request that {@link #isPermitted} has counted, and must not count it again. */
    public void onLeftToVertx() {
        isPaid = true;
    }
}
