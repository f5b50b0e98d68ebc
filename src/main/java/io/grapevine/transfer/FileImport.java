package io.grapevine.transfer;

import io.grapevine.base.Reason;
import io.grapevine.rdb.RdbFileException;
import io.grapevine.rdb.RdbFileReader;
import io.grapevine.rdb.RdbFileReader.Item;
import io.grapevine.rdb.RdbReader;
import io.grapevine.resp.CommandException;
import io.grapevine.types.HashValue;
import io.grapevine.types.ListValue;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.TypedValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes the keys of a {@code dump.rdb} to a node. It reads the whole file first, so a damaged one changes nothing. */
public final class FileImport {

    private static final long MAX_BATCH_BYTES = 4 << 20;

    private final Path file;
    private final Progress progress;
    private final Problems refusals = new Problems();
    private final SortedMap<Integer, Long> counts = new TreeMap<>();
    private final List<Item> batch = new ArrayList<>();
    private long batchBytes;
    private long doneCount;
    private long expiredCount;

    public FileImport(Path file, Progress progress) {
        this.file = file;
        this.progress = progress;
    }

    /** Reads the file, and says what it has. */
    public void check() {
        try (RdbFileReader reader = RdbFileReader.open(file)) {
            for (Item item = reader.next(); item != null; item = reader.next()) {
                counts.merge(item.database(), 1L, Long::sum);
            }
            progress.say(file + " is intact, and has " + Words.count(Databases.total(counts), "key") + "."
                    + (reader.hasFunctions() ? " Its functions are left out: nodes have no FCALL." : ""));
        } catch (RdbFileException e) {
            throw new TransferException(file + ": " + e.getMessage());
        }
    }

    /** To be called after {@link #check}. Returns whether the node has taken all keys. */
    public boolean run(Connector to, OtherKeys otherKeys) {
        long beganNanos = System.nanoTime();
        try (Side node = Side.open(to); RdbFileReader reader = RdbFileReader.open(file)) {
            prepare(node, otherKeys);
            long evictedBefore = node.sum("stats", "evicted_keys").orElse(0);
            for (Item item = reader.next(); item != null; item = reader.next()) {
                add(node, item);
            }
            writeBatch(node);
            return report(node.sum("stats", "evicted_keys").orElse(0) - evictedBefore, System.nanoTime() - beganNanos);
        } catch (RdbFileException e) {
            throw new TransferException(file + ": " + e.getMessage());
        } catch (IOException e) {
            throw new TransferException(Reason.of(e) + (doneCount > 0 ? ". The copy is incomplete; run it again with --replace" : ""));
        }
    }

    private void prepare(Side node, OtherKeys otherKeys) throws IOException {
        Integer database = node.connector().url().database();
        if (database != null && database != 0) {
            throw new TransferException("the keys of a file keep their databases; allowed: a URL without /" + database);
        }
        otherKeys.check(node, Databases.total(node.keyCounts()));
        node.select(counts.isEmpty() ? 0 : counts.lastKey());
        if (otherKeys == OtherKeys.REMOVE) {
            RespConnection connection = node.shards().get(0);
            Side.must(connection, "FLUSHALL", connection.call("FLUSHALL"));
        }
    }

    private void add(Side node, Item item) throws IOException {
        if (!batch.isEmpty() && (batch.get(0).database() != item.database() || batch.size() >= KeyScan.MAX_BATCH_KEYS || batchBytes > MAX_BATCH_BYTES)) {
            writeBatch(node);
        }
        if (item.deadlineMillis() != 0 && item.deadlineMillis() <= System.currentTimeMillis()) {
            expiredCount++;
        } else {
            batch.add(item);
            batchBytes += item.bytes().length;
        }
    }

