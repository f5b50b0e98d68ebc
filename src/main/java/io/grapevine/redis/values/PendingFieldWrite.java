package io.grapevine.redis.values;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.WriteBatch;
import io.grapevine.cache.WriteResult;
import io.grapevine.cache.WrittenEntry;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.PendingWrite;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.resp.TypedErrors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A write to a counter, a hash, a set or a list, whose reply is a number. */
abstract class PendingFieldWrite extends WrittenEntry implements PendingWrite {

    private static final byte[] NOTHING = {};

    /** The key as {@link WriteBatch#packKey} returns it, so that the map finds it without another object. The array is used for one command after the other. */
    private byte[] packed = NOTHING;
    /** The address of a key that cannot be packed; null for most. */
    private byte @Nullable [] address;
    /** What {@link #run} has written; null if nothing. */
    private @Nullable WriteResult result;
    private long number;
    private @Nullable Exception refusal;
    private boolean executed;
    /** Whether {@link #tryIn} has made the write, which this object stands for at the end of the batch. */
    private boolean isMade;

    /** What a command does whose elements are many, so that the value mostly has to be decoded. */
    @FunctionalInterface
    interface Whole {

        /** As {@link PendingFieldWrite#tryIn}, for a write that the result stands for then. */
        default boolean tryIn(WriteBatch batch, WrittenEntry result) {
            return false;
        }

        /** As {@link PendingFieldWrite#run}. */
        long run(Consumer<WriteResult> onWrite, byte[] key);
    }

    /** Takes over a command of this sort. */
    static PendingWrite ofMany(Request request, Whole whole) throws CommandException {
        PendingFieldWrite write = new PendingFieldWrite() {
            @Override
            boolean tryIn(WriteBatch batch) {
                return whole.tryIn(batch, this);
            }

            @Override
            long run(Consumer<WriteResult> onWrite) {
                return whole.run(onWrite, key());
            }
        };
        return write.of(request);
    }

    /** Takes over a command whose first argument is the key. */
    final PendingWrite of(Request request) throws CommandException {
        byte[] key = request.packKey(1, packed);
        if (key == null) {
            address = request.key(1);
        } else {
            packed = key;
        }
        return this;
    }

    /** Makes the write by {@link WriteBatch#tryPut} and the like, or returns false if that takes more than a look at the bytes of the value. */
    abstract boolean tryIn(WriteBatch batch);

    /**
     * Makes the write in any case.
     *
     * @param onWrite gets what was written, if anything was
     * @return the number for the client
     */
    abstract long run(Consumer<WriteResult> onWrite) throws CommandException;

    @Override
    public final byte[] key() {
        byte[] known = address;
        return known == null ? ByteKeyCache.addressOfPacked(packed) : known;
    }

    @Override
    public final byte @Nullable [] packed() {
        return address == null ? packed : null;
    }

    @Override
    public final void execute(WriteBatch batch) {
        try {
            if (tryIn(batch)) {
                number = batch.number();
                isMade = true;
            } else {
                batch.endTogether();
                number = run(done -> result = done);
            }
        } catch (CommandException | RuntimeException e) {
            // Only this client hears of it. The others go on.
            refusal = e;
        }
        executed = true;
    }

    @Override
    public final void answer(Client sender, Reply reply) throws CommandException {
        if (!executed || isMade && !isDone()) {
            throw new CommandException(CommandException.FAILED);
        } else if (refusal instanceof CommandException error) {
            throw error;
        } else if (refusal instanceof RuntimeException failure) {
            throw TypedErrors.ofCache(failure);
        }
        if (isDone()) {
            sender.connection().onWrite();
            sender.onWritten(this);
        } else if (result != null) {
            // Not before: the client's earlier writes are answered after this one was executed.
            Entries.onWrite(sender, result);
        }
        reply.number(number);
    }

    /** Forgets the command, so that another one can be taken over. */
    @Override
    public void release() {
        clear();
        address = null;
        result = null;
        refusal = null;
        executed = false;
        isMade = false;
    }
}
