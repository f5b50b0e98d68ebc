package io.grapevine.tools.cli;

import java.util.concurrent.CountDownLatch;

/** A lock that this process has acquired. Thread-safe. */
final class AcquiredLock {

    /** How a release has ended. */
    enum Release {
        /** The lock is released, or has expired. */
        DONE,
        /** Another client had taken the lock away. */
        LOST,
        /** No node has confirmed it, so the lock may stay held until its ttl is over. */
        UNCONFIRMED
    }

    private static final long MAX_HEDGE_INTERVAL_MILLIS = 1_000;
    /** How long a release is tried even if the lock has been lost. */
    private static final long MIN_RELEASE_TIMEOUT_MILLIS = 1_000;

    private final ClusterClient client;
    private final String path;
    private final String token;
    private final long ttlMillis;
    private final CountDownLatch released = new CountDownLatch(1);
    /** When the last successful request was sent. The nodes start the ttl later than that. */
    private volatile long heldNanos;
    /** Once lost, it stays so: somebody else may have got it since. */
    private volatile boolean lost;

    AcquiredLock(ClusterClient client, String path, String token, long ttlMillis, long askedNanos) {
        this.client = client;
        this.path = path;
        this.token = token;
        this.ttlMillis = ttlMillis;
        this.heldNanos = askedNanos;
    }

    String token() {
        return token;
    }

    /** For how long the command may still run; 0 if the lock is lost. The last tenth of the ttl is left for the command to stop. */
    long leftMillis() {
        long left = ttlMillis - ttlMillis / 10 - ageMillis();
        if (left <= 0) {
            lost = true;
        }
        return lost ? 0 : left;
    }

    private long ageMillis() {
        return (System.nanoTime() - heldNanos) / 1_000_000;
    }

    /**
     * Returns whether the lock can be used. The ttl counts from the request, which may have waited for longer than that, so a grant that took more than a
     * third of the ttl is renewed first.
     */
    boolean confirm() throws InterruptedException {
        if (ageMillis() > ttlMillis / 3) {
            renew(ttlMillis);
        }
        return leftMillis() > 0;
    }

    /** Renews the lock each time a third of the ttl has passed, until it is lost or this thread is interrupted. */
    void keep() {
        try {
            while (leftMillis() > 0) {
                Thread.sleep(Math.max(0, ttlMillis / 3 - ageMillis()));
                renew(leftMillis());
            }
        } catch (InterruptedException e) {
            // The command has ended.
        }
    }

    private void renew(long timeoutMillis) throws InterruptedException {
        long askedNanos = System.nanoTime();
        int status = hedged(new NodeRequest("PUT", path).query("token", token).query("ttl", ttlMillis + "ms")).send(timeoutMillis);
        if (status == 200) {
            heldNanos = askedNanos;
        } else if (status == 409) {
            lost = true;
        }
    }

    Release release() throws InterruptedException {
        try {
            HedgedRequest request = hedged(new NodeRequest("DELETE", path).query("token", token));
            int status = request.send(Math.min(client.timeoutMillis(), Math.max(leftMillis(), MIN_RELEASE_TIMEOUT_MILLIS)));
            if (status == HedgedRequest.NO_ANSWER) {
                return leftMillis() > 0 ? Release.UNCONFIRMED : Release.DONE;
            }
            // A 409 proves nothing if an earlier attempt may have released the lock, or if the ttl has ended meanwhile.
            return status == 409 && request.attemptCount() == 1 && leftMillis() > 0 ? Release.LOST : Release.DONE;
        } finally {
            released.countDown();
        }
    }

    void awaitRelease() throws InterruptedException {
        released.await();
    }

    private HedgedRequest hedged(NodeRequest request) {
        return new HedgedRequest(client, request, Math.min(MAX_HEDGE_INTERVAL_MILLIS, ttlMillis / 10));
    }
}
