package io.grapevine.tools.sim;

import io.grapevine.node.Datagram;
import io.grapevine.node.NodeEvent;
import org.jspecify.annotations.Nullable;

/** Receives what happens in a simulated cluster, to check, measure or trace it. Observers do not influence the run. */
interface ClusterObserver {

    /** A process has started. */
    void onStarted(ProcessRun run);

    /** A process has ended, and its memory is lost. */
    void onEnded(ProcessRun run);

    /** A client is about to write. */
    void beforeWrite(ProcessRun run, int key);

    /** A datagram or frame is about to be passed to a node. */
    void onArrival(ProcessRun to, ProcessRun from, byte[] bytes);

    /**
     * A node has processed an input, and its output has been taken from it.
     *
     * @param from the process that sent the input; null if it did not come from another node
     * @param transitNanos how long the input was on the network
     */
    void afterInput(ProcessRun run, @Nullable ProcessRun from, long transitNanos);

    /** A node has processed a frame. */
    void afterFrame(ProcessRun to, ProcessRun from);

    void onSent(ProcessRun from, Datagram datagram);

    void onEvent(ProcessRun run, NodeEvent event);
}
