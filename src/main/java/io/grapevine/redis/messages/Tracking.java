package io.grapevine.redis.messages;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.EntryEvent;
import io.grapevine.cache.EntryListener;
import io.grapevine.cache.Subscription;
import io.grapevine.redis.command.Client;
import io.grapevine.resp.ByteName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which clients have read which keys, and tells them when such a key changes at this node, whichever node wrote it. It follows changes only while
 * clients want that. Thread-safe.
 *
 * <p>A key is remembered before it is read. So a client hears of every change that came after the value that it got.
 */
public final class Tracking implements EntryListener {

    /** Keys of which clients have copies. Past it, clients are told to drop their copies of some. */
    public static final int MAX_KEYS = 1_000_000;

    private final ByteKeyCache cache;
    private final Map<Long, Client> clients;
    /** By the addresses of the keys. */
    private final Map<ByteName, Reader[]> readers = new ConcurrentHashMap<>();
    private final Set<ClientTracking> all = ConcurrentHashMap.newKeySet();
    /** The clients that hear of keys which they have not read. */
    private final PrefixTable<ClientTracking> broadcasts = new PrefixTable<>();
    private volatile int maxKeys = MAX_KEYS;
    /** Where the search for a key to forget goes on. */
    private Iterator<ByteName> oldest = readers.keySet().iterator();
    /** Used under the node's lock. */
    private @Nullable Subscription listening;

    /**
     * A client that has read a key.
     *
     * @param sinceNanos when, by {@link ByteKeyCache#nanos}
     */
    private record Reader(ClientTracking client, long sinceNanos) {}

    /** @param clients all clients of this node by id */
    public Tracking(ByteKeyCache cache, Map<Long, Client> clients) {
        this.cache = cache;
        this.clients = clients;
    }

    @Nullable Client client(long id) {
        return clients.get(id);
    }

    /** Begins to tell a client of changes, or to tell it of more keys. */
    void start(ClientTracking client) {
        cache.atomically(() -> {
            all.add(client);
            client.prefixes().forEach(prefix -> broadcasts.add(prefix, client));
            if (listening == null) {
                listening = cache.listenToAll(this);
            }
            return null;
        });
    }

    /** Forgets a client, if it is tracked. For its event loop. */
    public void stop(Client client) {
        ClientTracking tracked = ClientTracking.of(client);
        if (tracked == null) {
            return;
        }
        client.setTracking(null);
        tracked.end();
        cache.atomically(() -> {
            all.remove(tracked);
            tracked.prefixes().forEach(prefix -> broadcasts.remove(prefix, tracked));
            Subscription running = listening;
            if (all.isEmpty() && running != null) {
                running.close();
                listening = null;
                readers.clear();
            }
            return null;
        });
    }

    // ---- keys that clients have read

    void remember(ClientTracking client, byte[] address) {
        Reader reader = new Reader(client, cache.nanos());
        readers.compute(new ByteName(address), (unused, known) -> known == null ? new Reader[] {reader} : with(known, reader));
        forgetKeysAbove(maxKeys);
    }

    /** Remembers a key after it was read, if it still has the revision that was read. Returns its present revision. */
    String rememberIfUnchanged(ClientTracking client, byte[] address, String revision) {
        return cache.atomically(() -> {
            String present = TrackingReport.revision(cache.peek(address, cache.readNanos()));
            if (present.equals(revision)) {
                remember(client, address);
            }
            return present;
        });
    }

    private static Reader[] with(Reader[] known, Reader reader) {
        Reader[] alive = Arrays.stream(known).filter(one -> one.client() != reader.client() && !one.client().hasEnded()).toArray(Reader[]::new);
        Reader[] more = Arrays.copyOf(alive, alive.length + 1);
        more[alive.length] = reader;
        return more;
    }

    public int maxKeys() {
        return maxKeys;
    }

    public void setMaxKeys(int most) {
        maxKeys = most;
        forgetKeysAbove(most);
    }

    /** Forgets keys for which there is no room. Their readers are told to drop them, as if they had changed. */
    private void forgetKeysAbove(int most) {
        while (readers.size() > most) {
            ByteName key = nextKey();
            Reader[] known = key == null ? null : readers.remove(key);
            if (key != null && known != null) {
                for (Reader one : known) {
                    one.client().invalidate(ByteKeyCache.keyOf(key.bytes()));
                }
            }
        }
    }

    private synchronized @Nullable ByteName nextKey() {
        if (!oldest.hasNext()) {
            oldest = readers.keySet().iterator();
        }
        return oldest.hasNext() ? oldest.next() : null;
    }

    // ---- numbers for INFO

    public int clientCount() {
        return all.size();
    }

    public int keyCount() {
        return readers.size();
    }

    public int prefixCount() {
        return broadcasts.size();
    }

    // ---- on the listener's thread

    @Override
    public void onEvent(EntryEvent event) {
        byte[] key = event.entry().keyBytes();
        takeReaders(event.entry().address(), event.entry().readNanos()).forEach(one -> one.onChange(key, event));
        broadcasts.find(key).forEach(one -> one.onChange(key, event));
    }

    /** Forgets who has read a key before it changed, and returns them. Who has read it since has the new value. */
    private List<ClientTracking> takeReaders(byte[] address, long changedNanos) {
        List<ClientTracking> outdated = new ArrayList<>();
        readers.computeIfPresent(new ByteName(address), (unused, known) -> {
            List<Reader> later = new ArrayList<>();
            for (Reader one : known) {
                if (one.sinceNanos() - changedNanos > 0) {
                    later.add(one);
                } else {
                    outdated.add(one.client());
                }
            }
            return later.isEmpty() ? null : later.toArray(Reader[]::new);
        });
        return outdated;
    }

    /** Nobody knows which keys have changed, so all copies count as outdated. */
    @Override
    public void onLost(long count) {
        readers.clear();
        all.forEach(ClientTracking::invalidateAll);
    }
}
