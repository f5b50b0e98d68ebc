package io.grapevine.access;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A client that sends requests, and what it may do. An interface keeps it with a connection for as long as it is current. Thread-safe. */
public final class Caller implements Login {

    public static final String ANONYMOUS_IDENTITY = "anonymous";

    private final String name;
    private final String identity;
    private final Rights rights;
    private final @Nullable TokenBucket bucket;
    /** Null if the caller is current until it is revoked. */
    private final @Nullable TimeSource time;
    private final long untilNanos;
    /** Set when a reload replaces the {@link AccessControl} that has looked the caller up. */
    private final AtomicBoolean retired;
    private volatile boolean revoked;

    private Caller(String name, String identity, Rights rights, @Nullable TokenBucket bucket, @Nullable TimeSource time,
            long untilNanos, AtomicBoolean retired) {
        this.name = name;
        this.identity = identity;
        this.rights = rights;
        this.bucket = bucket;
        this.time = time;
        this.untilNanos = untilNanos;
        this.retired = retired;
    }

    /** Everybody who sends no token. */
    static Caller anonymous(Rights rights, AtomicBoolean retired) {
        return new Caller("anonymous", ANONYMOUS_IDENTITY, rights, null, null, 0, retired);
    }

    /** A caller that is current until it is revoked. */
    static Caller lasting(String name, Rights rights, @Nullable TokenBucket bucket, AtomicBoolean retired) {
        return new Caller(name, "token " + name, rights, bucket, null, 0, retired);
    }

    /** A client of another node, which has looked up its token. */
    public static Caller ofOtherNode(String name, Rights rights) {
        return new Caller(name, "forwarded " + name, rights, null, null, 0, new AtomicBoolean());
    }

    /** A caller that is current for a limited time. */
    static Caller until(long untilNanos, String name, String identity, Rights rights, @Nullable TokenBucket bucket,
            TimeSource time, AtomicBoolean retired) {
        return new Caller(name, identity, rights, bucket, time, untilNanos, retired);
    }

    /** The identity of a signed token. All tokens of an issuer that have no subject are one caller. */
    static String identityOf(String issuer, @Nullable String subject) {
        return "issuer " + issuer.length() + ":" + issuer + (subject == null ? "" : " " + subject);
    }

    /**
     * Tells this caller from all others. It is the same on each node and after a token was renewed, and must not change
     * between releases, because the replicated idempotency keys depend on it.
     */
    public String identity() {
        return identity;
    }

    /** The name of the token, or the printable subject of a signed one. Different callers can have the same name. */
    public String name() {
        return name;
    }

    /** Whether the client has sent no token. */
    public boolean isAnonymous() {
        return identity.equals(ANONYMOUS_IDENTITY);
    }

    public Rights rights() {
        return rights;
    }

    /** Limits the rate of the token; null if there is no limit. */
    public @Nullable TokenBucket bucket() {
        return bucket;
    }

    /** Whether the token is still valid. If not, it has to be looked up again. */
    public boolean isCurrent() {
        return !revoked && !retired.get() && (time == null || untilNanos - time.nanos() > 0);
    }

    void revoke() {
        revoked = true;
    }
}
