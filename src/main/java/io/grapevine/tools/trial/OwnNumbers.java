package io.grapevine.tools.trial;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** Counts at any node, in counters and in collections, and reads what it has counted at others. The numbers of each client have a range of their own. */
final class OwnNumbers implements Workload {

    private static final long RANGE = 1_000_000;
    /** Then it begins anew: collections get no larger. */
    private static final int MOST = 100;

    private enum Kind {
        COUNTER, FIELD, SCORE, LENGTH;

        private static final List<Kind> ALL = List.of(values());
    }

    private static final class Count {

        private final Kind kind;
        private final OwnedKey key;
        private long value;

        Count(Kind kind, OwnedKey key) {
            this.kind = kind;
            this.key = key;
        }
    }

    private final ClientContext client;
    private final String space;
    private final Count[] counts = new Count[Kind.ALL.size()];
    private long made;

    /** @param space the beginning of the keys */
    OwnNumbers(ClientContext client, String space) {
        this.client = client;
        this.space = space;
        for (Kind kind : Kind.ALL) {
            renew(kind);
        }
    }

    private void renew(Kind kind) {
        counts[kind.ordinal()] = new Count(kind, new OwnedKey(space + "count/" + client.name() + "." + ++made));
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        Kind kind = Kind.ALL.get(random.nextInt(Kind.ALL.size()));
        if (counts[kind.ordinal()].key.isLost() || counts[kind.ordinal()].key.version() >= MOST) {
            client.lost().add(counts[kind.ordinal()].key.name());
            renew(kind);
        }
        Count count = counts[kind.ordinal()];
        boolean isWrite = count.key.version() == 0 || random.nextInt(3) > 0;
        if (isWrite) {
            boolean isFirst = count.key.next() == 1;
            long step = isFirst && kind != Kind.LENGTH ? client.number() * RANGE + 1 : 1;
            count.value += step;
            pipeline.add(command(count, write(count, step), true));
        } else {
            pipeline.add(command(count, read(count), false));
        }
    }

    private List<String> write(Count count, long step) {
        String key = count.key.name();
        return switch (count.kind) {
            case COUNTER -> step == 1 ? List.of("INCR", key) : List.of("INCRBY", key, Long.toString(step));
            case FIELD -> List.of("HINCRBY", key, "n", Long.toString(step));
            case SCORE -> List.of("ZINCRBY", key, Long.toString(step), "n");
            case LENGTH -> List.of("RPUSH", key, client.name() + "." + count.key.version());
        };
    }

    private static List<String> read(Count count) {
        String key = count.key.name();
        return switch (count.kind) {
            case COUNTER -> List.of("GET", key);
            case FIELD -> List.of("HGET", key, "n");
            case SCORE -> List.of("ZSCORE", key, "n");
            case LENGTH -> List.of("LLEN", key);
        };
    }

    private Command command(Count count, List<String> words, boolean isWrite) {
        String expected = Long.toString(count.value);
        long least = client.number() * RANGE;
        // A node that lacks the first step, and may lack it, counts from 0.
        Predicate<Reply> fits = reply -> reply.equals(Reply.NOTHING) || !reply.isError() && isBetween(reply.text(), least, least + RANGE)
                || !reply.isError() && isBetween(reply.text(), 0, MOST);
        return new Command(words, "a number from " + least + " to " + (least + RANGE) + ", or up to " + MOST, fits, call -> {
            Reply reply = call.reply();
            if (reply != null) {
                client.judges().seenEverywhere().onSeen(count.key, call, expected, reply.text(), true);
            }
            if (isWrite && reply == null) {
                count.key.lose();
            } else if (isWrite) {
                count.key.onWritten(call);
            }
        });
    }

    @Override
    public List<Remaining> remaining() {
        return Arrays.stream(counts).filter(count -> !count.key.isLost() && count.key.version() > 0)
                .map(count -> new Remaining(count.key, read(count), Long.toString(count.value))).toList();
    }

    private static boolean isBetween(String text, long least, long most) {
        try {
            long number = Long.parseLong(text);
            return number >= least && number <= most;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
