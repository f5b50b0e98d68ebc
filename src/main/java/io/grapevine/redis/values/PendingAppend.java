package io.grapevine.redis.values;

import io.grapevine.cache.WriteBatch;
import io.grapevine.cache.WriteResult;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.PendingWrite;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.TypedErrors;
import io.grapevine.redis.values.JsonPaths.Path;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A JSON.STRAPPEND to one place that can wait to be executed together with other writes. Each write copies the whole string, so appends to one string that
 * follow each other in a batch become one write.
 */
final class PendingAppend implements PendingWrite {

    private final byte[] key;
    private final Path path;
    private final byte[] text;
    private final Step step;
    private List<WriteResult> results = List.of();
    /** Null until it is executed. */
    private @Nullable List<@Nullable Long> lengths;
    private @Nullable RuntimeException refusal;
    /** Whether it has failed together with others, and has to find out whether it fails by itself. */
    private boolean isAlone;

    /** Appends a text. */
    @FunctionalInterface
    interface Step {

        /** Returns the new length of each value that the path finds; null for one that is no string. */
        List<@Nullable Long> run(Consumer<WriteResult> onWrite, byte[] text);
    }

    /** @param path finds one value at most */
    PendingAppend(byte[] key, Path path, byte[] text, Step step) {
        this.key = key;
        this.path = path;
        this.text = text;
        this.step = step;
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public void execute(WriteBatch batch) {
        if (lengths != null) {
            return;
        }
        List<PendingAppend> run = new ArrayList<>(List.of(this));
        if (!isAlone) {
            batch.after(this)
                    .takeWhile(write -> write instanceof PendingAppend next && Arrays.equals(next.key, key) && Arrays.equals(next.path.bytes(), path.bytes()))
                    .forEach(write -> run.add((PendingAppend) write));
        }
        try {
            append(run);
        } catch (RuntimeException e) {
            if (run.size() == 1) {
                refusal = e;
            } else {
                run.forEach(each -> each.isAlone = true);
                execute(batch);
            }
        }
    }

    private void append(List<PendingAppend> run) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        run.forEach(each -> all.writeBytes(each.text));
        List<WriteResult> written = new ArrayList<>(1);
        List<@Nullable Long> last = step.run(written::add, all.toByteArray());
        Long lastLength = last.isEmpty() ? null : last.get(0);
        long laterBytes = all.size();
        for (PendingAppend each : run) {
            laterBytes -= each.text.length;
            each.results = written;
            each.lengths = lastLength == null ? last : List.of(lastLength - laterBytes);
        }
    }

    @Override
    public void answer(Client client, Reply reply) throws CommandException {
        if (refusal != null) {
            throw TypedErrors.ofCache(refusal);
        } else if (lengths == null) {
            throw new CommandException(CommandException.FAILED);
        }
        results.forEach(result -> Entries.onWrite(client, result));
        JsonPartCommands.answer(reply, path, lengths, reply::number);
    }
}
