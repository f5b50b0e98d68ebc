package io.grapevine.primary;

import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the commands that clients have sent to other nodes. */
public interface CommandRunner {

    /**
     * Runs commands of one client. Called on the event loop of the connection.
     *
     * @param connection to the other node
     * @param prefix that of the keys
     * @param commands what the other node's {@link CommandForwarder} was given
     * @param recorded null if their outcome is not kept
     * @param onReplies gets the replies, empty if nobody knows what the commands have done; null if nothing was done, because this node is not the primary any more or the command was to wait no longer
     * @return ends a command that waits for a change. The replies still come: it may have its answer already
     */
    Runnable run(Channel connection, int prefix, ByteBuffer commands, @Nullable RecordedRequest recorded, Consumer<@Nullable ByteBuffer> onReplies);

    /** This node is not the primary any more, so that clients that wait for a change of a key have to wait elsewhere. */
    void onLeft(int prefix);
}
