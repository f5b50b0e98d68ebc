package io.grapevine.redis.command;

import io.grapevine.access.AccessControl;
import io.grapevine.access.AddressBlock;
import io.grapevine.access.Caller;
import io.grapevine.access.CurrentAccess;
import io.grapevine.access.Login;
import io.grapevine.access.Permission;
import io.grapevine.access.Refusal;
import io.grapevine.access.Rights;
import io.grapevine.access.TokenBucket;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Who a client is, what it may do, and how often. For one connection, on its event loop. */
public final class ClientAccess {

    public static final String WRONG_TOKEN = "WRONGPASS invalid username-password pair or user is disabled.";

    private final CurrentAccess current;
    private final Executor loop;
    private final @Nullable InetAddress address;
    private final long addressBlock;
    /** What was in force at the last {@link #refresh}; null if everybody may do everything. */
    private @Nullable AccessControl access;
    private @Nullable TokenBucket addressBucket;
    private @Nullable Caller caller;
    /** The token that {@link #caller} sent; it is looked up again when it may have ended. Null for anonymous callers. */
    private @Nullable String token;
    /** Whether the next command was counted already. */
    private boolean isCounted;
    /** Whether another node counts the commands. */
    private boolean isForwarded;
    /** Whether the HTTP port or another node has looked the caller up, for this one request. */
    private boolean isSignedInElsewhere;
    /** Whether {@link #token} has to be looked up again, because a reload has replaced the tokens. */
    private boolean isTokenUnchecked;
    private boolean hasLostRights;

    /** @param loop the event loop of the connection */
    public ClientAccess(CurrentAccess current, @Nullable SocketAddress remote, Executor loop) {
        this.current = current;
        this.loop = loop;
        this.address = remote instanceof InetSocketAddress socket ? socket.getAddress() : null;
        this.addressBlock = address == null ? 0 : AddressBlock.of(address);
        use(current.enforced());
        this.caller = anonymous();
    }

    private void use(@Nullable AccessControl control) {
        access = control;
        addressBucket = control == null ? null : control.bucketOf(addressBlock);
    }

    private @Nullable Caller anonymous() {
        return access == null ? null : access.anonymous();
    }

    /** Whether tokens matter at all. */
    public boolean authenticates() {
        return access != null && access.authenticates();
    }

    /** Whether the client may do nothing before it sends a token. */
    public boolean isMissing() {
        return authenticates() && !hasSomeRight();
    }

    private boolean hasSomeRight() {
        Caller by = caller;
        if (by == null) {
            return true;
        }
        for (Permission operation : Permission.values()) {
            if (by.rights().allowSome(operation)) {
                return true;
            }
        }
        return false;
    }

    /** The name that logs and {@code CLIENT LIST} show. */
    public String name() {
        Caller by = caller;
        return by == null || access == null || by.isAnonymous() ? "default" : by.name();
    }

    /** As {@link Caller#identity}. */
    public String identity() {
        Caller by = caller;
        return by == null || access == null ? Caller.ANONYMOUS_IDENTITY : by.identity();
    }

    /** The name of the token; empty if there is none. */
    String tokenName() {
        Caller by = caller;
        return by == null || access == null || by.isAnonymous() ? "" : by.name();
    }

    /** The name for the log of writes; null if nobody has one here. */
    public @Nullable String callerName() {
        Caller by = caller;
        return by == null ? null : by.name();
    }

    /** Signs in the client of a request over HTTP. The HTTP port has checked its token, and has counted the first command. */
    public void signIn(Caller known) {
        caller = known;
        isCounted = true;
        isSignedInElsewhere = true;
    }

    /** Signs in a program in the node's own process, which may do everything, at any rate. */
    public void signInUnrestricted() {
        signInForwarded(access == null ? null : Caller.ofOtherNode("Java API", Rights.ALL));
    }

    /** Signs in a client of another node, which has checked its token and counted its commands. */
    public void signInForwarded(@Nullable Caller known) {
        isForwarded = true;
        isSignedInElsewhere = true;
        if (access != current.enforced()) {
            use(current.enforced());
            caller = anonymous();
        }
        caller = known == null ? caller : known;
    }

