package io.grapevine.tools.trial;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Creates values of all types, renews them, lets them expire or removes them, and creates them again under the same
 * key. It goes on reading the last value of each key, because a node that has missed all this may return much later.
 */
final class RecreatedValues implements Workload {

    private static final int CHANGING_KEYS = 8;
    /** Past it, a random one is removed. So most are read for about a minute, and some for many. */
    private static final int MAX_RESTING_KEYS = 64;
    private static final int MIN_WRITES = 4;
    private static final int MAX_WRITES = 14;
    private static final long ENDING_TTL_MILLIS = 100;
    private static final long SHORT_TTL_MILLIS = 2_000;
    private static final long LONG_TTL_MILLIS = 3_600_000;
    /** The writes to a key are spread over some seconds, so that a fault begins or ends between them. */
    private static final long MAX_PAUSE_NANOS = 600_000_000L;
    /** A value that expires sooner than this gets no more writes. */
    private static final long WRITE_NANOS = 500_000_000L;

    private static final class Story {
        final TrackedValue value;
        int writesLeft;
        long nextNanos = System.nanoTime();
        boolean isNew;
        boolean hasLongTtl;

        Story(TrackedValue value, int writeCount) {
            this.value = value;
            this.writesLeft = writeCount;
        }
    }

    private final ClientContext client;
    private final List<Story> changing = new ArrayList<>();
    private final List<TrackedValue> resting = new ArrayList<>();
    private long createdCount;

    RecreatedValues(ClientContext client) {
        this.client = client;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        if (changing.size() < CHANGING_KEYS) {
            TrackedValue value = new TrackedValue("recreated/", client, ++createdCount, ValueType.draw(random),
                    this::judge);
            changing.add(new Story(value, random.nextInt(MIN_WRITES, MAX_WRITES + 1)));
        }
        // The key of a write without an answer would be given up.
        if (pipeline.ending().stays()) {
            List.copyOf(changing).forEach(story -> advance(story, pipeline, random));
        }
        if (!resting.isEmpty()) {
            read(resting.get(random.nextInt(resting.size())), pipeline);
        }
    }

    @Override
    public void addLastReads(Pipeline pipeline) {
        changing.forEach(story -> read(story.value, pipeline));
        resting.forEach(value -> read(value, pipeline));
    }

    private void advance(Story story, Pipeline pipeline, SplittableRandom random) {
        TrackedValue value = story.value;
        long nowNanos = System.nanoTime();
        if (value.isLost()) {
            changing.remove(story);
            client.lost().add(value.key());
        } else if (value.isWritableAt(pipeline.node()) && nowNanos - story.nextNanos >= 0) {
            story.nextNanos = nowNanos + random.nextLong(MAX_PAUSE_NANOS);
            if (value.isEmpty()) {
                value.add(pipeline);
                story.isNew = true;
                story.hasLongTtl = false;
            } else if (!value.isLiveAt(nowNanos + WRITE_NANOS) || !story.isNew && random.nextInt(4) == 0) {
                read(value, pipeline);
            } else if (story.writesLeft-- > 0) {
                change(story, pipeline, random);
            } else if (!story.hasLongTtl) {
                expire(story, pipeline, LONG_TTL_MILLIS);
            } else {
                retire(story, random);
            }
        }
    }

    private void change(Story story, Pipeline pipeline, SplittableRandom random) {
        // Most values get a TTL first.
        int choice = random.nextInt(story.isNew ? 5 : 10);
        story.isNew = false;
        if (choice < 2) {
            expire(story, pipeline, LONG_TTL_MILLIS);
        } else if (choice < 4) {
            expire(story, pipeline, SHORT_TTL_MILLIS);
        } else if (choice < 6 && story.value.canGrow()) {
            story.value.add(pipeline);
        } else if (choice < 9) {
            expire(story, pipeline, ENDING_TTL_MILLIS);
        } else {
            story.value.remove(pipeline);
        }
    }

    private static void expire(Story story, Pipeline pipeline, long millis) {
        story.value.expire(pipeline, millis);
        story.hasLongTtl = millis == LONG_TTL_MILLIS;
    }

    private void retire(Story story, SplittableRandom random) {
        changing.remove(story);
        if (resting.size() == MAX_RESTING_KEYS) {
            client.lost().add(resting.remove(random.nextInt(resting.size())).key());
        }
        resting.add(story.value);
    }

    private static void read(TrackedValue value, Pipeline pipeline) {
        if (value.isReadableAt(pipeline.node())) {
            value.read(pipeline);
        }
    }

    private void judge(Sighting sighting) {
        client.judges().nothingReturns().onSighting(sighting);
        client.judges().renewals().onSighting(sighting);
    }
}
