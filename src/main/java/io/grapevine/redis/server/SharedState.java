package io.grapevine.redis.server;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.admin.Cluster;
import io.grapevine.cache.redis.HashSlotScans;
import io.grapevine.cache.redis.SharedScripts;
import io.grapevine.redis.command.AtomicSteps;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandStats;
import io.grapevine.redis.command.Loading;
import io.grapevine.redis.command.Monitors;
import io.grapevine.redis.command.RedisCounters;
import io.grapevine.redis.command.RedisSettings;
import io.grapevine.redis.command.SlowLog;
import io.grapevine.redis.messages.Channels;
import io.grapevine.redis.messages.KeyEvents;
import io.grapevine.redis.messages.Tracking;
import io.grapevine.redis.scripts.FunctionRegistry;
import io.grapevine.redis.scripts.ScriptCache;
import io.grapevine.redis.values.ScanCursors;
import io.grapevine.redis.values.WaitingClients;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What the event loops of one Redis port share. Thread-safe.
 *
 * @param clients all connected clients by id, in the order in which they came
 * @param channels who has subscribed to what
 * @param settings what {@code CONFIG SET} has changed
 */
public record SharedState(
        AtomicSteps steps,
        RedisCounters counters,
        ScriptCache scripts,
        FunctionRegistry functions,
        ConcurrentSkipListMap<Long, Client> clients,
        AtomicLong lastClientId,
        Channels channels,
        KeyEvents keyEvents,
        Tracking tracking,
        Map<String, String> settings,
        CommandStats commands,
        SlowLog slowLog,
        Monitors monitors,
        Loading loading,
        Activity activity,
        WaitingClients waiting,
        ScanCursors cursors,
        HashSlotScans hashSlots,
        long startedSeconds) {

    public static SharedState of(ByteKeyCache cache, Cluster cluster, RedisCounters counters, RedisSettings configured) {
        ConcurrentSkipListMap<Long, Client> clients = new ConcurrentSkipListMap<>();
        Channels channels = new Channels(cache);
        AtomicSteps steps = new AtomicSteps(cache);
        WaitingClients waiting = new WaitingClients(cache, steps);
        return new SharedState(steps, counters, new ScriptCache(SharedScripts.of(cache)),
                new FunctionRegistry(SharedScripts.of(cache).libraries(), cluster.nodeName()), clients, new AtomicLong(), channels,
                new KeyEvents(cache, channels, configured.keyspaceEvents()), new Tracking(cache, clients), new ConcurrentHashMap<>(),
                counters.traffic().commands(), counters.traffic().slowLog(), counters.traffic().monitors(), new Loading(cluster),
                new Activity(counters), waiting, new ScanCursors(),
                new HashSlotScans(cache), System.currentTimeMillis() / 1_000);
    }

    /** Shows a client to others no more, and ends all that it waits for. For its event loop. */
    public void forget(Client client) {
        clients.remove(client.id());
        client.cancelSent();
        waiting.forget(client);
        endSubscriptions(client);
    }

    /** Ends what a client has subscribed to, messages, invalidations and the lines of MONITOR alike. For its event loop. */
    void endSubscriptions(Client client) {
        channels.unsubscribe(client);
        tracking.stop(client);
        monitors.remove(client);
    }
}
