package io.grapevine.redis.messages;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.EntryEvent;
import io.grapevine.cache.WriteResult;
import io.grapevine.crdt.Dot;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.command.CommandObserver;
import io.grapevine.redis.command.Push;
import io.grapevine.redis.resp.ByteName;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * How one client wants to hear of keys that have changed, so that it can keep copies of their values ({@code CLIENT TRACKING}). Changed by the client's
 * event loop; invalidations come from other threads.
 */
public final class ClientTracking implements CommandObserver {

    /** Which reads count. */
    enum Mode {
        /** All. */
        ALL(""),
        /** Those after {@code CLIENT CACHING YES}. */
        OPT_IN("optin"),
        /** Those not after {@code CLIENT CACHING NO}. */
        OPT_OUT("optout"),
        /** None: the client hears of all keys with its prefixes. */
        BROADCAST("bcast");

        final String label;

        Mode(String label) {
            this.label = label;
        }
    }

    /** How many of a client's own writes it remembers for NOLOOP. */
    private static final int MAX_OWN_WRITES = 4_096;
    /** How many it remembers while the budget of all clients is used up. */
    private static final int MIN_OWN_WRITES = 16;
    /** Distinguishes the removal of a version from its write. */
    private static final String REMOVAL = "-";

    private final Tracking tracking;
    private final Client client;
    private volatile Mode mode;
    private volatile boolean noLoop;
    /** The client that gets the invalidations; 0 for this one. */
    private volatile long redirect;
    private volatile List<byte[]> prefixes = List.of();
    private volatile boolean redirectBroken;
    private final AtomicReference<@Nullable ClientTracking> handle = new AtomicReference<>(this);

    /** What {@code CLIENT CACHING} said for the next command or transaction; null if nothing. */
    private @Nullable Boolean caching;
    /** Whether that command has begun. The next one ends its effect, because the commands of a script come in between. */
    private boolean cachingEnds;
    /** Whether reads have counted for any command since the last request to the leader ended. The commands of a pipeline share one report. */
    private boolean wantsReportedReads;
    private final Set<String> ownChanges = new LinkedHashSet<>();

    ClientTracking(Tracking tracking, Client client, Mode mode) {
        this.tracking = tracking;
        this.client = client;
        this.mode = mode;
    }

    // ---- for the client's event loop

    /** @param to the client that gets the invalidations; 0 for this one */
    void set(Mode wanted, boolean withoutOwnWrites, long to) {
        mode = wanted;
        noLoop = withoutOwnWrites;
        redirect = to;
        redirectBroken = false;
    }

    Mode mode() {
        return mode;
    }

    public long redirect() {
        return redirect;
    }

    void addPrefixes(List<byte[]> more) {
        List<byte[]> all = new ArrayList<>(prefixes);
        all.addAll(more);
        prefixes = List.copyOf(all);
    }

    List<byte[]> prefixes() {
        return prefixes;
    }

    void end() {
        handle.set(null);
        ownChanges.forEach(tracking::onOwnWriteRemoved);
        ownChanges.clear();
    }

    void setCaching(boolean is) {
        caching = is;
        cachingEnds = false;
    }

    /** Remembers the keys that a command is about to read, also one that a script calls. */
    @Override
    public void onCommand(Command command, Request request) throws CommandException {
        if (command.has(CommandFlag.MANAGES_CLIENTS)) {
            return;
        }
        if (!client.isExecuting()) {
            caching = cachingEnds ? null : caching;
            cachingEnds = client.transaction() == null && !command.has(CommandFlag.BEGINS_TRANSACTION) || command.has(CommandFlag.ENDS_TRANSACTION);
        }
        Boolean wanted = caching;
        boolean counts = switch (mode) {
            case ALL -> true;
            case OPT_IN -> wanted != null && wanted;
            case OPT_OUT -> wanted == null || wanted;
            case BROADCAST -> false;
        };
        wantsReportedReads |= counts;
        if (counts && !command.access().changes()) {
            for (int i = command.keys().next(request, 0); i > 0; i = command.keys().next(request, i)) {
                tracking.remember(this, request.key(i));
            }
        }
    }

    /** What the leader of strong keys has to report of this client's commands. */
    public TrackingReport.Scope reportScope() {
        return noLoop ? TrackingReport.Scope.READS_AND_WRITES : TrackingReport.Scope.READS;
    }

    /**
     * Remembers keys that were read at the leader of strong keys, and invalidates those that have changed since.
     *
     * @param revisions what was read, by address
     * @param isComplete false if more keys were read
     */
    void onReadsAtLeader(Map<ByteName, String> revisions, boolean isComplete) {
        if (wantsReportedReads && !isComplete) {
            invalidateAll();
        } else if (wantsReportedReads) {
            revisions.forEach((key, read) -> {
                String present = tracking.rememberIfUnchanged(this, key.bytes(), read);
                if (!present.equals(read) && !ownChanges.contains(TrackingReport.change(read, present))) {
                    invalidate(ByteKeyCache.keyOf(key.bytes()));
                }
            });
        }
    }

