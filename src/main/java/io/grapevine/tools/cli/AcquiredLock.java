package io.grapevine.tools.cli;

import java.util.concurrent.CountDownLatch;

/** A lock that this process has got. For several threads. */
final class AcquiredLock {

    private static final long RETRY_MILLIS = 1_000;

    private final ClusterClient client;
    private final String path;
    private final String token;
    private final long ttlMillis;
    private final CountDownLatch released = new CountDownLatch(1);
    /** When the last successful request was sent: the nodes count from later on. */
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

    long ttlMillis() {
        return ttlMillis;
    }

    /** For how long nobody else can have the lock; 0 if that is over. */
    long leftMillis() {
        long left = ttlMillis - (System.nanoTime() - heldNanos) / 1_000_000;
        lost |= left <= 0;
        return lost ? 0 : left;
    }

    /**
     * Returns whether the lock can be used. The ttl counts from the request, which may have waited for longer than that, so a grant that took more than a
     * third of the ttl is renewed first.
     */
    boolean confirm() {
        if ((System.nanoTime() - heldNanos) / 1_000_000 > ttlMillis / 3) {
            renew();
        }
        return leftMillis() > 0;
    }

    /** Renews the lock until it is lost or this thread is interrupted. A node that does not answer cannot delay {@link #leftMillis}. */
    void keep() {
        try {
            boolean renewed = true;
            while (leftMillis() > 0) {
                Thread.sleep(Math.max(1, renewed ? leftMillis() - ttlMillis / 3 * 2 : Math.min(RETRY_MILLIS, ttlMillis / 10)));
                renewed = renew();
            }
        } catch (InterruptedException e) {
            // The command has ended.
        }
    }

    private boolean renew() {
        long askedNanos = System.nanoTime();
        try (Answer answer = client.send(new NodeRequest("PUT", path).query("token", token).query("ttl", ttlMillis + "ms"))) {
            if (answer.status() == 200) {
                heldNanos = askedNanos;
                return true;
            }
            lost |= answer.status() == 409;
        } catch (CommandFailure e) {
            // Tried again until the ttl has passed.
        }
        return false;
    }

    /** Gives the lock back. Returns false if it was lost before. */
    boolean release() {
        boolean held = leftMillis() > 0;
        try (Answer answer = client.send(new NodeRequest("DELETE", path).query("token", token))) {
            return held && answer.status() != 409;
        } catch (CommandFailure e) {
            // It is free when its ttl has passed.
            return held;
        } finally {
            released.countDown();
        }
    }

    void awaitRelease() throws InterruptedException {
        released.await();
    }
}
