package io.grapevine.tools.trial;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

/** Removes the keys that a client has given up, when no command on them can still be on its way. */
final class LostKeys implements Workload {

    static final long SURELY_OVER_NANOS = 60_000_000_000L;
    /** Past it, the oldest stay until the end of the trial. */
    private static final int MAX_KEYS = 10_000;

    private record LostKey(String key, long sinceNanos) {}

    private final List<String> sources;
    private final Deque<LostKey> keys = new ArrayDeque<>();

    /** @param sources the beginnings of keys that are in no list of a node */
    LostKeys(List<String> sources) {
        this.sources = sources;
    }

    void add(String key) {
        keys.addLast(new LostKey(key, System.nanoTime()));
        if (keys.size() > MAX_KEYS) {
            keys.removeFirst();
        }
    }

    @Override
    public List<String> leftovers() {
        return keys.stream().map(LostKey::key).filter(key -> sources.stream().anyMatch(key::startsWith)).toList();
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        LostKey oldest = keys.peekFirst();
        if (oldest != null && System.nanoTime() - oldest.sinceNanos > SURELY_OVER_NANOS) {
            keys.removeFirst();
            pipeline.add(new Command(List.of("DEL", oldest.key), "0 or 1", reply -> reply.text().equals("0") || reply.text().equals("1"), call -> {}));
        }
    }
}
