package io.grapevine.tools.trial;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Rewrites one key at each node, each time with a value that is one byte longer. The change feed of that node has the
 * size of each value, and so shows {@link FeedsComplete} whether it has left out a write.
 */
final class FollowedKeys implements Workload {

    /** Then another key takes its place. */
    private static final int MAX_WRITES = 200;

    private static final class Followed {
        final OwnedKey key;
        /** Writes to a strong key that travel together may appear as one change, so only one is under way. */
        boolean isBusy;

        Followed(String name) {
            this.key = new OwnedKey(name);
        }
    }

    private final ClientContext client;
    private final Map<String, Followed> byNode = new HashMap<>();
    private long createdCount;

    FollowedKeys(ClientContext client) {
        this.client = client;
    }

    @Override
    public boolean isFor(Form form) {
        return true;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        Followed followed = byNode.computeIfAbsent(pipeline.node().name(),
                any -> new Followed(client.keys().plain() + "followed/" + client.name() + "." + ++createdCount));
        OwnedKey key = followed.key;
        if (followed.isBusy) {
            return;
        } else if (key.isLost() || key.version() == MAX_WRITES) {
            byNode.remove(pipeline.node().name());
            client.judges().feeds().onGivenUp(key.name());
            client.lost().add(key.name());
            return;
        }
        int size = (int) key.next();
        followed.isBusy = true;
        client.judges().feeds().onSending(key.name(), pipeline.node(), size, System.nanoTime());
        pipeline.add(new Command(List.of("SET", key.name(), "f".repeat(size)), "OK", Reply.OK::equals, call -> {
            followed.isBusy = false;
            if (call.reply() == null) {
                key.lose();
            }
        }));
    }
}
