package io.grapevine.redis.places;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.command.KeyPositions;
import io.grapevine.redis.resp.CommandReader;
import io.grapevine.redis.resp.ProtocolException;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.scripts.Script;
import io.grapevine.redis.scripts.ScriptCache;
import io.grapevine.strong.UnappliedWrites;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The bytes of one request to the leader: a {@link RequestHeader}, and commands in the Redis protocol.
 *
 * <p>{@code EVALSHA} travels as the client sent it. The leader stops at a script that it lacks ({@link LeaderReplies#MISSING_SCRIPT}), and the remaining
 * commands are then sent with texts: the first call of each script becomes an {@code EVAL}, which makes the script known for the calls behind it.
 */
final class ForwardedCommands {

    /** An {@code EVALSHA} whose script this node has, and its place in the message. */
    private record ScriptCall(int from, int to, Command command, Request request, Script script) {}

    private final ScriptCache scripts;
    private final ByteBuf message = Unpooled.buffer(128);
    private final int headerBytes;
    private final List<ScriptCall> scriptCalls = new ArrayList<>(0);
    /** Whether a command may write any key: a flush, or a script that declares none. */
    private boolean mayWriteAnyKey;

    ForwardedCommands(RequestHeader header, ScriptCache scripts) {
        this.scripts = scripts;
        header.writeTo(message);
        this.headerBytes = message.writerIndex();
    }

    void add(Command command, Request request) {
        int from = size();
        mayWriteAnyKey |= command.has(CommandFlag.FLUSHES)
                || command.runsScript() && KeyPositions.keys(command).next(request, 0) == 0;
        add(request);
        Script script = scripts.named(command, request);
        if (script != null) {
            scriptCalls.add(new ScriptCall(from, size(), command, request.detached(), script));
        }
    }

    /** Adds a command that calls no script. */
    void add(Request request) {
        message.ensureWritable(request.totalLength());
        request.writeTo(message);
    }

    /** The bytes so far, without the texts of scripts. The next command begins at this offset. */
    int size() {
        return message.writerIndex();
    }

    boolean namesScripts() {
        return !scriptCalls.isEmpty();
    }

    /** Adds each argument that could be a key. That includes those which a script takes from {@code ARGV}. */
    void addKeysTo(UnappliedWrites writes) {
        if (mayWriteAnyKey) {
            writes.addAllKeys();
            return;
        }
        CommandReader reader = CommandReader.of(ByteBufUtil.getBytes(message), headerBytes);
        try {
            while (reader.next()) {
                Request request = reader.request();
                for (int i = 1; i < request.count(); i++) {
                    if (request.length(i) <= ByteKeyCache.MAX_KEY_BYTES) {
                        writes.add(request.copy(i));
                    }
                }
            }
        } catch (ProtocolException e) {
            throw new IllegalStateException("this node cannot read the commands that it has encoded", e);
        }
    }

    /** Returns the header, and the commands that begin at an offset or behind it. */
    byte[] encode(int offset, boolean withTexts) {
        int next = Math.max(offset, headerBytes);
        ByteBuf out = Unpooled.buffer(headerBytes + size() - next).writeBytes(message, 0, headerBytes);
        Set<String> included = new HashSet<>();
        for (ScriptCall call : scriptCalls) {
            if (withTexts && call.from >= next && included.add(call.script.hash())) {
                out.writeBytes(message, next, call.from - next);
                call.script.inlinedInto(call.command, call.request).writeTo(out);
                next = call.to;
            }
        }
        out.writeBytes(message, next, size() - next);
        return ByteBufUtil.getBytes(out, 0, out.writerIndex(), false);
    }
}
