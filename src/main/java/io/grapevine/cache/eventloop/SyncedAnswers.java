package io.grapevine.cache.eventloop;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.replication.SyncWait;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the answers to what the clients of one event loop have written, until the other nodes have it. Used only on that event loop.
 *
 * <p>Clients reach another node with their next request, so each node has to show what was answered ("Writes" in docs/CONCEPTS.md).
 */
public final class SyncedAnswers {

    private final ByteKeyCache cache;
    private final Executor loop;
    /** What the last writes wait for, and the answers that wait with them. */
    private @Nullable SyncWait wait;
    private List<Runnable> held = new ArrayList<>();

    /** @param loop runs what it gets on the event loop */
    public SyncedAnswers(ByteKeyCache cache, Executor loop) {
        this.cache = cache;
        this.loop = loop;
        if (cache.settings().syncWrites()) {
            loop.execute(() -> cache.driver().takeSyncWait());
        }
    }

    /**
     * To be called right after a write.
     *
     * @param answer is called later, in another iteration of the event loop
     * @return false if there is nothing to wait for; then {@code answer} is not called
     */
    public boolean hold(Runnable answer) {
        if (!cache.settings().syncWrites()) {
            return false;
        }
        SyncWait written = cache.driver().takeSyncWait();
        if (written != null) {
            List<Runnable> together = new ArrayList<>();
            wait = written;
            held = together;
            if (!written.whenDone(() -> loop.execute(() -> release(together)))) {
                wait = null;
            }
        }
        return join(answer);
    }

    /** Sends the answers. If one fails, the others are sent all the same. */
    private static void release(List<Runnable> answers) {
        for (int i = 0; i < answers.size(); i++) {
            int next = i + 1;
            try {
                answers.get(i).run();
            } catch (RuntimeException | Error e) {
                release(answers.subList(next, answers.size()));
                throw e;
            }
        }
    }

    /**
     * Lets the next writes wait with the answers that are held back, if there are any: so they travel together, and one acknowledgement of each node serves the writes of
     * many clients (group commit).
     *
     * @param next is called behind these answers
     * @return false if none are held back; then {@code next} is not called
     */
    public boolean join(Runnable next) {
        SyncWait current = wait;
        if (current == null || current.isDone()) {
            return false;
        }
        held.add(next);
        return true;
    }
}
