package io.grapevine.cache;

import io.grapevine.protocol.Session;
import org.jspecify.annotations.Nullable;

/** Begins the requests that need more than the word of this node: sessions, majority reads and acks. Thread-safe. */
public final class Consistency {

    private final ByteKeyCache cache;

    Consistency(ByteKeyCache cache) {
        this.cache = cache;
    }

    /**
     * Begins to wait until so many members hold a write.
     *
     * @param onReached as for {@link AckWait#begin}: it only wakes the caller
     */
    public AckWait awaitAcks(WriteResult written, Acks acks, Runnable onReached) {
        return AckWait.begin(cache, written, acks, onReached);
    }

    /**
     * Begins a request that may have to wait for other members.
     *
     * @param tokens of the client's earlier replies, separated by commas; empty if its session begins, or it has none
     * @param key null if the request concerns all keys
     * @param from the majority that has to confirm what this node shows of the key: {@link Acks#MAJORITY} or
     *     {@link Acks#REGION_MAJORITY}; null for none
     * @throws IllegalArgumentException if no node of this cluster wrote the tokens
     */
    public ConsistentRequest request(String tokens, byte @Nullable [] key, @Nullable Acks from) {
        return request(readSession(tokens), key, from);
    }

    ConsistentRequest request(@Nullable Session session, byte @Nullable [] key, @Nullable Acks from) {
        return new ConsistentRequest(cache, session, key == null ? null : cache.key(key), from);
    }

    @Nullable
    Session readSession(String tokens) {
        Session all = null;
        for (String token : tokens.split(",")) {
            if (!token.isBlank()) {
                Session one = cache.driver.sessions().decode(token.strip());
                if (one == null) {
                    throw new IllegalArgumentException("the session token was not issued by this cluster;"
                            + " allowed: an unchanged token from a response, or nothing for a new session");
                }
                all = all == null ? one : all.and(one);
            }
        }
        return all;
    }

    /** Whether a read that has run is current even if this node is stale. */
    public boolean replacesLease(ConsistentRequest read) {
        return read.replacesLease();
    }
}
