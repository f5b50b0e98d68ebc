package io.grapevine.tools.trial;

import java.util.Locale;

/** A job goes to a worker that is there. */
final class JobsForTheLiving extends Judge {

    private final Troubles troubles;

    JobsForTheLiving(Troubles troubles) {
        super("no job goes to a worker that is gone");
        this.troubles = troubles;
    }

    /** @param isThere whether a job was still in its list, for which only a worker had waited that was gone since then */
    void onTaken(Call call, long goneNanos, boolean isThere) {
        checked();
        if (!isThere) {
            troubles.askLater(call.node(), call.node(), goneNanos, call.endedNanos(), () -> fault(String.format(Locale.ROOT,
                    "%s enqueued a job at %s, and %s found nothing: the job went to a worker that had been gone for %.1f s", call.client(), call.node(), call.command(),
                    (call.beganNanos() - goneNanos) / 1e9)));
        }
    }
}
