package io.grapevine.access;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A client that sends requests, and what it may do. An interface keeps it with a connection for as long as it is current. Thread-safe. */
public final class Caller implements Login {

    private final String name;
    private final Rights rights;
    private final @Nullable TokenBucket bucket;
    /** Null if the caller is current until it is revoked. */
    private final @Nullable TimeSource time;
    private final long untilNanos;
    /** Set when a reload replaces the {@link AccessControl} that has looked the caller up. */
    private final AtomicBoolean retired;
    private final boolean isAnonymous;
    private volatile boolean revoked;

    private Caller(String name, Rights rights, @Nullable TokenBucket bucket, @Nullable TimeSource time, long untilNanos, AtomicBoolean retired,
            boolean isAnonymous) {
        this.name = name;
        this.rights = rights;
        this.bucket = bucket;
        this.time = time;
        this.untilNanos = untilNanos;
        this.retired = retired;
        this.isAnonymous = isAnonymous;
    }

    /** Everybody who sends no token. */
    static Caller anonymous(Rights rights, AtomicBoolean retired) {
        return new Caller("anonymous", rights, null, null, 0, retired, true);
    }

    /** A caller that is current until it is revoked. */
    static Caller lasting(String name, Rights rights, @Nullable TokenBucket bucket, AtomicBoolean retired) {
        return new Caller(name, rights, bucket, null, 0, retired, false);
    }

    /** A client of another node, which has looked up its token. */
    public static Caller ofOtherNode(String name, Rights rights) {
        return new Caller(name, rights, null, null, 0, new AtomicBoolean(), false);
    }

    /** A caller that is current for a limited time. */
    static Caller until(long untilNanos, String name, Rights rights, @Nullable TokenBucket bucket, TimeSource time, AtomicBoolean retired) {
        return new Caller(name, rights, bucket, time, untilNanos, retired, false);
    }

    /** The name of the token, or the subject of a signed one. */
    public String name() {
        return name;
    }

    /** Whether the client has sent no token. */
    public boolean isAnonymous() {
        return isAnonymous;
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