    private void writeBatch(Side node) throws IOException {
        node.select(batch.isEmpty() ? 0 : batch.get(0).database());
        List<Item> plain = new ArrayList<>();
        List<Item> sent = new ArrayList<>();
        for (Item item : batch) {
            boolean isRestored = item.form() == RdbFileReader.Form.DUMP && item.bytes().length <= KeyCopier.MAX_DUMP_BYTES;
            (isRestored ? sent : plain).add(item);
            if (isRestored) {
                node.send(item.key(), "RESTORE", item.key(), ttlOf(item), item.bytes(), "REPLACE");
            }
        }
        for (Item item : sent) {
            if (!KeyCopier.readRestore(node, item.database(), item.key(), refusals)) {
                plain.add(item);
            }
        }
        for (Item item : plain) {
            try {
                PlainWriter.write(node, item.key(), ttlOf(item), sink -> passParts(item, sink));
            } catch (KeyRefusal e) {
                refusals.add(item.database(), item.key(), e.reason());
            }
        }
        doneCount += batch.size();
        progress.show("Copying: " + 100 * doneCount / Math.max(1, Databases.total(counts)) + " % of " + Words.count(Databases.total(counts), "key"));
        batch.clear();
        batchBytes = 0;
    }

    private static long ttlOf(Item item) {
        return item.deadlineMillis() == 0 ? 0 : Math.max(1, item.deadlineMillis() - System.currentTimeMillis());
    }

    private static void passParts(Item item, ValuePart.Sink sink) throws IOException, KeyRefusal {
        List<ValuePart> parts = switch (item.form()) {
            case JSON -> List.of(ValuePart.of("JSON.SET", "$", item.bytes()));
            case OF_MODULE -> throw new KeyRefusal("it has the type " + item.module() + " of a module, which cannot be copied");
            case DUMP -> partsOf(item.bytes());
        };
        for (ValuePart part : parts) {
            sink.accept(part);
        }
    }

    private static List<ValuePart> partsOf(byte[] dump) throws KeyRefusal {
        RdbReader read;
        try {
            read = RdbReader.read(dump);
        } catch (CommandException e) {
            throw new KeyRefusal("its value cannot be read: " + e.line());
        }
        List<ValuePart> parts = new ArrayList<>();
        TypedValue value = read.value();
        byte[] text = read.text();
        if (text != null) {
            parts.add(ValuePart.of("SET", (Object) text));
        } else if (value instanceof ListValue list) {
            list.visit(0, list.size(), element -> parts.add(ValuePart.of("RPUSH", (Object) element)));
        } else if (value instanceof SetValue set) {
            set.visit(0, set.size(), member -> parts.add(ValuePart.of("SADD", (Object) member)));
        } else if (value instanceof SortedSetValue sorted) {
            sorted.visit(0, sorted.size(), (member, score) -> parts.add(ValuePart.of("ZADD", PlainReader.score(score), member)));
        } else if (value instanceof HashValue hash) {
            hash.visit(0, hash.size(), (name, field) -> {
                parts.add(ValuePart.of("HSET", name, field));
                if (hash.deadline(name) != HashValue.NEVER) {
                    parts.add(ValuePart.of("HPEXPIREAT", hash.deadline(name), "FIELDS", 1, name));
                }
            });
        } else {
            throw new KeyRefusal("it is a stream of " + Words.bytes(dump.length) + "; allowed in a file: " + Words.bytes(KeyCopier.MAX_DUMP_BYTES)
                    + ". Import it from a running server");
        }
        return parts;
    }

    private boolean report(long evictedCount, long nanos) {
        progress.say("Copied " + Words.count(doneCount - refusals.count(), "key") + " in " + Words.seconds(nanos) + "."
                + (expiredCount > 0 ? " The ttl of " + Words.count(expiredCount, "other key") + " is over." : ""));
        if (refusals.count() > 0) {
            progress.say("The node has not taken " + Words.count(refusals.count(), "key") + ":");
            refusals.lines().forEach(progress::say);
        }
        if (evictedCount > 0) {
            progress.say("The node has evicted " + Words.count(evictedCount, "key") + " meanwhile: raise cache.maxBytes.");
        }
        return refusals.count() == 0 && evictedCount == 0;
    }
}
