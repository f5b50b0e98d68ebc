package io.grapevine.tools.trial;

import io.grapevine.cache.Cache;
import io.grapevine.cache.CacheEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A program that is a node itself. It calls one method after the other, and waits for the other nodes as Spring's caches do. */
final class JavaConnection implements Connection {

    private final Cache cache;

    JavaConnection(Cache cache) {
        this.cache = cache;
    }

    @Override
    public void send(List<Command> commands, Ending ending) {
        // Each one is called when its result is read.
    }

    @Override
    public Reply read(Command command) throws IOException {
        String key = command.words().get(1);
        return switch (command.name()) {
            case "SET" -> {
                cache.synced(() -> cache.put(key, command.words().get(2).getBytes(StandardCharsets.UTF_8)));
                yield Reply.OK;
            }
            case "GET" -> {
                CacheEntry entry = cache.get(key);
                yield entry == null ? Reply.NOTHING : Reply.text(entry.text());
            }
            case "DEL" -> Reply.number(cache.synced(() -> cache.remove(key)).isDone() ? 1 : 0);
            default -> throw new IOException("no method for " + command);
        };
    }

    @Override
    public boolean hasMore() {
        return false;
    }

    @Override
    public void hangUp(Ending ending) {
        // There is nothing to hang up.
    }

    @Override
    public void close() {
        // The node belongs to the test.
    }
}
