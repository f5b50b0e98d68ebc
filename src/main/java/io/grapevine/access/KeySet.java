package io.grapevine.access;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyType;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.proc.JWKSecurityContext;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.grapevine.driver.LogContext;
import java.io.IOException;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The public keys of an issuer. If they cannot be read, the last ones stay. Thread-safe. */
final class KeySet implements WatchedSource.Content {

    /** RFC 7518, sections 3.3 and 3.5. */
    private static final int MIN_RSA_BITS = 2_048;
    private static final int MAX_LOGGED_CHARACTERS = 500;
    /** Keys that are younger are not read again. */
    private static final long MIN_AGE_NANOS = 1_000_000_000;
    private static final Logger LOG = LoggerFactory.getLogger(KeySet.class);

    private final WatchedSource source;
    private final long pauseNanos;
    private final TimeSource time;
    /** When {@link #latest} has read the keys for the last time and found the same as before. */
    private long inVainNanos;
    private volatile JWKSecurityContext keys = new JWKSecurityContext(List.of());
    private volatile long changeCount;

    /** @param pauseNanos how often {@link #latest} may read the keys in vain */
    KeySet(String field, Source from, long pauseNanos, TimeSource time) {
        this.source = new WatchedSource(field, from, this, time);
        this.pauseNanos = pauseNanos;
        this.time = time;
        this.inVainNanos = time.nanos() - pauseNanos;
    }

    WatchedSource source() {
        return source;
    }

    /** The keys that were read last. Another object after each change. */
    JWKSecurityContext present() {
        return keys;
    }

    /** How often the keys have changed. */
    long changeCount() {
        return changeCount;
    }

    /** Reads the keys again if that is permitted, or waits for the thread that does so already. */
    synchronized JWKSecurityContext latest() {
        long now = time.nanos();
        JWKSecurityContext before = keys;
        if (source.refresh(now - inVainNanos < pauseNanos ? pauseNanos : MIN_AGE_NANOS) && keys == before) {
            inVainNanos = now;
        }
        return keys;
    }

    /** Whether the issuer may have this key, and the node cannot find out. */
    boolean mayLack(@Nullable String keyId) {
        return source.isLost() && (keyId == null || keys.getKeys().stream().noneMatch(key -> keyId.equals(key.getKeyID())));
    }

    /** Takes the keys that can be used. One that cannot does not spoil the others (RFC 7517, section 5). */
    @Override
    public void accept(String text) throws IOException {
        List<Object> written;
        try {
            written = JSONObjectUtils.getJSONArray(JSONObjectUtils.parse(text), "keys");
        } catch (ParseException | RuntimeException e) {
            throw new IOException("no key set (RFC 7517)", e);
        }
        List<JWK> found = new ArrayList<>();
        List<String> ignored = new ArrayList<>();
        for (Object each : written == null ? List.of() : written) {
            add(each, found, ignored);
        }
        String faults = String.join("; ", ignored);
        String why = faults.length() <= MAX_LOGGED_CHARACTERS ? faults : faults.substring(0, MAX_LOGGED_CHARACTERS) + "…";
        // An issuer that had keys before and now publishes none has withdrawn them, so they must not stay valid.
        if (found.isEmpty() && (written == null || changeCount == 0)) {
            throw new IOException("a key set without a public key for RSA or elliptic curves" + (why.isEmpty() ? "" : " that can be used: " + why));
        }
        if (!why.isEmpty()) {
            LOG.atWarn().addKeyValue(LogContext.EVENT, "access-key-ignored").log("{}: has keys that cannot be used: {}", source.field(), why);
        }
        if (found.isEmpty()) {
            LOG.atError().addKeyValue(LogContext.EVENT, "access-unreadable")
                    .log("{}: has no usable key any more, so all tokens of this issuer are refused", source.field());
        }
        keys = new JWKSecurityContext(List.copyOf(found));
        // Only one thread at a time reads the source.
        changeCount = changeCount + 1;
    }

    private static void add(Object written, List<JWK> found, List<String> ignored) {
        if (!(written instanceof Map<?, ?> object)) {
            return;
        }
        String name = "key " + object.get("kid");
        try {
            @SuppressWarnings("unchecked")
            JWK key = JWK.parse((Map<String, Object>) object);
            if (key instanceof RSAKey rsa && rsa.size() < MIN_RSA_BITS) {
                ignored.add(name + " has " + rsa.size() + " bits, and RSA needs " + MIN_RSA_BITS);
            } else if (key.getKeyType().equals(KeyType.RSA) || key.getKeyType().equals(KeyType.EC)) {
                // Without the private key that a file may contain by mistake.
                found.add(key.toPublicJWK());
            }
        } catch (ParseException | RuntimeException e) {
            ignored.add(name + ": " + e.getMessage());
        }
    }

    @Override
    public void onLost() {
        // The last keys stay valid: an issuer that cannot be reached must not lock out everybody.
    }
}