    /** Who the client is; null if everybody may do everything. */
    public @Nullable Caller caller() {
        return caller;
    }

    public void reset() {
        token = null;
        isTokenUnchecked = false;
        caller = anonymous();
    }

    /**
     * What became of a token.
     *
     * @param error the reply if it was refused; null if it was accepted
     */
    public record Result(@Nullable String error) {}

    /**
     * Finds out whom a token belongs to.
     *
     * @param later receives the result on the event loop if the token has to be verified first; this method then returns null
     */
    public @Nullable Result login(String sent, Consumer<Result> later) {
        if (access == null) {
            return new Result(null);
        }
        Login found = access.login(addressBlock, sent, verified -> loop.execute(() -> later.accept(new Result(accept(sent, verified)))));
        return found == null ? null : new Result(accept(sent, found));
    }

    private @Nullable String accept(String sent, Login found) {
        if (found instanceof Caller known) {
            if (sent.equals(token)) {
                changeCaller(known);
            } else {
                caller = known;
            }
            token = sent;
            isTokenUnchecked = false;
            return null;
        }
        Refusal refusal = (Refusal) found;
        report(refusal, "AUTH was refused");
        return switch (refusal) {
            case FAILED_LOGINS -> "WRONGPASS too many wrong tokens came from this address; retry later";
            case BUSY -> "ERR too many new tokens are waiting to be verified; retry later";
            case NO_KEYS -> "ERR the keys of the token's issuer cannot be read at present; retry later";
            case NO_TOKEN, INVALID_TOKEN, MISSING_RIGHT, RATE -> WRONG_TOKEN;
        };
    }

    /** Whether the rights of the client may have changed since its last command. Changes nothing, so any thread may ask. */
    public boolean isOutdated() {
        Caller by = caller;
        return !isSignedInElsewhere && (access != current.enforced() || isTokenUnchecked || by != null && !by.isCurrent());
    }

    /**
     * Takes over the tokens and limits of a reload, if there was one.
     *
     * @return the token to look up again before the next command, because it may have expired or been removed; null if there is none
     */
    public @Nullable String refresh() {
        if (!isOutdated()) {
            return null;
        }
        if (access != current.enforced()) {
            use(current.enforced());
        }
        isTokenUnchecked = token != null && authenticates();
        if (!isTokenUnchecked) {
            changeCaller(anonymous());
        }
        return isTokenUnchecked ? token : null;
    }

    private void changeCaller(@Nullable Caller next) {
        Rights before = caller == null ? Rights.ALL : caller.rights();
        hasLostRights |= next != null && !next.rights().all().containsAll(before.all());
        caller = next;
    }

    /** Whether the client has lost a right since the last call. */
    public boolean pollLostRights() {
        boolean had = hasLostRights;
        hasLostRights = false;
        return had;
    }

    /** Counts a command, and checks whether the client may run it. Throws the error if it may not. */
    void check(Command command, Request request) throws CommandException {
        Caller by = caller;
        if (by == null || access == null) {
            return;
        }
        TokenBucket ofToken = by.bucket();
        if ((addressBucket != null || ofToken != null) && !wasCounted() && TokenBucket.takeBoth(addressBucket, ofToken, System.nanoTime()) > 0) {
            report(Refusal.RATE, "commands were refused");
            throw new CommandException("ERR too many commands; retry later");
        }
        checkRights(command, request);
    }

    private boolean wasCounted() {
        if (isForwarded) {
            return true;
        }
        boolean was = isCounted;
        isCounted = false;
        return was;
    }

    /** Checks whether the client may run a command, without counting it. */
    void checkRights(Command command, Request request) throws CommandException {
        Caller by = caller;
        if (by != null && !mayRun(by.rights(), command, request)) {
            throw missing(command.access(), command.name());
        }
    }

