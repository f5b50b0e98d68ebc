package io.grapevine.redis.places;

import io.grapevine.access.Caller;
import io.grapevine.access.Right;
import io.grapevine.access.Rights;
import io.grapevine.base.WireCodes;
import io.grapevine.cache.strong.StrongKeys.FlushCursor;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.messages.ClientTracking;
import io.grapevine.redis.messages.TrackingReport.Scope;
import io.grapevine.redis.resp.CommandFraming;
import io.grapevine.redis.resp.ProtocolException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the leader has to know of a client to run its commands, which follow in the Redis protocol.
 *
 * @param resp3 which version of the protocol the client speaks
 * @param isOverHttp whether it has sent its commands in one request over HTTP
 * @param tracking what its node has to know for {@code CLIENT TRACKING}
 * @param caller who it is, with its rights; null if its node lets everybody do everything
 * @param watched the version that each watched key had, by its address
 */
public record RequestHeader(Kind kind, boolean resp3, boolean isOverHttp, int database, Scope tracking, @Nullable Caller caller,
        Map<ByteBuffer, String> watched) {

    private static final int KIND_MASK = 3;
    private static final int RESP3 = 4;
    private static final int OVER_HTTP = 8;
    private static final int HAS_CALLER = 16;
    private static final int TRACKING_SHIFT = 5;
    private static final WireCodes<Kind> KINDS = new WireCodes<>(Kind.class).with(0, Kind.COMMANDS).with(1, Kind.TRANSACTION).with(2, Kind.WATCH).with(3, Kind.FLUSH);
    private static final WireCodes<Scope> SCOPES = new WireCodes<>(Scope.class).with(0, Scope.NOTHING).with(1, Scope.READS).with(2, Scope.READS_AND_WRITES);

    /** What is asked for. */
    public enum Kind {
        /** The {@link LeaderReplies} to the commands. The leader may stop before the last one: after long replies or a long time, or at a script that it lacks. */
        COMMANDS,
        /** The reply to the EXEC of a transaction, in the same form. */
        TRANSACTION,
        /** The version of each key of a WATCH, as a text with a line for each. */
        WATCH,
        /** One step of a flush. A cursor follows instead of commands, and another one is the answer. */
        FLUSH
    }

    static RequestHeader of(Client client, Kind kind) {
        ClientTracking tracking = kind == Kind.WATCH ? null : ClientTracking.of(client);
        return new RequestHeader(kind, client.isResp3(), client.isOverHttp(), client.database(), tracking == null ? Scope.NOTHING : tracking.reportScope(),
                client.access().caller(), kind == Kind.TRANSACTION ? client.watched() : Map.of());
    }

    /** @param database negative for all */
    static byte[] flush(int database, FlushCursor cursor, @Nullable Caller caller) {
        ByteBuf request = Unpooled.buffer();
        new RequestHeader(Kind.FLUSH, false, false, database, Scope.NOTHING, caller, Map.of()).writeTo(request);
        return ByteBufUtil.getBytes(request.writeBytes(cursorBytes(cursor)));
    }

    public static byte[] cursorBytes(FlushCursor cursor) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(cursor.after()).putLong(cursor.last()).array();
    }

    public static FlushCursor readCursor(ByteBuf from) {
        return new FlushCursor(from.readLong(), from.readLong());
    }

    void writeTo(ByteBuf to) {
        to.writeByte(KINDS.encode(kind) | (resp3 ? RESP3 : 0) | (isOverHttp ? OVER_HTTP : 0) | (caller == null ? 0 : HAS_CALLER)
                | SCOPES.encode(tracking) << TRACKING_SHIFT);
        to.writeShort(database);
        if (caller != null) {
            writeText(caller.name(), to);
            List<String> rights = caller.rights().texts();
            to.writeShort(rights.size());
            rights.forEach(right -> writeText(right, to));
        }
        to.writeInt(watched.size());
        watched.forEach((key, version) -> {
            to.writeShort(key.remaining()).writeBytes(key.duplicate());
            writeText(version, to);
        });
    }

    public static RequestHeader read(ByteBuf from) {
        int flags = from.readByte();
        int database = from.readShort();
        Caller caller = (flags & HAS_CALLER) == 0 ? null : readCaller(from);
        Map<ByteBuffer, String> watched = new LinkedHashMap<>();
        for (int left = from.readInt(); left > 0; left--) {
            watched.put(ByteBuffer.wrap(readBytes(from)), readText(from));
        }
        return new RequestHeader(KINDS.decode(flags & KIND_MASK), (flags & RESP3) != 0, (flags & OVER_HTTP) != 0, database,
                SCOPES.decode(flags >> TRACKING_SHIFT), caller, watched);
    }

    /** Checks that the rest of the request is what this header announces, without consuming it. */
    public void checkBody(ByteBuf body) throws ProtocolException {
        if (kind == Kind.FLUSH) {
            readCursor(body.duplicate());
            return;
        }
        if (database < 0) {
            throw new IllegalArgumentException("the database of a request is " + database + "; allowed: 0 or more");
        }
        int count = CommandFraming.count(body.nioBuffer());
        int max = kind == Kind.TRANSACTION ? Integer.MAX_VALUE : LeaderReplies.MAX_COUNT;
        if (count < 1 || count > max) {
            throw new IllegalArgumentException("a request has " + count + " commands; allowed: 1 to " + max);
        }
    }

    private static Caller readCaller(ByteBuf from) {
        String name = readText(from);
        List<Right> rights = new ArrayList<>();
        for (int left = from.readUnsignedShort(); left > 0; left--) {
            Right right = Right.parse(readText(from));
            if (right != null) {
                rights.add(right);
            }
        }
        return Caller.ofOtherNode(name, Rights.of(rights));
    }

    private static void writeText(String text, ByteBuf to) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        to.writeShort(bytes.length).writeBytes(bytes);
    }

    private static String readText(ByteBuf from) {
        return new String(readBytes(from), StandardCharsets.UTF_8);
    }

    private static byte[] readBytes(ByteBuf from) {
        byte[] bytes = new byte[from.readUnsignedShort()];
        from.readBytes(bytes);
        return bytes;
    }
}
