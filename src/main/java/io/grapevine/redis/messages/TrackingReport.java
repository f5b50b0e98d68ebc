package io.grapevine.redis.messages;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.WriteResult;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.CommandObserver;
import io.grapevine.redis.command.KeyPositions;
import io.grapevine.redis.resp.ByteName;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the leader of strong keys tells the node of a client with {@code CLIENT TRACKING}, behind the replies to one request: the keys that scripts have read,
 * and for {@code NOLOOP} the changes that the client has made. The client's node can see neither from the commands.
 *
 * <p>A change is named by the revisions of its key before and after it. Followers see several writes to a key in one record as one change, so the new revision
 * alone could hide the write of another client.
 */
public final class TrackingReport implements CommandObserver {

    /** Past so many reads, the client drops all its copies. Past so many changes, it gets invalidations for its own writes. */
    private static final int MAX_ITEMS = 4_096;

    /** What a request asks the leader to report. The order is part of the protocol. */
    public enum Scope {
        NOTHING,
        READS,
        READS_AND_WRITES
    }

    /** The revisions of a key before and after the client's latest run of writes that no other client has interrupted. */
    private record Span(String first, String last) {}

    private final ByteKeyCache cache;
    private final Scope scope;
    /** The revision that each key had when it was read last. */
    private final Map<ByteName, String> reads = new LinkedHashMap<>();
    private final Map<ByteName, Span> written = new HashMap<>();
    private final Set<String> changes = new LinkedHashSet<>();
    private boolean hasRunScript;

    public TrackingReport(ByteKeyCache cache, Scope scope) {
        this.cache = cache;
        this.scope = scope;
    }

    /** The revision of an entry; empty for a missing key. */
    static String revision(@Nullable CacheEntry entry) {
        return entry == null ? "" : entry.revision();
    }

    static String change(String before, String after) {
        return before + ">" + after;
    }

    // ---- at the leader, under the node's lock

    @Override
    public void onCommand(Command command, Request request) throws CommandException {
        if (command.runsScript()) {
            hasRunScript = true;
            return;
        }
        for (int position : Objects.requireNonNullElse(KeyPositions.of(command, request), List.<Integer>of())) {
            ByteName key = new ByteName(request.key(position));
            if (command.access().changes()) {
                beforeWrite(key);
            } else if ((hasRunScript || written.containsKey(key)) && reads.size() <= MAX_ITEMS) {
                // The client's node tracks all other reads by itself. It forgets a key when the key changes, even if the read followed that change.
                reads.put(key, revisionOf(key));
            }
        }
    }

    private void beforeWrite(ByteName key) {
        if (scope == Scope.READS_AND_WRITES && (written.size() < MAX_ITEMS || written.containsKey(key))) {
            String present = revisionOf(key);
            written.merge(key, new Span(present, present), (known, fresh) -> known.last.equals(present) ? known : fresh);
        }
    }

    @Override
    public void onOwnWrite(WriteResult result) {
        CacheEntry entry = result.entry();
        ByteName key = entry == null ? null : new ByteName(entry.address());
        Span span = key == null ? null : written.get(key);
        if (key != null && span != null && changes.size() < MAX_ITEMS) {
            String present = revisionOf(key);
            changes.add(change(span.last, present));
            changes.add(change(span.first, present));
            written.put(key, new Span(span.first, present));
        }
    }

    private String revisionOf(ByteName key) {
        return revision(cache.peek(key.bytes(), cache.readNanos()));
    }

    /** Returns the answer to the request with this report behind it. */
    public byte[] appendTo(byte[] answer) {
        ByteBuf out = Unpooled.buffer(answer.length + 64).writeBytes(answer).writeShort(changes.size());
        changes.forEach(change -> write(change.getBytes(StandardCharsets.US_ASCII), out));
        out.writeShort(reads.size());
        reads.forEach((key, revision) -> {
            write(key.bytes(), out);
            write(revision.getBytes(StandardCharsets.US_ASCII), out);
        });
        return ByteBufUtil.getBytes(out.writeInt(answer.length));
    }

    private static void write(byte[] bytes, ByteBuf out) {
        out.writeShort(bytes.length).writeBytes(bytes);
    }

    // ---- at the client's node, on its event loop

    /** Passes the report behind an answer to the client's tracking, and returns the answer without it. */
    public static byte[] apply(byte[] answer, ClientTracking client) {
        ByteBuf in = Unpooled.wrappedBuffer(answer);
        int start = in.getInt(answer.length - Integer.BYTES);
        in.readerIndex(start);
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            client.addOwnChange(new String(read(in), StandardCharsets.US_ASCII));
        }
        Map<ByteName, String> revisions = new LinkedHashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            revisions.put(new ByteName(read(in)), new String(read(in), StandardCharsets.US_ASCII));
        }
        client.onReadsAtLeader(revisions, revisions.size() <= MAX_ITEMS);
        return Arrays.copyOf(answer, start);
    }

    private static byte[] read(ByteBuf in) {
        byte[] bytes = new byte[in.readUnsignedShort()];
        in.readBytes(bytes);
        return bytes;
    }
}
