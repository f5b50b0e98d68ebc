package io.grapevine.source;

import io.grapevine.net.link.Kind;
import io.grapevine.net.link.PeerQuestion;
import io.grapevine.source.ReadResult.Status;
import io.grapevine.source.SourceMessages.Answer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers the questions that other nodes ask about a source: as their loader, and when one of them has changed a value.
 *
 * <p>It has no clock and no socket. All methods are called on one thread.
 */
final class LoaderService {

    /** Takes the answer to a question of another node, as {@link PeerQuestion} does. */
    interface Replies {

        void answer(byte kind, ByteBuffer content);
    }

    private final KeyLoader loader;
    private final LongSupplier clock;

    /** @param clock in nanoseconds */
    LoaderService(KeyLoader loader, LongSupplier clock) {
        this.loader = loader;
        this.clock = clock;
    }

    /** Answers a question. The content is what follows the eight bytes of the source. */
    void answer(byte kind, ByteBuffer content, Replies replies) throws IOException {
        switch (kind) {
            case SourceMessages.READ -> read(new SourceKey(SourceMessages.rest(content)), replies);
            case SourceMessages.PULL -> {
                if (content.remaining() != 2 * Long.BYTES) {
                    throw new IOException("a question for changes has " + content.remaining() + " bytes");
                }
                pull(content.getLong(), content.getLong(), replies);
            }
            case SourceMessages.CHANGED -> {
                loader.onChanged(SourceMessages.rest(content));
                replies.answer(Kind.DONE, ByteBuffer.allocate(0));
            }
            default -> {
                loader.onChangedAll(SourceMessages.rest(content));
                replies.answer(Kind.DONE, ByteBuffer.allocate(0));
            }
        }
    }

    private void read(SourceKey key, Replies replies) {
        long came = clock.getAsLong();
        loader.get(key, new KeyLoader.Waiter() {
            @Override
            public void onFound(Copy copy, Status status, boolean mayKeep, long freshUntilNanos) {
                Answer answer = new Answer(loader.run(), loader.position(), copy, status, mayKeep, freshUntilNanos - came);
                replies.answer(Kind.DONE, SourceMessages.write(answer, clock.getAsLong()));
            }

            @Override
            public void onFailed(UpstreamException reason) {
                replies.answer(Kind.REFUSED, SourceMessages.write(reason));
            }
        });
    }

    private void pull(long run, long position, Replies replies) {
        loader.pull(run, position, new KeyLoader.Puller() {
            @Override
            public void onNews(@Nullable List<LoaderLog.Entry> news) {
                replies.answer(Kind.DONE, SourceMessages.write(loader, news, clock.getAsLong()));
            }

            @Override
            public void onUnknown() {
                replies.answer(Kind.REFUSED, ByteBuffer.allocate(0));
            }
        });
    }
}
