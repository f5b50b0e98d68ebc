package io.grapevine.transfer;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Looks at the commands that a Redis has run and at a sample of its keys, and says what would not work on a node. It changes nothing. */
final class ImportCheck {

    private static final int SAMPLE_KEYS = 10_000;
    private static final int MAX_KEY_BYTES = 1_024;
    /** What an entry counts at a node beside what {@code MEMORY USAGE} of Redis says. */
    private static final int ADDED_BYTES = 100;
    private static final Set<String> TYPES = Set.of("none", "string", "hash", "list", "set", "zset", "stream", "ReJSON-RL");
    /** Replicas, sentinels and operators send these, and not programs. */
    private static final Set<String> OF_OPERATION = Set.of("acl", "bgrewriteaof", "bgsave", "client", "cluster", "command", "commandlog", "config", "debug", "failover",
            "latency", "lolwut", "migrate", "module", "monitor", "psync", "replconf", "replicaof", "save", "shutdown", "slaveof", "slowlog", "sync");
    private static final Set<String> NEEDING_ORDER = Set.of("blmove", "blmpop", "blpop", "brpop", "brpoplpush", "bzmpop", "bzpopmax", "bzpopmin", "eval", "evalsha",
            "getdel", "hincrby", "hsetnx", "incr", "incrby", "lmove", "lmpop", "lpop", "msetnx", "rpop", "rpoplpush", "setnx", "spop", "watch", "xreadgroup", "zmpop",
            "zpopmax", "zpopmin");

    private final Side source;
    private final Side node;
    private final Databases databases;
    private final OtherKeys otherKeys;
    private final Progress progress;
    private final Problems unfit = new Problems();
    private Map<String, String> limits = Map.of();
    private long sampledCount;

    ImportCheck(Side source, Side node, Databases databases, OtherKeys otherKeys, Progress progress) {
        this.source = source;
        this.node = node;
        this.databases = databases;
        this.otherKeys = otherKeys;
        this.progress = progress;
    }

    /** Returns false if a command is missing, a key is unfit or the memory is too small. */
    boolean run() throws IOException {
        limits = node.info("server").get(0);
        SortedMap<Integer, Long> counts = databases.ofSource(source);
        long total = Databases.total(counts);
        progress.say(source + " has " + Words.count(total, "key") + (counts.size() > 1 ? " in the databases " + String.join(", ", counts.keySet().stream().map(String::valueOf).toList()) : "")
                + (source.shards().size() > 1 ? ", on " + source.shards().size() + " shards." : "."));
        boolean hasCommands = checkCommands();
        double bytes = 0;
        for (Map.Entry<Integer, Long> database : counts.entrySet()) {
            node.select(databases.destinationOf(database.getKey()));
            bytes += database.getValue() * sample(database.getKey(), 100 + SAMPLE_KEYS * database.getValue() / total);
        }
        if (unfit.count() > 0) {
            progress.say("Of " + Words.count(sampledCount, "key") + " that were looked at, the node cannot take " + unfit.count() + ":");
            unfit.lines().forEach(progress::say);
        }
        return checkMemory(bytes) && hasCommands && unfit.count() == 0;
    }

    private boolean checkCommands() throws IOException {
        Set<String> used = new TreeSet<>();
        source.info("commandstats").forEach(fields -> fields.forEach((name, counts) -> {
            if (name.startsWith("cmdstat_") && !counts.startsWith("calls=0,")) {
                used.add(name.substring("cmdstat_".length()).split("\\|", 2)[0]);
            }
        }));
        if (used.isEmpty()) {
            progress.say("The source does not report which commands it has run (INFO commandstats).");
        }
        Set<String> missing = new TreeSet<>();
        for (String command : used) {
            if (!OF_OPERATION.contains(command) && node.shards().get(0).call("COMMAND", "INFO", command).item(0).isNull()) {
                missing.add(command);
            }
        }
        if (!used.isEmpty()) {
            progress.say(missing.isEmpty() ? "The node supports all commands"
                    + " that the source has run." : "The node lacks commands that the source has run: " + String.join(", ", missing) + ".");
        }
        used.retainAll(NEEDING_ORDER);
        if (!limits.getOrDefault("grapevine_strong_keys", "").equals("all")) {
            progress.say((used.isEmpty() ? "Locks by SET NX need" : "It has run " + String.join(", ", used) + ". Queues, locks and ids need")
                    + " strong keys. Unless you know all their prefixes, set redis.strong to true on all nodes.");
        }
        return missing.isEmpty();
    }

