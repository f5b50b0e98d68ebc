package io.grapevine.cache.traffic;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the prefixes of keys, and adds up what the keys of each take.
 *
 * <p>A prefix ends behind a separator such as {@code :} or {@code /}, or where a number follows a word. Most prefixes found in this way contain an ID and have a single key.
 * So the tree follows a key only as far as another key has gone, and drops its lighter half when it is full. The figures of a prefix include those of the longer ones, so
 * nothing is lost with a dropped branch but its details. Not thread-safe.
 */
public final class PrefixTree {

    /** With more nodes, the lighter half is dropped. */
    static final int MAX_NODES = 4_096;
    private static final int MAX_DEPTH = 8;
    private static final int MAX_PREFIX_BYTES = 128;
    private static final int MAX_CHILDREN = 8;
    private static final String SEPARATORS = ":/|._-#";
    private static final int MIN_WORD_LETTERS = 3;
    /** From which share of all bytes, requests or evictions a prefix is listed: on the first level, below it, and if only one key is known to have it. */
    private static final double MIN_SHARE = 0.001;
    private static final double MIN_CHILD_SHARE = 0.01;
    private static final double MIN_SINGLE_SHARE = 0.05;

    private final KeyName scope;
    private final Node root;
    private int nodeCount;

    /** What is known of one key, or of all that a node has got. */
    private static final class Figures {

        long sampleCount;
        double keys;
        double keysWithoutTtl;
        double bytes;
        double bytesWithoutTtl;
        double strongBytes;
        double reads;
        double misses;
        double writes;
        double evictions;

        void add(Figures other) {
            sampleCount += other.sampleCount;
            keys += other.keys;
            keysWithoutTtl += other.keysWithoutTtl;
            bytes += other.bytes;
            bytesWithoutTtl += other.bytesWithoutTtl;
            strongBytes += other.strongBytes;
            reads += other.reads;
            misses += other.misses;
            writes += other.writes;
            evictions += other.evictions;
        }
    }

    /** @param isLarge whether the key gets a node of its own */
    private record Sample(KeyName key, Figures figures, boolean isLarge) {}

    private static final class Node {

        final KeyName prefix;
        final boolean isKey;
        final Figures figures = new Figures();
        final Map<KeyName, Node> children = new HashMap<>(2);
        /** The only sample so far, which goes on to a child when a second one arrives. */
        @Nullable Sample waiting;

        Node(KeyName prefix, boolean isKey) {
            this.prefix = prefix;
            this.isKey = isKey;
        }
    }

    /** @param scope the prefix of all keys that count; others are ignored */
    public PrefixTree(KeyName scope) {
        this.scope = scope;
        this.root = new Node(scope, false);
    }

    /**
     * Adds an entry. All entries have to be added before the first rate.
     *
     * @param weight for how many entries it stands
     * @param isLarge whether the key may be listed by its whole name
     */
    public void addEntry(KeyName key, double weight, long bytes, boolean hasTtl, boolean isStrong, boolean isLarge) {
        Figures figures = new Figures();
        figures.sampleCount = 1;
        figures.keys = weight;
        figures.bytes = weight * bytes;
        figures.keysWithoutTtl = hasTtl ? 0 : figures.keys;
        figures.bytesWithoutTtl = hasTtl ? 0 : figures.bytes;
        figures.strongBytes = isStrong ? figures.bytes : 0;
        add(new Sample(key, figures, isLarge));
        if (nodeCount > MAX_NODES) {
            prune();
        }
    }

    /** Adds a row of a {@linkplain KeyTraffic#keySample sample of keys}. */
    public void addRate(KeyRate rate) {
        Figures figures = new Figures();
        figures.sampleCount = 1;
        figures.reads = rate.reads();
        figures.misses = rate.misses();
        figures.writes = rate.writes();
        figures.evictions = rate.evictions();
        add(new Sample(rate.key(), figures, false));
    }

    private void add(Sample sample) {
        if (sample.key().startsWith(scope)) {
            root.figures.add(sample.figures());
            passDown(root, 0, sample);
        }
    }

    private void passDown(Node parent, int depth, Sample sample) {
        Node child = childFor(parent, depth, sample);
        if (child == null) {
            return;
        }
        child.figures.add(sample.figures());
        Sample waiting = child.waiting;
        if (child.figures.sampleCount == 1 && !sample.isLarge()) {
            child.waiting = sample;
        } else if (!child.isKey) {
            child.waiting = null;
            if (waiting != null) {
                passDown(child, depth + 1, waiting);
            }
            passDown(child, depth + 1, sample);
        }
    }

