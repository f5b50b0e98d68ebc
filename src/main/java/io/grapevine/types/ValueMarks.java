package io.grapevine.types;

import io.grapevine.base.ValueId;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the {@link ValueId} of a value among its {@link Writers}. A <em>mark</em> is a writer with a reserved run that
 * no cell refers to.
 *
 * <pre>
 * since          run   last write        meaning
 * 2              -2    a timestamp - 1   the first beginning. Without this mark, it is the first write of all
 * 3              -3    a timestamp       the creation. Without this mark, it is the last beginning
 * 4              -3    a timestamp       the first creation, unless that follows from the other marks
 * a timestamp    -3    the same          a further beginning
 * a timestamp    -4    the same          a beginning by a put, which has ended all earlier values
 * a timestamp    -5    the same          the values that began up to then have ended
 * a TTL's id     -6    the same          that TTL has run out
 * </pre>
 *
 * So a value that one change has created under an unused key has no mark, like those in older files.
 */
final class ValueMarks {

    private static final Writer BEFORE_FIRST = new Writer(2, -2);
    private static final long BEGINNING = -3;
    private static final long PUT = -4;
    private static final long ENDED = -5;
    private static final long EXPIRED = -6;

    // These two cannot be mistaken for beginnings, because they would come before the first one.
    private static final Writer CREATED = new Writer(3, BEGINNING);
    private static final Writer FIRST_CREATED = new Writer(4, BEGINNING);

    private ValueMarks() {}

    static boolean isMark(long run) {
        return run >= EXPIRED && run <= BEFORE_FIRST.run();
    }

    /** @param isEmpty whether the value is a tombstone, which alone can end its own value */
    static ValueId read(Writers writers, boolean isEmpty) {
        int marked = writers.indexOf(BEFORE_FIRST);
        long first = marked >= 0 ? writers.last(marked) + 1 : firstWrite(writers);
        List<Long> beginnings = new ArrayList<>(List.of(first));
        List<Long> expiredTtls = new ArrayList<>(0);
        long began = first;
        long firstRun = 0;
        long put = 0;
        long ended = 0;
        for (int i = 0; i < writers.size(); i++) {
            long since = writers.since(i);
            long run = writers.run(i);
            if (run == ENDED) {
                ended = since;
            } else if (run == EXPIRED) {
                expiredTtls.add(since);
            } else if (run == BEGINNING || run == PUT) {
                put = run == PUT && since >= first ? since : put;
                if (since > began) {
                    began = since;
                    beginnings.add(since);
                }
            } else if (since == first) {
                firstRun = run;
            }
        }
        long endedUntil = Math.min(Math.max(ended, put - 1), isEmpty ? began : began - 1);
        long created = lastOr(writers, CREATED, began);
        long firstCreated = lastOr(writers, FIRST_CREATED, impliedFirstCreation(beginnings, created));
        return new ValueId(beginnings, firstRun, put > 0, endedUntil, expiredTtls, firstCreated, created);
    }

    private static long lastOr(Writers writers, Writer mark, long otherwise) {
        int index = writers.indexOf(mark);
        return index < 0 ? otherwise : writers.last(index);
    }

    private static long impliedFirstCreation(List<Long> beginnings, long created) {
        return beginnings.size() == 1 ? created : beginnings.get(0);
    }

    /** Returns the writers with the marks of this id instead of their own. */
    static Writers write(Writers writers, ValueId id) {
        Writers marked = without(writers);
        // Successive values can have these marks in common. The first mark tells them apart.
        boolean hasPredecessor =
                id.endedUntil() > 0 && !id.isExclusive() || !id.expiredTtls().isEmpty();
        if ((hasPredecessor || id.firstBegan() != firstWrite(writers)) && id.firstBegan() > BEFORE_FIRST.since()) {
            marked = with(marked, BEFORE_FIRST, id.firstBegan() - 1);
        }
        if (id.created() != id.began()) {
            marked = with(marked, CREATED, id.created());
        }
        if (id.firstCreated() != impliedFirstCreation(id.beginnings(), id.created())) {
            marked = with(marked, FIRST_CREATED, id.firstCreated());
        }
        for (long beginning : id.beginnings()) {
            if (id.isExclusive() && beginning == id.began()) {
                marked = with(marked, PUT, beginning);
            } else if (beginning != id.firstBegan()) {
                marked = with(marked, BEGINNING, beginning);
            }
        }
        if (id.endedUntil() > (id.isExclusive() ? id.began() - 1 : 0)) {
            marked = with(marked, ENDED, id.endedUntil());
        }
        for (long ttl : id.expiredTtls()) {
            marked = with(marked, EXPIRED, ttl);
        }
        return marked;
    }

    static Writers without(Writers writers) {
        boolean[] isRun = new boolean[writers.size()];
        for (int i = 0; i < isRun.length; i++) {
            isRun[i] = !isMark(writers.run(i));
        }
        return writers.only(isRun);
    }

    /** The timestamp of the first write of any run. */
    static long firstWrite(Writers writers) {
        for (int i = 0; i < writers.size(); i++) {
            if (!isMark(writers.run(i)) && !EndedRuns.isWriter(writers.since(i), writers.run(i))) {
                return writers.since(i);
            }
        }
        return 1;
    }

    private static Writers with(Writers writers, long run, long timestamp) {
        return with(writers, new Writer(timestamp, run), timestamp);
    }

    private static Writers with(Writers writers, Writer mark, long last) {
        return writers.join(new Writers(new Writer[] {mark}, new long[] {Math.max(mark.since(), last)}));
    }
}
