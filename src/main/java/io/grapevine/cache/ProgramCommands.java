package io.grapevine.cache;

import static io.grapevine.base.Check.notNull;

import io.grapevine.cache.threads.WaitingThread;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the Redis commands of {@link Cache#command}, on an engine that the node sets when it starts. Thread-safe. */
public final class ProgramCommands {

    /** They change the state of a connection, and each command of a program has a connection of its own. */
    private static final Set<String> OF_CONNECTIONS = Set.of("subscribe", "psubscribe", "ssubscribe", "unsubscribe", "punsubscribe", "sunsubscribe", "multi", "exec",
            "discard", "watch", "unwatch", "select", "auth", "hello", "monitor", "quit", "reset");

    private final WriteRouter router;
    private volatile @Nullable Engine engine;

    /** What runs commands. */
    @FunctionalInterface
    public interface Engine {

        /**
         * Begins a command.
         *
         * @param onReply called once, on an event loop; with null if the command was cancelled, or the node has stopped
         * @return cancels the command
         */
        Runnable run(List<byte[]> words, Consumer<@Nullable CommandReply> onReply);
    }

    ProgramCommands(WriteRouter router) {
        this.router = router;
    }

    public void setEngine(Engine of) {
        engine = of;
    }

    CompletableFuture<CommandReply> submit(Object[] words) {
        CompletableFuture<CommandReply> result = new CompletableFuture<>();
        begin(words, result, Completer.EXECUTOR);
        return result;
    }

    CommandReply run(Object[] words) {
        if (!router.mayWait()) {
            throw new IllegalStateException("Cache.command blocks, and this thread is an event loop or holds the node's lock; allowed: Cache.commandAsync, or another thread");
        }
        CompletableFuture<CommandReply> result = new CompletableFuture<>();
        WaitingThread thread = new WaitingThread();
        return thread.await(result, begin(words, result, thread));
    }

    private Runnable begin(Object[] words, CompletableFuture<CommandReply> result, Executor executor) {
        Engine present = engine;
        if (present == null) {
            throw new IllegalStateException("there are no commands, because this cache was built without a node");
        }
        return present.run(encode(words), reply -> executor.execute(() -> {
            try {
                if (reply == null) {
                    throw new OutcomeUnknownException("the command has no reply, because its thread was interrupted or the node has stopped; it may or may not have run");
                }
                reply.checked();
                result.complete(reply);
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        }));
    }

    private static List<byte[]> encode(Object[] words) {
        if (notNull("words", words).length == 0) {
            throw new IllegalArgumentException("the command has no words; allowed: its name and its arguments, such as \"GET\", \"a\"");
        }
        List<byte[]> encoded = new ArrayList<>(words.length);
        for (Object word : words) {
            if (!(word instanceof byte[] || word instanceof CharSequence || word instanceof Number)) {
                throw new IllegalArgumentException("word " + (encoded.size() + 1) + " of the command is " + (word == null ? "null" : "a " + word.getClass().getName())
                        + "; allowed: a CharSequence, a byte[] or a Number");
            }
            encoded.add(word instanceof byte[] bytes ? bytes : word.toString().getBytes(StandardCharsets.UTF_8));
        }
        String name = new String(encoded.get(0), StandardCharsets.UTF_8);
        if (OF_CONNECTIONS.contains(name.toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException("the command is " + name + ", which needs a connection that lasts; allowed: EVAL for a transaction, Cache.listen for"
                    + " changes, or a Redis client");
        }
        return encoded;
    }
}
