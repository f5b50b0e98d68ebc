package io.grapevine.replication.receive;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;

/** Receives the {@link PullAnswer}s to a request for entries. */
public interface PullListener {

    /** An answer came. A request may have several answers, and the same one may come twice. */
    void onAnswer(Now now, Address from, PullAnswer answer);

    /** An answer is on its way, over a stream, and takes long. */
    default void onProgress(Now now) {}

    /**
     * The stream has ended; no more answers will come.
     *
     * @param whole whether all dots were answered
     */
    void onStreamEnd(Now now, boolean whole);

    /** Whether a stream that has brought all its answers should stay open for the next request. */
    default boolean keepsStream(Now now) {
        return false;
    }
}
