package io.grapevine.primary;

import io.grapevine.link.Kind;
import io.grapevine.link.NodeLinks;
import io.grapevine.link.PeerQuestion;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Runs the commands that other nodes send. Each of their connections has its event loop, where its commands run. */
final class CommandServer {

    /** To run commands: the text of the prefix, with its length before it, and what the runner gets. */
    static final byte RUN = 1;
    /** The other node is not to be the primary of this prefix any more. */
    static final byte CLAIM = 4;
    /** As {@link #RUN}, with a {@link RequestId} behind the prefix. */
    static final byte RUN_RECORDED = 9;
    /** What has become of commands: the prefix and their {@link RequestId}. The answer has their replies, which are empty if nobody knows; or it is {@link #NOT_RUN}. */
    static final byte SETTLE = 10;
    /** The commands have changed nothing, and will not. */
    static final byte NOT_RUN = 11;

    private final Primaries primaries;
    private volatile @Nullable CommandRunner runner;

    /** Answers a question about a prefix that this node has. */
    private interface PrefixResponder {
        void onQuestion(int prefix, PeerQuestion asked, ByteBuffer rest);
    }

    CommandServer(Primaries primaries) {
        this.primaries = primaries;
    }

    void answer(NodeLinks links) {
        answer(links, RUN, (prefix, asked, content) -> whenPrimary(prefix, asked, () -> run(prefix, asked, content.slice(), null)));
        answer(links, RUN_RECORDED, (prefix, asked, content) -> {
            RequestId id = RequestId.decode(content);
            whenPrimary(prefix, asked, () -> run(prefix, asked, content.slice(), primaries.record(prefix, id)));
        });
        answer(links, SETTLE, (prefix, asked, content) -> {
            RequestId id = RequestId.decode(content);
            whenPrimary(prefix, asked, () -> settle(prefix, id, asked.connection().eventLoop(), asked::answer));
        });
        answer(links, CLAIM, (prefix, asked, content) ->
                primaries.onClaim(prefix, () -> asked.connection().eventLoop().execute(() -> asked.answer(Kind.DONE, nothing()))));
    }

    private void answer(NodeLinks links, byte kind, PrefixResponder responder) {
        links.answer(kind, (asked, content) -> {
            try {
                byte[] text = new byte[content.getShort()];
                content.get(text);
                int prefix = primaries.prefixes().number(new String(text, StandardCharsets.UTF_8));
                if (prefix == Prefixes.NONE) {
                    asked.answer(Kind.ELSEWHERE, nothing());
                } else {
                    responder.onQuestion(prefix, asked, content);
                }
            } catch (BufferUnderflowException | NegativeArraySizeException e) {
                throw new IOException("a question ends too early", e);
            }
        });
    }

    void serve(CommandRunner by) {
        runner = by;
    }

    void onLeft(int prefix) {
        CommandRunner by = runner;
        if (by != null) {
            by.onLeft(prefix);
        }
    }

    /** A question: the prefix, and these parts. */
    static ByteBuffer withPrefix(String prefix, ByteBuffer... parts) {
        byte[] text = prefix.getBytes(StandardCharsets.UTF_8);
        int length = Short.BYTES + text.length;
        for (ByteBuffer part : parts) {
            length += part.remaining();
        }
        ByteBuffer question = ByteBuffer.allocate(length).putShort((short) text.length).put(text);
        for (ByteBuffer part : parts) {
            question.put(part.duplicate());
        }
        return question.flip();
    }

    /** Answers once this node is the primary. Another one may ask it to become that. */
    private void whenPrimary(int prefix, PeerQuestion asked, Runnable answer) {
        if (primaries.isHere(prefix)) {
            answer.run();
            return;
        }
        primaries.find(prefix, found -> asked.connection().eventLoop().execute(() -> {
            if (!asked.isWaiting()) {
                return;
            }
            if (found.refusal() != null) {
                asked.answer(Kind.REFUSED, ByteBuffer.wrap(found.refusal().getBytes(StandardCharsets.UTF_8)));
            } else if (found.member() != null) {
                asked.answer(Kind.ELSEWHERE, nothing());
            } else {
                answer.run();
            }
        }));
    }

    private void run(int prefix, PeerQuestion asked, ByteBuffer commands, @Nullable RecordedRequest recorded) {
        CommandRunner by = runner;
        PrefixState state = primaries.state(prefix);
        state.running.incrementAndGet();
        AtomicBoolean isRunning = new AtomicBoolean(true);
        Runnable onEnd = () -> {
            if (isRunning.compareAndSet(true, false)) {
                state.running.decrementAndGet();
            }
        };
        if (by == null || !primaries.isHere(prefix)) {
            onEnd.run();
            asked.answer(Kind.ELSEWHERE, nothing());
            return;
        }
        asked.onCancel(by.run(asked.connection(), prefix, commands, recorded, replies -> {
            asked.answer(replies == null ? Kind.ELSEWHERE : Kind.DONE, replies == null ? nothing() : replies);
            // Last, because the node may stop once nothing runs.
            onEnd.run();
        }));
    }

    /**
     * Answers {@link #SETTLE}, also for this node itself.
     *
     * @param answer gets the kind and the content, on this event loop
     */
    void settle(int prefix, RequestId id, EventLoop loop, BiConsumer<Byte, ByteBuffer> answer) {
        primaries.settle(prefix, id, outcome -> loop.execute(() -> {
            if (outcome == null) {
                answer.accept(Kind.ELSEWHERE, nothing());
            } else {
                answer.accept(outcome.state() == ReplyCache.State.WITHDRAWN ? NOT_RUN : Kind.DONE, outcome.replies());
            }
        }));
    }

    private static ByteBuffer nothing() {
        return ByteBuffer.allocate(0);
    }
}
