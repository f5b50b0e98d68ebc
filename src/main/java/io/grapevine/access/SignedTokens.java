package io.grapevine.access;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.proc.JWKSecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Verifies signed tokens on threads of its own, because a signature takes up to 2 ms of processor time. Remembers each valid token for at
 * most {@link #KEPT_NANOS}, and never past its end; each invalid one for {@link #REFUSED_NANOS}, or until the issuers' keys change. Thread-safe.
 *
 * <p>If no key fits, the issuer may have a new one. Such tokens wait on another thread until the keys were read again, and hold up no others.
 */
final class SignedTokens implements AutoCloseable {

    /** With the five minutes between two downloads of the keys and their delays, it stays within ten minutes. */
    static final long KEPT_NANOS = 240_000_000_000L;
    static final long REFUSED_NANOS = 1_000_000_000L;
    /** Past it, callers get a 503. */
    static final int MAX_WAITING = 256;
    private static final int MAX_REMEMBERED = 16_384;
    private static final int THREADS = 2;
    private static final int MAX_NAME_CHARACTERS = 200;
    private static final Pattern NOT_PRINTABLE = Pattern.compile("[^ -~]");

    private final List<Issuer> issuers;
    private final Rights anonymous;
    private final Function<String, @Nullable TokenBucket> buckets;
    private final TimeSource time;
    private final AtomicBoolean retired;
    private final RecentlyUsed<SecretHash, Caller> remembered = new RecentlyUsed<>(MAX_REMEMBERED);
    private final RecentlyUsed<SecretHash, RefusedToken> refused = new RecentlyUsed<>(MAX_REMEMBERED);
    private final ThreadPoolExecutor verifying;
    private final ThreadPoolExecutor readingKeys;

    /** @param keyChanges how often the keys had changed before the token was refused */
    private record RefusedToken(long atNanos, long keyChanges) {}

    /**
     * A token that may be valid.
     *
     * @param issuers who may have signed it
     * @param keys the keys that each of them had at first
     */
    private record Candidate(SignedJWT token, List<Issuer> issuers, List<JWKSecurityContext> keys) {}

    /** @param buckets returns the rate limit of a subject */
    SignedTokens(List<Issuer> issuers, Rights anonymous, Function<String, @Nullable TokenBucket> buckets, TimeSource time,
            AtomicBoolean retired, ThreadFactory factory) {
        this.issuers = List.copyOf(issuers);
        this.anonymous = anonymous;
        this.buckets = buckets;
        this.time = time;
        this.retired = retired;
        this.verifying = threads(THREADS, factory);
        this.readingKeys = threads(1, factory);
    }

    private static ThreadPoolExecutor threads(int count, ThreadFactory factory) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(count, count, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), factory);
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** Whether the text has the form of a signed token. */
    boolean hasForm(String token) {
        return !issuers.isEmpty() && token.chars().filter(c -> c == '.').count() == 2;
    }

    /** Returns the result if this token was verified lately. */
    @Nullable Login remembered(SecretHash hash) {
        Caller caller = remembered.get(hash);
        if (caller != null && caller.isCurrent()) {
            return caller;
        }
        RefusedToken before = refused.get(hash);
        return before != null && time.nanos() - before.atNanos < REFUSED_NANOS && before.keyChanges == keyChanges() ? Refusal.INVALID_TOKEN : null;
    }

    private long keyChanges() {
        long count = 0;
        for (Issuer issuer : issuers) {
            count += issuer.keys().changeCount();
        }
        return count;
    }

    /** Verifies a token, and passes on the result on another thread. Returns false if too many tokens are waiting. */
    boolean verify(String token, SecretHash hash, Consumer<Login> result) {
        return run(verifying, () -> {
            long keyChanges = keyChanges();
            Candidate candidate = candidate(token);
            Login login = candidate == null ? Refusal.INVALID_TOKEN : login(candidate, candidate.keys);
            if (login != null) {
                result.accept(remember(hash, login, keyChanges));
            } else if (candidate != null && !run(readingKeys, () -> {
                long latest = keyChanges();
                result.accept(remember(hash, loginWithLatestKeys(candidate), latest));
            })) {
                result.accept(Refusal.BUSY);
            }
        });
    }

    private static boolean run(ThreadPoolExecutor threads, Runnable task) {
        try {
            threads.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private Login remember(SecretHash hash, Login login, long keyChanges) {
        if (login instanceof Caller caller) {
            remembered.put(hash, caller);
        } else if (login == Refusal.INVALID_TOKEN) {
            refused.put(hash, new RefusedToken(time.nanos(), keyChanges));
        }
        return login;
    }

    /** Returns null if the token is not valid, whoever has signed it. */
    private @Nullable Candidate candidate(String token) {
        try {
            SignedJWT signed = SignedJWT.parse(token);
            List<Issuer> candidates = new ArrayList<>();
            for (Issuer issuer : issuers) {
                if (issuer.mayHaveSigned(signed)) {
                    candidates.add(issuer);
                }
            }
            return candidates.isEmpty() ? null : new Candidate(signed, candidates, candidates.stream().map(issuer -> issuer.keys().present()).toList());
        } catch (ParseException | RuntimeException | StackOverflowError e) {
            return null;
        }
    }

    private Login loginWithLatestKeys(Candidate candidate) {
        List<JWKSecurityContext> latest = candidate.issuers.stream().map(issuer -> issuer.keys().latest()).toList();
        Login login = latest.equals(candidate.keys) ? null : login(candidate, latest);
        if (login != null) {
            return login;
        }
        String keyId = candidate.token.getHeader().getKeyID();
        return candidate.issuers.stream().anyMatch(issuer -> issuer.keys().mayLack(keyId)) ? Refusal.NO_KEYS : Refusal.INVALID_TOKEN;
    }

    /** Returns the caller with the rights that all issuers give, or null if none of the keys fits. */
    private @Nullable Login login(Candidate candidate, List<JWKSecurityContext> keys) {
        JWTClaimsSet claims = null;
        Rights rights = anonymous;
        for (int i = 0; i < keys.size(); i++) {
            Issuer issuer = candidate.issuers.get(i);
            try {
                JWTClaimsSet found = issuer.verify(candidate.token, keys.get(i));
                if (found != null) {
                    claims = found;
                    rights = rights.and(issuer.rights(found));
                }
            } catch (JOSEException | RuntimeException | StackOverflowError e) {
                // The token is not valid for this issuer.
            }
        }
        return claims == null ? null : caller(claims, rights);
    }

    private Login caller(JWTClaimsSet claims, Rights rights) {
        long leftMillis = claims.getExpirationTime().getTime() - time.wallMillis();
        if (leftMillis <= 0) {
            return Refusal.INVALID_TOKEN;
        }
        String subject = String.valueOf(claims.getSubject());
        String name = NOT_PRINTABLE.matcher(subject).replaceAll("?");
        String identity = Caller.identityOf(claims.getIssuer(), claims.getSubject());
        long untilNanos = time.nanos() + (leftMillis < KEPT_NANOS / 1_000_000 ? leftMillis * 1_000_000 : KEPT_NANOS);
        return Caller.until(untilNanos, name.substring(0, Math.min(name.length(), MAX_NAME_CHARACTERS)), identity,
                rights, buckets.apply(identity), time, retired);
    }

    @Override
    public void close() {
        verifying.shutdownNow();
        readingKeys.shutdownNow();
    }
}
