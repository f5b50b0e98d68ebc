package io.grapevine.strong;

import java.util.ArrayList;
import java.util.List;

/**
 * When the leader's log has reached which index, to express the lag of a node as a time. A count of entries says little: statuses are sent at different moments, so
 * under load every node seems to lack hundreds. The older a sample is, the fewer neighbors it keeps.
 */
final class LogTimeline {

    private static final int MAX_SAMPLES = 512;

    private record Sample(long index, long nanos) {}

    /** In rising order. */
    private final List<Sample> samples = new ArrayList<>();

    /** Notes the end of the leader's log. It can move back when the leader changes. */
    void add(long index, long nanos) {
        while (!samples.isEmpty() && lastIndex() > index) {
            samples.remove(samples.size() - 1);
        }
        if (samples.isEmpty() || lastIndex() < index) {
            if (samples.size() == MAX_SAMPLES) {
                dropEveryOtherOldSample();
            }
            samples.add(new Sample(index, nanos));
        }
    }

    private void dropEveryOtherOldSample() {
        for (int i = MAX_SAMPLES / 2 - 1; i > 0; i -= 2) {
            samples.remove(i);
        }
    }

    void clear() {
        samples.clear();
    }

    /** 0 if there is no sample. */
    long lastIndex() {
        return samples.isEmpty() ? 0 : samples.get(samples.size() - 1).index;
    }

    /** For how long the leader has had more than this index, at least. */
    long lagNanos(long index, long nowNanos) {
        return samples.stream().filter(sample -> sample.index > index).findFirst().map(sample -> nowNanos - sample.nanos).orElse(0L);
    }
}