    /** All commands that were sent to the leader have their replies. */
    public void onRequestEnded() {
        wantsReportedReads = false;
    }

    /** How a client hears of changes; null if it does not want to. */
    public static @Nullable ClientTracking of(Client client) {
        return client.tracking() instanceof ClientTracking known ? known : null;
    }

    /** Tells a client that keeps copies of values not to keep this one, because nobody would tell it of changes. */
    public static void forget(Client client, byte[] key) {
        ClientTracking tracked = of(client);
        if (tracked != null) {
            tracked.invalidate(key);
        }
    }

    /** Remembers a write of this client, so that it does not hear of it. */
    @Override
    public void onOwnWrite(WriteResult result) {
        if (noLoop) {
            Dot removed = result.removed();
            CacheEntry entry = result.entry();
            if (removed != null) {
                addOwnChange(REMOVAL + removed);
            } else if (entry != null) {
                addOwnChange(result.status() == WriteResult.Status.REMOVED ? REMOVAL + entry.version() : entry.revision());
            }
        }
    }

    void addOwnChange(String change) {
        if (hasEnded() || !ownChanges.add(change)) {
            return;
        }
        int limit = tracking.onOwnWriteAdded(change) ? MAX_OWN_WRITES : MIN_OWN_WRITES;
        while (ownChanges.size() > limit) {
            removeOwnChange(ownChanges.iterator().next());
        }
    }

    private boolean removeOwnChange(String change) {
        boolean isRemoved = ownChanges.remove(change);
        if (isRemoved) {
            tracking.onOwnWriteRemoved(change);
        }
        return isRemoved;
    }

    /** The names that an event has among a client's own changes, if the client has caused it here or at the leader of strong keys. */
    private static List<String> changeNames(EntryEvent event) {
        CacheEntry entry = event.entry();
        return switch (event.kind()) {
            case CREATED, REPLACED -> List.of(entry.revision(), TrackingReport.change(TrackingReport.revision(event.old()), entry.revision()));
            case REMOVED -> List.of(REMOVAL + entry.version(), TrackingReport.change(entry.revision(), ""));
            case EXPIRED, EVICTED -> List.of();
        };
    }

    // ---- for any thread

    /** Refers to this object until tracking ends, so that the keys that a client has read do not retain its closed connection. */
    AtomicReference<@Nullable ClientTracking> handle() {
        return handle;
    }

    private boolean hasEnded() {
        return handle.get() == null;
    }

    void onChange(byte[] key, EntryEvent event) {
        if (noLoop && !client.isAtLeader()) {
            List<String> names = changeNames(event);
            // Later, because the command that made this change may still be running.
            client.connection().channel().eventLoop().execute(() -> client.pushes().afterReply(() -> {
                if (names.stream().noneMatch(this::removeOwnChange)) {
                    invalidate(key);
                }
            }));
        } else {
            invalidate(key);
        }
    }

    /** Each key has a message of its own, so that a client hears of it at once. */
    void invalidate(byte[] key) {
        send(List.of(key));
    }

    /** Tells the client to drop all its copies. */
    void invalidateAll() {
        send(null);
    }

    private void send(@Nullable List<byte[]> keys) {
        if (hasEnded()) {
            return;
        }
        long target = redirect;
        Client to = target == 0 ? client : tracking.client(target);
        if (to != null) {
            if (to.isResp3() || target != 0) {
                to.pushes().add(Push.invalidation(to.isResp3(), keys));
            }
        } else {
            redirectBroken = true;
            if (client.isResp3()) {
                client.pushes().add(Push.brokenRedirect(target));
            }
        }
    }

    /** The words of {@code CLIENT TRACKINGINFO}. */
    List<String> flags() {
        List<String> flags = new ArrayList<>(List.of("on"));
        if (mode != Mode.ALL) {
            flags.add(mode.label);
        }
        Boolean wanted = caching;
        if (wanted != null && !cachingEnds) {
            flags.add(wanted ? "caching-yes" : "caching-no");
        }
        if (noLoop) {
            flags.add("noloop");
        }
        if (redirectBroken) {
            flags.add("broken_redirect");
        }
        return flags;
    }

    /** The first of these prefixes that begins with the other one, or the other way round; null if there is none. */
    static byte @Nullable [] overlapping(List<byte[]> prefixes, byte[] other) {
        for (byte[] one : prefixes) {
            int common = Math.min(one.length, other.length);
            if (Arrays.equals(one, 0, common, other, 0, common)) {
                return one;
            }
        }
        return null;
    }
}
