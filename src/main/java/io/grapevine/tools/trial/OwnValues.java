package io.grapevine.tools.trial;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Writes and removes plain values at any node, and reads them at others. */
final class OwnValues implements Workload {

    private static final int KEYS = 4;
    private static final int[] SIZES = {0, 0, 0, 10, 100, 100, 2_000, 40_000};
    /** Of so many pipelines, one may have a long value: a hundred of them would fill the buffers on the way. */
    private static final int MOST_IN_ALL = 50_000;

    private final ClientContext client;
    private final OwnedKey[] keys = new OwnedKey[KEYS];
    /** What each key has to show now; empty for nothing. */
    private final String[] values = new String[KEYS];
    private long made;
    private int latest;

    OwnValues(ClientContext client) {
        this.client = client;
        for (int i = 0; i < KEYS; i++) {
            renew(i);
        }
    }

    private void renew(int index) {
        keys[index] = new OwnedKey(client.keys().plain() + "value/" + client.name() + "." + ++made);
        values[index] = "";
    }

    @Override
    public boolean isFor(Form form) {
        return true;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        int index = random.nextBoolean() ? latest : random.nextInt(KEYS);
        if (keys[index].isLost()) {
            client.lost().add(keys[index].name());
            renew(index);
        }
        OwnedKey key = keys[index];
        int what = random.nextInt(10);
        if (what < 4) {
            latest = index;
            int size = SIZES[random.nextInt(SIZES.length)];
            String value = key.name() + "=" + key.next() + ";" + "x".repeat(pipeline.takeRoom(size, MOST_IN_ALL) ? size : 0);
            values[index] = value;
            pipeline.add(new Command(List.of("SET", key.name(), value), "OK", Reply.OK::equals, call -> onWritten(key, call)));
        } else if (what == 4) {
            latest = index;
            String before = values[index].isEmpty() ? "0" : "1";
            values[index] = "";
            pipeline.add(new Command(List.of("DEL", key.name()), "0 or 1", reply -> reply.text().equals("0") || reply.text().equals("1"), call -> {
                Reply reply = call.reply();
                if (reply != null) {
                    client.judges().seenEverywhere().onSeen(key, call, before, reply.text(), true);
                }
                onWritten(key, call);
            }));
        } else {
            String expected = values[index];
            pipeline.add(new Command(List.of("GET", key.name()), "a value that begins with " + key.name() + "=, or nothing",
                    reply -> reply.equals(Reply.NOTHING) || reply.text().startsWith(key.name() + "="), call -> {
                        Reply reply = call.reply();
                        if (reply != null) {
                            client.judges().seenEverywhere().onSeen(key, call, expected, reply.text(), reply.equals(Reply.NOTHING));
                        }
                    }));
        }
    }

    @Override
    public List<Remaining> remaining() {
        return IntStream.range(0, KEYS).filter(i -> !keys[i].isLost()).mapToObj(i -> new Remaining(keys[i], List.of("GET", keys[i].name()), values[i])).toList();
    }

    private static void onWritten(OwnedKey key, Call call) {
        if (call.reply() == null) {
            key.lose();
        } else {
            key.onWritten(call);
        }
    }
}
