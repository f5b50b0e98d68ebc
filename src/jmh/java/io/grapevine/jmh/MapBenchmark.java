package io.grapevine.jmh;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.store.block.Key;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures reads, writes and merges in a filled map. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 20, time = 250, timeUnit = TimeUnit.MILLISECONDS)
@Fork(value = 1, jvmArgs = "-Xmx2g")
public class MapBenchmark {

    @Param({"10000", "1000000"})
    private int entries;

    private FilledMap filled = new FilledMap(0);
    private Key[] missing = {};
    private byte[][] blocks = {};
    private Dot[] live = {};
    private Origin other = Origin.random(new SplittableRandom(2));
    private long number;

    /** Runs before each benchmark method, so that none sees changes made by another. */
    @Setup
    public void fill() {
        filled = new FilledMap(entries);
        missing = new Key[entries];
        blocks = new byte[entries][];
        live = new Dot[entries];
        for (int i = 0; i < entries; i++) {
            missing[i] = filled.key(entries + i);
            blocks[i] = filled.blockAt(i);
            Entry entry = filled.map.live(filled.keyAt(i));
            if (entry == null) {
                throw new IllegalStateException("not filled");
            }
            live[i] = entry.dot();
        }
        number = 0;
    }

    @Benchmark
    public @Nullable Entry get() {
        return filled.map.get(filled.keyAt(filled.anyNumber()), FilledMap.NOW.nanos());
    }

    @Benchmark
    public @Nullable Entry getMiss() {
        return filled.map.get(missing[filled.anyNumber()], FilledMap.NOW.nanos());
    }

    /** Overwrites an existing entry. */
    @Benchmark
    public MapChange put() {
        return filled.map.put(FilledMap.NOW, filled.keyAt(filled.anyNumber()), FilledMap.TYPE, filled.value, VersionedEntry.FOREVER);
    }

    /** Puts a new key, and removes it again. */
    @Benchmark
    public @Nullable MapChange putAndRemove() {
        Key key = missing[filled.anyNumber()];
        filled.map.put(FilledMap.NOW, key, FilledMap.TYPE, filled.value, VersionedEntry.FOREVER);
        return filled.map.remove(FilledMap.NOW, key);
    }

    /** Merges a write of another node that replaces an existing entry. */
    @Benchmark
    public OrMap.Merge merge() {
        int at = filled.anyNumber();
        Dot dot = new Dot(other, ++number);
        long timestamp = (FilledMap.NOW.wallMillis() + 1_000_000 << 16) + number;
        List<Dot> kills = List.of(live[at]);
        live[at] = dot;
        return filled.map.merge(FilledMap.NOW, new VersionedEntry(dot, timestamp, VersionedEntry.FOREVER, blocks[at]), kills);
    }

    /** Merges a known write, as if a datagram had arrived twice. */
    @Benchmark
    public OrMap.Merge mergeKnown() {
        int at = filled.anyNumber();
        return filled.map.merge(FilledMap.NOW, new VersionedEntry(live[at], 1, VersionedEntry.FOREVER, blocks[at]), List.of());
    }
}
