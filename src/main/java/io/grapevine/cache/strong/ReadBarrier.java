package io.grapevine.cache.strong;

import io.grapevine.strong.StrongService;
import io.grapevine.strong.wire.Outcome;
import org.jspecify.annotations.Nullable;

/** Waits until this node shows every write to strong keys that was answered before. The caller decides for how long, and calls {@link #end} if it gives up. */
public final class ReadBarrier {

    private static final byte[] NO_COMMANDS = {};

    private final StrongService.Cancellation request;
    private volatile @Nullable Outcome outcome;

    /** @param onEnd called once, under the node's lock and maybe before this constructor returns, so it must only wake the caller */
    ReadBarrier(StrongService service, Runnable onEnd) {
        this.request = service.submit(NO_COMMANDS, true, (result, replies) -> {
            outcome = result;
            onEnd.run();
        });
    }

    public boolean isPassed() {
        return outcome == Outcome.DONE;
    }

    /** Whether it has ended without an answer of a leader, or while this node was behind. Another one may pass. */
    public boolean hasFailed() {
        Outcome result = outcome;
        return result != null && result != Outcome.DONE;
    }

    public void end() {
        if (outcome == null) {
            request.cancel();
        }
    }
}
