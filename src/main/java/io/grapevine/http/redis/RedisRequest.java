package io.grapevine.http.redis;

import io.grapevine.http.syntax.BadRequestException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The commands of one request to {@link RedisApi}, written in the Redis protocol while they are read. */
public final class RedisRequest {

    static final int MAX_COMMANDS = 10_000;

    /** No command has a longer name. */
    private static final int MAX_NAME_BYTES = 32;
    /** Longer commands are kept in several buffers, because one buffer is in memory twice while it grows. */
    private static final int CHUNK_BYTES = 32 << 10;

    /** How the commands belong together. */
    enum Form {
        /** There is one. */
        SINGLE,
        /** Each has its own result. */
        PIPELINE,
        /** They run as one step, or not at all. */
        TRANSACTION
    }

    private final Form form;
    private final boolean runsScripts;
    private final CompositeByteBuf commands = Unpooled.compositeBuffer(Integer.MAX_VALUE);
    /** What follows {@link #commands}. */
    private final ByteBuf shortCommands = Unpooled.buffer();
    /** The arguments of the present command: the full chunks, and the rest. */
    private final List<byte[]> chunks = new ArrayList<>();
    private final ByteBuf arguments = Unpooled.buffer();
    private int argumentCount;
    private int commandBytes;
    private int longestCommandBytes;
    private String name = "";
    /** For each command, why it cannot run here; null if it can. */
    private final List<@Nullable String> refusals = new ArrayList<>();

    /** @param runsScripts whether the caller can run scripts */
    RedisRequest(Form form, boolean runsScripts) {
        this.form = form;
        this.runsScripts = runsScripts;
    }

    // ---- writing

    /** Adds an argument to the present command. The first one is its name. */
    void add(byte[] argument) {
        if (argumentCount++ == 0) {
            name = new String(argument, 0, Math.min(argument.length, MAX_NAME_BYTES), StandardCharsets.UTF_8);
        }
        commandBytes += argument.length;
        // The limit of the body is the lower one for these two.
        if (!name.equalsIgnoreCase("mset") && !name.equalsIgnoreCase("msetnx")) {
            longestCommandBytes = Math.max(longestCommandBytes, commandBytes);
        }
        write(arguments, "$" + argument.length + "\r\n");
        if (arguments.readableBytes() + argument.length > CHUNK_BYTES) {
            endChunk();
            chunks.add(argument);
        } else {
            arguments.writeBytes(argument);
        }
        write(arguments, "\r\n");
    }

    /** Ends the present command. */
    void endCommand() throws BadRequestException {
        if (argumentCount == 0) {
            throw new BadRequestException("command", "command " + (refusals.size() + 1) + " is empty; allowed: an array with its name and its arguments");
        }
        if (refusals.size() == MAX_COMMANDS) {
            throw new BadRequestException("command", "found more than " + MAX_COMMANDS + " commands; allowed: " + MAX_COMMANDS + " in one request");
        }
        String refusal = RefusedCommands.refusal(name, runsScripts);
        refusals.add(refusal);
        endChunk();
        if (refusal == null) {
            chunks.add(0, ("*" + argumentCount + "\r\n").getBytes(StandardCharsets.US_ASCII));
            chunks.forEach(this::append);
        }
        chunks.clear();
        argumentCount = 0;
        commandBytes = 0;
    }

    private void append(byte[] chunk) {
        if (shortCommands.readableBytes() + chunk.length > CHUNK_BYTES) {
            commands.addComponents(true, Unpooled.copiedBuffer(shortCommands), Unpooled.wrappedBuffer(chunk));
            shortCommands.clear();
        } else {
            shortCommands.writeBytes(chunk);
        }
    }

    private void endChunk() {
        chunks.add(ByteBufUtil.getBytes(arguments));
        arguments.clear();
    }

    private static void write(ByteBuf out, String ascii) {
        out.writeCharSequence(ascii, StandardCharsets.US_ASCII);
    }

    // ---- reading

    Form form() {
        return form;
    }

    int longestCommandBytes() {
        return longestCommandBytes;
    }

    int size() {
        return refusals.size();
    }

    /** Why a command is not sent; null if it is. */
    @Nullable String refusal(int index) {
        return refusals.get(index);
    }

    /** Why no command of a transaction is sent; null if they are. */
    @Nullable String firstRefusal() {
        return refusals.stream().filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** Whether there is anything to run. */
    boolean isSent() {
        return form == Form.TRANSACTION ? firstRefusal() == null : refusals.contains(null);
    }

    /** All commands that can run, in the Redis protocol. To be called once. */
    ByteBuf commands() {
        commands.addComponent(true, shortCommands);
        return form == Form.TRANSACTION
                ? commands.addComponent(true, 0, word("MULTI")).addComponent(true, word("EXEC")) : commands;
    }

    private static ByteBuf word(String command) {
        return Unpooled.copiedBuffer("*1\r\n$" + command.length() + "\r\n" + command + "\r\n", StandardCharsets.US_ASCII);
    }
}
