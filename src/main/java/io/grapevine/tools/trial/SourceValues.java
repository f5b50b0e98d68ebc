package io.grapevine.tools.trial;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

/** Writes values that another server keeps, and reads the copies that nodes have of them. */
final class SourceValues implements Workload {

    private static final int KEYS = 2;
    /** If the trial is killed, nothing stays in the server. */
    private static final String TTL_SECONDS = "3600";

    private record WrittenVersion(long version, long answeredNanos) {}

    private final ClientContext client;
    private final String space;
    private final OwnedKey[] keys = new OwnedKey[KEYS];
    /** The writes of each key that a copy may lack yet, and the one before them. */
    private final List<Deque<WrittenVersion>> writes = List.of(new ArrayDeque<>(), new ArrayDeque<>());
    private long made;

    /** @param space the beginning of its keys */
    SourceValues(ClientContext client, String space) {
        this.client = client;
        this.space = space;
        for (int i = 0; i < KEYS; i++) {
            renew(i);
        }
    }

    private void renew(int index) {
        keys[index] = new OwnedKey(space + "value/" + client.name() + "." + ++made);
        writes.get(index).clear();
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        int index = random.nextInt(KEYS);
        if (keys[index].isLost()) {
            client.lost().add(keys[index].name());
            renew(index);
        }
        OwnedKey key = keys[index];
        Deque<WrittenVersion> known = writes.get(index);
        if (random.nextInt(3) == 0) {
            long version = key.next();
            pipeline.add(new Command(List.of("SET", key.name(), key.name() + "=" + version, "EX", TTL_SECONDS), "OK", Reply.OK::equals, call -> {
                if (call.reply() == null) {
                    key.lose();
                } else if (!key.isLost()) {
                    known.addLast(new WrittenVersion(version, call.endedNanos()));
                }
            }));
        } else {
            pipeline.add(new Command(List.of("GET", key.name()), "a value that begins with " + key.name() + "=, or nothing",
                    reply -> reply.equals(Reply.NOTHING) || reply.text().startsWith(key.name() + "="), call -> {
                        Reply reply = call.reply();
                        if (reply != null && !key.isLost()) {
                            client.judges().copies().onSeen(key, call, least(known, call.beganNanos() - CopiesInTime.MAX_LAG_NANOS),
                                    reply.equals(Reply.NOTHING) ? 0 : Long.parseLong(reply.text().substring(key.name().length() + 1)));
                        }
                    }));
        }
    }

    private static long least(Deque<WrittenVersion> known, long untilNanos) {
        long least = 0;
        while (!known.isEmpty() && known.getFirst().answeredNanos - untilNanos <= 0) {
            least = known.removeFirst().version;
            if (known.isEmpty() || known.getFirst().answeredNanos - untilNanos > 0) {
                known.addFirst(new WrittenVersion(least, untilNanos));
                break;
            }
        }
        return least;
    }

    @Override
    public List<String> leftovers() {
        return Arrays.stream(keys).map(OwnedKey::name).toList();
    }
}
