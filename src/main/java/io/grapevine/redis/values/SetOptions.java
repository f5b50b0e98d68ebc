package io.grapevine.redis.values;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.WriteOptions;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options of SET, MSETEX and GETEX.
 *
 * @param expiry null if there is none
 * @param keepsTtl whether the ttl of the old value stays
 * @param persists whether the value stays until it is removed
 * @param returnsOld whether the reply is the old value
 * @param condition on the old value; null if there is none
 */
record SetOptions(boolean ifAbsent, boolean ifPresent, boolean returnsOld, boolean keepsTtl, boolean persists, @Nullable Expiry expiry,
        @Nullable ValueCondition condition) {

    private static final Set<String> TTL_OPTIONS = Set.of("ex", "px", "exat", "pxat");
    private static final Set<String> OF_SET = Set.of("nx", "xx", "get", "keepttl", "ifeq", "ifne", "ifdeq", "ifdne");

    static SetOptions ofSet(Request request) throws CommandException {
        return of(request, 3, "set", OF_SET);
    }

    static SetOptions ofMsetex(Request request, int from) throws CommandException {
        return of(request, from, "msetex", Set.of("nx", "xx", "keepttl"));
    }

    static SetOptions ofGetex(Request request) throws CommandException {
        return of(request, 2, "getex", Set.of("persist"));
    }

    private static SetOptions of(Request request, int from, String command, Set<String> allowed) throws CommandException {
        boolean nx = false;
        boolean xx = false;
        boolean get = false;
        String ttl = "";
        int ttlIndex = 0;
        String test = "";
        int testIndex = 0;
        for (int i = from; i < request.count(); i++) {
            String option = option(request, i);
            boolean takesNumber = TTL_OPTIONS.contains(option) && i + 1 < request.count();
            if (!takesNumber && !allowed.contains(option)) {
                throw CommandException.syntax();
            }
            switch (option) {
                case "nx" -> nx = true;
                case "xx" -> xx = true;
                case "get" -> get = true;
                case "ifeq", "ifne", "ifdeq", "ifdne" -> {
                    if (i + 1 == request.count() || nx || xx || !test.isEmpty() && !test.equals(option)) {
                        throw CommandException.syntax();
                    }
                    test = option;
                    testIndex = ++i;
                }
                default -> {
                    if (!ttl.isEmpty() && (takesNumber || !ttl.equals(option))) {
                        throw CommandException.syntax();
                    }
                    ttl = option;
                    if (takesNumber) {
                        ttlIndex = ++i;
                    }
                }
            }
        }
        if (nx && xx) {
            throw CommandException.syntax();
        }
        Expiry expiry = ttlIndex == 0 ? null : Expiry.of(request, ttlIndex, ttl, command);
        return new SetOptions(nx, xx, get, ttl.equals("keepttl"), ttl.equals("persist"), expiry, testIndex == 0 ? null : new ValueCondition(test, request, testIndex));
    }

    private static String option(Request request, int index) {
        return request.length(index) > 8 ? "" : request.keyword(index);
    }

    Precondition precondition() {
        return ifAbsent ? Precondition.ABSENT : ifPresent ? Precondition.PRESENT : Precondition.NONE;
    }

    /** Whether the command needs the old value, which then has to be a string. */
    boolean readsOld() {
        return returnsOld || condition != null;
    }

    /** @param old null if the key is missing */
    boolean allows(@Nullable CacheEntry old) {
        return (old != null ? !ifAbsent : !ifPresent) && (condition == null || condition.holds(old));
    }

    /** The ttl of the new value, as {@link Entries#put} takes it. */
    long ttlNanos(ByteKeyCache cache, @Nullable CacheEntry old) {
        return keepsTtl && old != null ? WriteOptions.KEEP_TTL
                : expiry == null ? WriteOptions.FOREVER : expiry.ttlNanos(cache);
    }
}
