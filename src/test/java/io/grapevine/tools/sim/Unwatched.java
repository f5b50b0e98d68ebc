package io.grapevine.tools.sim;

import io.grapevine.node.Datagram;
import io.grapevine.node.NodeEvent;
import org.jspecify.annotations.Nullable;

/** An observer that ignores all events. */
class Unwatched implements ClusterObserver {

    @Override
    public void onStarted(ProcessRun run) {}

    @Override
    public void onEnded(ProcessRun run) {}

    @Override
    public void beforeWrite(ProcessRun run, int key) {}

    @Override
    public void onArrival(ProcessRun to, ProcessRun from, byte[] bytes) {}

    @Override
    public void afterInput(ProcessRun run, @Nullable ProcessRun from, long transitNanos) {}

    @Override
    public void afterFrame(ProcessRun to, ProcessRun from) {}

    @Override
    public void onSent(ProcessRun from, Datagram datagram) {}

    @Override
    public void onEvent(ProcessRun run, NodeEvent event) {}
}
