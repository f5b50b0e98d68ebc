package io.grapevine.redis.scripts;

import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.lua.Prototype;
import io.grapevine.redis.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A compiled script of {@code EVAL}. Immutable. */
public final class Script {

    private static final int USUAL_CODE_BYTES_PER_LETTER = 10;

    private final String hash;
    private final byte[] source;
    private final boolean isReadOnly;
    private final Prototype code;

    Script(String hash, byte[] source, boolean isReadOnly, Prototype code) {
        this.hash = hash;
        this.source = source;
        this.isReadOnly = isReadOnly;
        this.code = code;
    }

    public String hash() {
        return hash;
    }

    /** What it counts in the cache: its text, or the text that usually compiles to as much code. */
    int bytes() {
        return (int) Math.max(source.length, code.chunkBytes() / USUAL_CODE_BYTES_PER_LETTER);
    }

    /** Whether its first line says that it does not write. */
    boolean isReadOnly() {
        return isReadOnly;
    }

    Prototype code() {
        return code;
    }

    /** Turns an {@code EVALSHA} of this script into an {@code EVAL}, for a server that may not have it. */
    public Request inlinedInto(Command command, Request request) {
        List<byte[]> words = new ArrayList<>(request.count());
        words.add((command.has(CommandFlag.READ_ONLY) ? "eval_ro" : "eval").getBytes(StandardCharsets.US_ASCII));
        words.add(source);
        for (int i = 2; i < request.count(); i++) {
            words.add(request.copy(i));
        }
        return Request.of(words).in(request.database());
    }
}
