package io.grapevine.driver;

import io.grapevine.base.Address;
import io.grapevine.node.Frame;

/** Handles the events of TCP connections: the {@link NodeDriver}, or a test in its place. */
public interface StreamHandler {

    /**
     * The number of pauses of the process so far. Whatever was received or opened in an earlier epoch is discarded,
     * because the ttls in it are outdated.
     */
    long epoch();

    /**
     * Whether the first bytes of a frame, {@code from} (inclusive) to {@code to} (exclusive), can belong to this
     * cluster. If not, the stream is closed at once.
     */
    boolean isValidStart(byte[] body, int from, int to);

    void onStreamAccepted(long stream, Address from);

    /** Does the longest part of handling a frame, while the node goes on with all else. Takes long. For the thread on which slow bodies are made, too. */
    Frame decode(Frame frame);

    /**
     * @param epoch the epoch in which the stream was opened
     * @return false if the process was paused since then: the frame was discarded, and the stream must be closed
     */
    boolean onFrame(long epoch, long stream, Frame frame);

    /** A long frame is arriving, or is being decoded. */
    void onProgress(long stream);

    /** The stream is connected, or has sent what was queued. */
    void onStreamWritable(long stream);

    /** The stream has ended, and not by a command. */
    void onStreamClosed(long stream);

    /** As {@link #onStreamClosed}, if the other host has answered that no process listens on the port. */
    default void onStreamRefused(long stream) {
        onStreamClosed(stream);
    }
}