    private boolean mayRun(Rights rights, Command command, Request request) throws CommandException {
        Access needed = command.access();
        Keys keys = command.keys();
        if (needed == Access.FREE) {
            return true;
        }
        if (needed == Access.SOME) {
            return hasSomeRight();
        }
        if (keys == Keys.NONE) {
            return needed.isAllowed(rights, request.database(), Rights.ALL_KEYS, true);
        }
        // A right for all keys is looked for first, because it saves copying each of them.
        int database = request.database();
        if (needed.isAllowed(rights, database, Rights.ALL_KEYS, true) && needed.isAllowed(rights, database, Rights.ALL_KEYS, false)) {
            return true;
        }
        boolean first = true;
        for (int i = keys.next(request, 0); i > 0; i = keys.next(request, i)) {
            if (!needed.isAllowed(rights, database, request.keyBytes(i), first)) {
                return false;
            }
            first = false;
        }
        return true;
    }

    /** Why the client may not run a command; null if it may. */
    public @Nullable String missingRight(Command command, Request request) throws CommandException {
        Caller by = caller;
        return by == null || mayRun(by.rights(), command, request) ? null
                : "This user has no permissions to run the '" + command.name() + "' command: it needs " + command.access().label();
    }

    /** Which keys the client may read and write, in the words of Redis. */
    public List<String> keyPatterns() {
        Caller by = caller;
        if (by == null) {
            return List.of("~*");
        }
        return by.rights().all().stream().filter(right -> right.operation() != Permission.LIST && right.operation() != Permission.METRICS)
                .map(right -> (right.operation() == Permission.READ ? "%R~" : right.operation() == Permission.WRITE ? "%W~" : "~")
                        + right.prefix().replaceAll("[*?\\[\\]\\\\]", "\\\\$0") + "*")
                .toList();
    }

    /** Checks the right to read a key, for commands that need it only with some options. */
    public void checkRead(int database, byte[] key, String command) throws CommandException {
        Caller by = caller;
        if (by != null && !by.rights().allow(Permission.READ, database, key)) {
            throw missing(Access.READ_WRITE, command);
        }
    }

    /** Checks {@link Access#READ_SHARED}, for commands that need it only with some options. */
    public void checkReadShared(int database, String command) throws CommandException {
        Caller by = caller;
        if (by != null && !by.rights().allow(Permission.READ, database, Rights.ALL_KEYS)) {
            throw missing(Access.READ_SHARED, command);
        }
    }

    /** Checks the right to write a key, for commands whose keys are not those of entries, or are in another database. */
    public void checkWrite(int database, byte[] key, String command) throws CommandException {
        Caller by = caller;
        if (by != null && !by.rights().allow(Permission.WRITE, database, key)) {
            throw missing(Access.WRITE, command);
        }
    }

    /** Checks the right to list all keys of a database that begin with a prefix. */
    public void checkList(int database, byte[] prefix, String command) throws CommandException {
        Caller by = caller;
        if (by != null && !by.rights().allow(Permission.LIST, database, prefix)) {
            throw missing(Access.LIST_ALL, command);
        }
    }

    public boolean mayWriteSomeKey() {
        Caller by = caller;
        return by == null || by.rights().allowSome(Permission.WRITE);
    }

    public boolean isAdmin() {
        Caller by = caller;
        return by == null || by.rights().allow(Permission.ADMIN, Rights.ALL_KEYS);
    }

    /** Whether the caller may see what the node says about itself and the cluster. */
    public boolean maySeeMetrics() {
        Caller by = caller;
        return by == null || by.rights().allow(Permission.METRICS, Rights.ALL_KEYS);
    }

    private CommandException missing(Access needed, String command) {
        boolean anonymous = caller != null && caller.isAnonymous();
        report(anonymous ? Refusal.NO_TOKEN : Refusal.MISSING_RIGHT, command.toUpperCase(Locale.ROOT) + " was refused: it needs " + needed.label());
        return new CommandException(anonymous
                ? "NOAUTH Authentication required."
                : "NOPERM '" + command + "' needs " + needed.label() + (needed == Access.READ_SHARED || needed == Access.WRITE_SHARED ? "" : " for its keys") + ", which this token does not have");
    }

    private void report(Refusal refusal, String detail) {
        if (access != null) {
            Caller by = caller;
            access.report(refusal, by != null && !by.isAnonymous() ? by.name() : address == null ? "a local socket" : address.getHostAddress(), detail);
        }
    }
}
