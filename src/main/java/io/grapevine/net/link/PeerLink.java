package io.grapevine.net.link;

import io.grapevine.base.Address;
import io.grapevine.net.secure.SealedEndpoint;
import io.grapevine.net.secure.SealedSocket;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A connection to another node that stays, and carries many questions at once. For one event loop. */
public final class PeerLink {

    /** How often a silent node is looked at before it is given up. */
    private static final int LOOKS = 8;

    /** Gets the answer to a question. */
    public interface Receiver {

        /** For a question whose answer or loss does not matter. */
        Receiver IGNORING = new Receiver() {
            @Override
            public void onAnswer(byte kind, ByteBuffer content) {}

            @Override
            public void onLost(boolean reached) {}
        };

        void onAnswer(byte kind, ByteBuffer content);

        /**
         * There will be no answer.
         *
         * @param reached whether the other node may have got the question
         */
        void onLost(boolean reached);
    }

    private static final class Question {
        final Receiver receiver;
        final MessageParts answer = new MessageParts();

        Question(Receiver receiver) {
            this.receiver = receiver;
        }
    }

    private final Vertx vertx;
    private final long silenceMillis;
    private final Map<Long, Question> asked = new LinkedHashMap<>();
    private final Future<SealedSocket> socket;
    private @Nullable SealedSocket open;
    /** The kinds of questions that the other node has said it knows; null if it was not asked yet. */
    private @Nullable BitSet kinds;
    private long lastNumber;
    private long heardNanos = System.nanoTime();
    private long lookedNanos;
    private long timer = -1;
    private volatile boolean isClosed;
    private volatile long backlogBytes;

    /** @param silenceMillis a node that sends nothing for so long, although it was asked, is given up */
    PeerLink(SealedEndpoint endpoint, Context context, Address to, long silenceMillis) {
        this.vertx = endpoint.vertx();
        this.silenceMillis = silenceMillis;
        Promise<SealedSocket> connected = Promise.promise();
        this.socket = connected.future();
        context.runOnContext(now -> connect(endpoint, to).onFailure(e -> {
            connected.fail(e);
            onClosed();
        }).onSuccess(one -> {
            if (isClosed) {
                // Who has asked was told that nothing was sent.
                one.close();
                return;
            }
            heardNanos = System.nanoTime();
            SealedSocket sealed = endpoint.seal(NodeLinks.consolidatingFlushes(one), true, this::onFrame, this::onClosed);
            // The other end takes no long frame before a first one has shown that this node knows the secret.
            LinkFrame.write(Kind.PING, 0, ByteBuffer.allocate(0)).forEach(sealed::send);
            open = sealed;
            connected.complete(sealed);
        }));
    }

    /** When the node stops, somebody may still want to ask. */
    private static Future<NetSocket> connect(SealedEndpoint endpoint, Address to) {
        try {
            return endpoint.connect(to);
        } catch (IllegalStateException e) {
            return Future.failedFuture(e);
        }
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Sends a question. The receiver gets its answer, or hears that there will be none. */
    public void ask(byte kind, ByteBuffer content, Receiver receiver) {
        long number = ++lastNumber;
        if (isClosed) {
            receiver.onLost(false);
            return;
        }
        asked.put(number, new Question(receiver));
        send(kind, number, content);
        if (timer < 0) {
            heardNanos = Math.max(heardNanos, System.nanoTime() - silenceMillis * 1_000_000 / LOOKS);
            lookedNanos = System.nanoTime();
            timer = vertx.setPeriodic(silenceMillis / LOOKS, this::look);
        }
    }

    /**
     * Finds out whether the other node knows questions of a kind. If it got one that it does not know, it would end the connection.
     *
     * @param onLost called instead if it does not answer
     */
    public void knows(byte kind, Consumer<Boolean> onKnown, Runnable onLost) {
        BitSet known = kinds;
        if (known != null) {
            onKnown.accept(known.get(kind));
            return;
        }
        ask(Kind.PING, ByteBuffer.wrap(new byte[] {Kind.KINDS}), new Receiver() {
            @Override
            public void onAnswer(byte answer, ByteBuffer content) {
                BitSet told = new BitSet();
                while (answer == Kind.KINDS && content.hasRemaining()) {
                    told.set(Byte.toUnsignedInt(content.get()));
                }
                kinds = told;
                onKnown.accept(told.get(kind));
            }

            @Override
            public void onLost(boolean reached) {
                onLost.run();
            }
        });
    }

    /** Sends a message that has no answer. It is lost if the connection ends. */
    public void tell(byte kind, List<ByteBuffer> parts) {
        if (isClosed) {
            return;
        }
        List<List<ByteBuffer>> frames = LinkFrame.write(kind, ++lastNumber, parts);
        for (ByteBuffer part : parts) {
            backlogBytes += part.remaining();
        }
        // Listeners run in the order in which they were added, and at once if the connection is open.
        socket.onSuccess(ready -> {
            for (List<ByteBuffer> frame : frames) {
                int bytes = frame.get(1).remaining();
                ready.send(frame).onSuccess(sent -> backlogBytes -= bytes);
            }
        });
    }

    /** How many bytes of what was told have not left this process. Thread-safe. */
    public long backlogBytes() {
        return isClosed ? 0 : backlogBytes;
    }

    private void send(byte kind, long number, ByteBuffer content) {
        SealedSocket ready = open;
        List<List<ByteBuffer>> frames = LinkFrame.write(kind, number, content);
        if (ready != null) {
            frames.forEach(ready::send);
        } else {
            socket.onSuccess(later -> frames.forEach(later::send));
        }
    }

    private void look(long id) {
        long now = System.nanoTime();
        if (now - lookedNanos > 2 * silenceMillis * 1_000_000 / LOOKS) {
            // This process did not run itself. What has arrived meanwhile is read next.
            heardNanos = now;
        }
        lookedNanos = now;
        long silentMillis = (now - heardNanos) / 1_000_000;
        if (asked.isEmpty()) {
            vertx.cancelTimer(timer);
            timer = -1;
        } else if (silentMillis > silenceMillis) {
            close();
        } else if (silentMillis > silenceMillis / LOOKS / 2) {
            send(Kind.PING, 0, ByteBuffer.allocate(0));
        }
    }

    private Future<?> onFrame(ByteBuffer bytes) {
        heardNanos = System.nanoTime();
        try {
            LinkFrame frame = LinkFrame.read(bytes);
            Question question = asked.get(frame.number);
            ByteBuffer answer = question == null ? null : question.answer.add(frame);
            if (question != null && answer != null) {
                asked.remove(frame.number);
                question.receiver.onAnswer(frame.kind, answer);
            }
            return Future.succeededFuture();
        } catch (IOException e) {
            return Future.failedFuture(e);
        }
    }

    /** Ends the connection. Open questions are lost. */
    public void close() {
        SealedSocket ready = open;
        if (ready != null) {
            ready.close();
        }
        onClosed();
    }

    private void onClosed() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        vertx.cancelTimer(timer);
        List<Question> lost = List.copyOf(asked.values());
        asked.clear();
        lost.forEach(one -> one.receiver.onLost(open != null));
    }
}