    /** Returns how many bytes a key of the database takes at a node, on average. */
    private double sample(int database, long wanted) throws IOException {
        KeyScan scan = new KeyScan(source, database);
        long count = 0;
        long bytes = 0;
        for (List<byte[]> keys = scan.next(KeyScan.MAX_BATCH_KEYS); !keys.isEmpty() && count < wanted; keys = scan.next(KeyScan.MAX_BATCH_KEYS)) {
            for (byte[] key : keys) {
                source.send(key, "TYPE", key);
                source.send(key, "MEMORY", "USAGE", key);
            }
            String[] types = new String[keys.size()];
            long[] sizes = new long[keys.size()];
            for (int i = 0; i < keys.size(); i++) {
                types[i] = source.next().text();
                ServerReply usage = source.next();
                sizes[i] = usage.isError() || usage.isNull() ? 0 : usage.number();
                bytes += sizes[i] + ADDED_BYTES;
            }
            for (int i = 0; i < keys.size(); i++) {
                judge(database, keys.get(i), types[i], sizes[i]);
            }
            count += keys.size();
        }
        sampledCount += count;
        return (double) bytes / Math.max(1, count);
    }

    private void judge(int database, byte[] key, String type, long bytes) throws IOException {
        long maxValueBytes = limit("grapevine_max_value_bytes");
        if (key.length == 0 || key.length > MAX_KEY_BYTES) {
            unfit.add(database, key, "its name has " + key.length + " bytes; allowed: 1 to " + MAX_KEY_BYTES);
        } else if (!TYPES.contains(type)) {
            unfit.add(database, key, "it has the type " + type + ", which cannot be copied");
        } else if (type.equals("string") && bytes > maxValueBytes) {
            ServerReply length = source.call(key, "STRLEN", key);
            if (!length.isError() && length.number() > maxValueBytes) {
                unfit.add(database, key, "its value has " + length.number() + " bytes; allowed: " + maxValueBytes + " (cache.maxValueBytes)");
            }
        } else if (bytes / 2 > limit("grapevine_max_collection_bytes") && !type.equals("string")) {
            unfit.add(database, key, "it takes " + Words.bytes(bytes) + " there, which is far more than cache.maxCollectionBytes");
        } else if (type.equals("stream") && limits.getOrDefault("grapevine_strong_keys", "").equals("none")
                && !source.call(key, "XINFO", "GROUPS", key).items().isEmpty()) {
            unfit.add(database, key, "it is a stream with consumer groups, which needs a strong key (redis.strong)");
        }
    }

    private long limit(String field) {
        return Long.parseLong(limits.getOrDefault(field, Long.toString(Long.MAX_VALUE)));
    }

    private boolean checkMemory(double bytes) throws IOException {
        long room = node.sum("memory", "maxmemory").orElse(0);
        room = limits.getOrDefault("grapevine_strong_keys", "").equals("all") ? room / 8 * 7 : room;
        room -= otherKeys == OtherKeys.KEEP ? node.sum("memory", "used_memory").orElse(0) : 0;
        progress.say("The keys need about " + Words.bytes(bytes) + " on each node, which has room for " + Words.bytes(room) + (bytes <= room ? "." : ": raise cache.maxBytes."));
        return bytes <= room;
    }
}
