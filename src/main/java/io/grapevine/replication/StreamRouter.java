package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.protocol.ReplicationMessage;
import io.grapevine.replication.receive.DeltaReceiver;
import io.grapevine.replication.receive.PullClient;
import io.grapevine.replication.receive.StreamServer;
import io.grapevine.replication.repair.Bootstrap;
import io.grapevine.replication.send.PeerConnections;

/**
 * Passes the events of each TCP stream to its owner: this node opens streams for {@link PeerConnections}, for the
 * {@link Bootstrap} and for the {@link PullClient}, and the {@link StreamServer} has those that peers have opened.
 */
public final class StreamRouter {

    private final Replication replication;
    private final PeerConnections connections;
    private final Bootstrap bootstrap;
    private final DeltaReceiver deltaReceiver;
    private final PullClient pulls;
    private final StreamServer streamServer;

    StreamRouter(
            Replication replication,
            PeerConnections connections,
            Bootstrap bootstrap,
            DeltaReceiver deltaReceiver,
            PullClient pulls,
            StreamServer streamServer) {
        this.replication = replication;
        this.connections = connections;
        this.bootstrap = bootstrap;
        this.deltaReceiver = deltaReceiver;
        this.pulls = pulls;
        this.streamServer = streamServer;
    }

    /** The stream is connected, or can take more data. */
    public void onWritable(Now now, long stream) {
        if (connections.owns(stream)) {
            connections.onWritable(stream);
        } else if (bootstrap.owns(stream)) {
            bootstrap.onWritable();
        } else if (pulls.owns(stream)) {
            pulls.onWritable(stream);
        } else {
            streamServer.onWritable(now, stream);
        }
    }

    /** A message takes long to arrive or to be decoded, so the peer is not silent. */
    public void onProgress(Now now, long stream) {
        if (bootstrap.owns(stream)) {
            bootstrap.onProgress(now);
        } else {
            pulls.onProgress(now, stream);
        }
    }

    /** Handles a message that came over a stream, whichever side opened it. */
    public void onMessage(Now now, long stream, Origin sender, ReplicationMessage message) {
        if (connections.owns(stream)) {
            connections.onAnswer(stream);
            return;
        }
        if (message instanceof ReplicationMessage.Delta delta) {
            replication.onStreamedDelta(now, sender, delta);
            return;
        }
        if (bootstrap.owns(stream)) {
            if (bootstrap.onMessage(now, message, deltaReceiver)) {
                replication.gossip().onBootstrapOver(now);
            }
        } else if (pulls.owns(stream)) {
            pulls.onMessage(now, stream, message);
        } else {
            streamServer.onMessage(now, stream, message, replication.readiness().refusalReason());
        }
        replication.runPending(now);
    }

    /** No process listens at the other end. {@link #onClosed} follows. */
    public void onRefused(Now now, long stream) {
        connections.onRefused(now, stream);
    }

    public void onClosed(Now now, long stream) {
        if (connections.owns(stream)) {
            connections.onClosed(now, stream);
            replication.replies().onConnectionEnded(now);
        } else if (bootstrap.owns(stream)) {
            bootstrap.onClosed();
        } else if (pulls.owns(stream)) {
            pulls.onClosed(now, stream);
        } else {
            streamServer.onClosed(stream);
        }
        replication.runPending(now);
    }
}