    /** Finds or creates the node of the next longer prefix of a key; null if the key has none. */
    private @Nullable Node childFor(Node parent, int depth, Sample sample) {
        byte[] key = sample.key().bytes();
        int end = depth < MAX_DEPTH ? prefixEnd(key, parent.prefix.bytes().length) : -1;
        KeyName name = end < 0 ? sample.key() : new KeyName(sample.key().database(), Arrays.copyOf(key, end));
        Node child = parent.children.get(name);
        if (child == null && (end >= 0 || sample.isLarge())) {
            child = new Node(name, end < 0);
            parent.children.put(name, child);
            nodeCount++;
        }
        return child != null && child.isKey == end < 0 ? child : null;
    }

    /** The length of the shortest prefix that is longer than {@code from} and shorter than the key; -1 if there is none. */
    private static int prefixEnd(byte[] key, int from) {
        int letters = 0;
        for (int end = from + 1; end < Math.min(key.length, MAX_PREFIX_BYTES); end++) {
            byte last = key[end - 1];
            letters = last >= 'a' && last <= 'z' || last >= 'A' && last <= 'Z' ? letters + 1 : 0;
            if (SEPARATORS.indexOf(last) >= 0 || letters == end - from && letters >= MIN_WORD_LETTERS && key[end] >= '0' && key[end] <= '9') {
                return end;
            }
        }
        return -1;
    }

    private void prune() {
        List<Node> all = new ArrayList<>();
        collect(root, all);
        double[] weights = all.stream().mapToDouble(node -> node.figures.bytes).sorted().toArray();
        nodeCount = dropUpTo(root, weights[weights.length / 2]);
    }

    private static void collect(Node parent, List<Node> into) {
        for (Node child : parent.children.values()) {
            into.add(child);
            collect(child, into);
        }
    }

    /** Returns how many nodes are left below the parent. */
    private static int dropUpTo(Node parent, double bytes) {
        parent.children.values().removeIf(child -> child.figures.bytes <= bytes);
        int count = 0;
        for (Node child : parent.children.values()) {
            count += 1 + dropUpTo(child, bytes);
        }
        return count;
    }

    int nodeCount() {
        return nodeCount;
    }

    /** The whole scope, with at most {@code limit} prefixes as its children. */
    public PrefixUsage usage(int limit) {
        return usage(root, limit, MIN_SHARE);
    }

    private PrefixUsage usage(Node node, int limit, double minShare) {
        List<PrefixUsage> children = node.children.values().stream()
                .map(PrefixTree::longestEquivalent)
                .filter(child -> share(child) >= (child.figures.sampleCount > 1 || child.isKey ? minShare : MIN_SINGLE_SHARE))
                .sorted(Comparator.comparingDouble(this::share).reversed().thenComparing(child -> child.prefix))
                .limit(limit)
                .map(child -> usage(child, MAX_CHILDREN, MIN_CHILD_SHARE))
                .sorted(Comparator.comparingLong(PrefixUsage::bytes).reversed())
                .toList();
        Figures sum = node.figures;
        return new PrefixUsage(node.prefix, node.isKey, Math.round(sum.keys), Math.round(sum.keysWithoutTtl), Math.round(sum.bytes), Math.round(sum.bytesWithoutTtl),
                Math.round(sum.strongBytes), sum.reads, sum.misses, sum.writes, sum.evictions, children);
    }

    /** Skips to the longest prefix that all keys of a node have. */
    private static Node longestEquivalent(Node node) {
        Node child = node.children.size() == 1 ? node.children.values().iterator().next() : null;
        return child != null && child.figures.sampleCount == node.figures.sampleCount ? longestEquivalent(child) : node;
    }

    /** The highest of a node's shares of all bytes, requests and evictions. */
    private double share(Node node) {
        Figures part = node.figures;
        Figures all = root.figures;
        return Math.max(ratio(part.bytes, all.bytes), Math.max(ratio(part.reads + part.writes, all.reads + all.writes), ratio(part.evictions, all.evictions)));
    }

    private static double ratio(double part, double whole) {
        return whole > 0 ? part / whole : 0;
    }
}
