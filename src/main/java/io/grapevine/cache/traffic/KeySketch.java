package io.grapevine.cache.traffic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Counts the accesses to any number of keys in a fixed number of rows.
 *
 * <p>When the rows are full, half of them are dropped by threshold sampling (Duffield, Lund and Thorup, "Learn more, sample less", 2005): a row that weighs more than
 * the threshold stays as it is, and a lighter one survives with a probability in proportion to its weight, and then stands for the dropped ones. So hot keys keep their
 * counts, and the sum over any set of keys, such as a prefix, remains unbiased. Not thread-safe.
 */
final class KeySketch {

    /** A key that was sampled less often may be any of millions. */
    private static final int MIN_SAMPLES = 4;
    private static final int KINDS = KeyAccess.values().length;

    private final int maxRows;
    private final RandomGenerator random;
    private final Map<KeyName, Row> rows = new LinkedHashMap<>();

    private static final class Row {

        final KeyName key;
        /** The accesses to this key since it got its row, by {@link KeyAccess}. */
        final double[] own = new double[KINDS];
        /** The same, plus the accesses to dropped keys that the row stands for. */
        final double[] represented = new double[KINDS];
        long sampleCount;
        /** The candidate of a majority vote (Boyer and Moore), and its lead. */
        @Nullable String client;
        double clientLead;
        /** The requests of the candidate since it took the lead. */
        double clientCount;

        Row(KeyName key) {
            this.key = key;
        }

        void vote(@Nullable String by, double weight, double count) {
            if (by != null && by.equals(client)) {
                clientLead += weight;
                clientCount += count;
            } else if (weight > clientLead) {
                client = by;
                clientLead = weight - clientLead;
                clientCount = count;
            } else {
                clientLead -= weight;
            }
        }

        double weight() {
            return requests(represented) + represented[KeyAccess.EVICTION.ordinal()];
        }

        /** Whether the key's own counts say something about the key. */
        boolean isSignificant() {
            double requests = requests(own);
            return requests > 0 && (sampleCount >= MIN_SAMPLES || requests <= sampleCount);
        }

        KeyRate rate(double[] counts, double seconds) {
            double misses = counts[KeyAccess.MISS.ordinal()];
            // A lead of more than half of the votes proves a majority.
            String sender = clientLead > requests(own) / 2 ? client : null;
            return new KeyRate(key, (counts[KeyAccess.HIT.ordinal()] + misses) / seconds, misses / seconds, counts[KeyAccess.WRITE.ordinal()] / seconds,
                    counts[KeyAccess.EVICTION.ordinal()] / seconds, sender, sender == null ? 0 : clientCount / seconds);
        }
    }

    KeySketch(int maxRows, RandomGenerator random) {
        this.maxRows = maxRows;
        this.random = random;
    }

    private static double requests(double[] counts) {
        return counts[KeyAccess.HIT.ordinal()] + counts[KeyAccess.MISS.ordinal()] + counts[KeyAccess.WRITE.ordinal()];
    }

    /** @param weight for how many accesses this sample stands */
    void add(KeyName key, KeyAccess access, int weight, @Nullable String client) {
        Row row = row(key);
        row.own[access.ordinal()] += weight;
        row.represented[access.ordinal()] += weight;
        if (access != KeyAccess.EVICTION) {
            row.sampleCount++;
            row.vote(client, weight, weight);
        }
    }

    /** Adds the rows of another sketch whose keys have a prefix. */
    void addAll(KeySketch other, KeyName prefix) {
        for (Row from : other.rows.values()) {
            if (from.key.startsWith(prefix)) {
                Row row = row(from.key);
                for (int kind = 0; kind < KINDS; kind++) {
                    row.own[kind] += from.own[kind];
                    row.represented[kind] += from.represented[kind];
                }
                row.sampleCount += from.sampleCount;
                row.vote(from.client, from.clientLead, from.clientCount);
            }
        }
    }

    private Row row(KeyName key) {
        Row row = rows.get(key);
        if (row == null) {
            if (rows.size() >= maxRows) {
                shrinkTo(maxRows / 2);
            }
            row = new Row(key);
            rows.put(key, row);
        }
        return row;
    }

    /** Drops rows until about so many are left. */
    void shrinkTo(int count) {
        if (rows.size() <= count) {
            return;
        }
        List<Row> sorted = new ArrayList<>(rows.values());
        sorted.sort(Comparator.comparingDouble(Row::weight).reversed());
        double lightWeight = sorted.stream().mapToDouble(Row::weight).sum();
        int heavyCount = 0;
        while (heavyCount < count - 1 && sorted.get(heavyCount).weight() >= lightWeight / (count - heavyCount)) {
            lightWeight -= sorted.get(heavyCount++).weight();
        }
        double threshold = lightWeight / (count - heavyCount);
        for (Row row : sorted.subList(heavyCount, sorted.size())) {
            double chance = row.weight() / threshold;
            if (random.nextDouble() >= chance) {
                rows.remove(row.key);
            } else if (chance < 1) {
                for (int kind = 0; kind < KINDS; kind++) {
                    row.represented[kind] /= chance;
                }
            }
        }
    }

    /** How often a key was read and written; 0 if it has no row, or was sampled too rarely to tell. */
    long requestCount(KeyName key) {
        Row row = rows.get(key);
        return row == null || !row.isSignificant() ? 0 : Math.round(requests(row.own));
    }

    /** The rates of the keys that were sampled often enough. */
    List<KeyRate> ownRates(double seconds) {
        return rows.values().stream().filter(Row::isSignificant).map(row -> row.rate(row.own, seconds)).toList();
    }

    /** Rates that add up to those of all keys, or of all keys with any prefix. A single one says nothing about its key. */
    List<KeyRate> representativeRates(double seconds) {
        return rows.values().stream().map(row -> row.rate(row.represented, seconds)).toList();
    }
}
