package io.grapevine.strong.state;

import io.grapevine.base.Bytes;
import io.grapevine.base.WireCodes;
import io.grapevine.node.atomic.AtomicEntry;
import io.grapevine.node.atomic.Condition;
import io.grapevine.node.atomic.LockEntry;
import io.grapevine.node.atomic.Operation;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Operation.Clear;
import io.grapevine.node.atomic.Operation.Get;
import io.grapevine.node.atomic.Operation.GetLock;
import io.grapevine.node.atomic.Operation.Put;
import io.grapevine.node.atomic.Operation.Release;
import io.grapevine.node.atomic.Operation.Remove;
import io.grapevine.node.atomic.Operation.Renew;
import io.grapevine.node.atomic.Outcome;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Request;
import org.jspecify.annotations.Nullable;

/** Encodes operations on atomic keys and locks, and their outcomes. */
public final class AtomicCodec {

    /** The first byte of a request tells the operation. Requests for the {@code CommandRunner} begin with another one. */
    private static final int GET = 128;
    private static final int PUT = 129;
    private static final int REMOVE = 130;
    private static final int ADD = 131;
    private static final int CLEAR = 132;
    private static final int GET_LOCK = 133;
    private static final int ACQUIRE = 134;
    private static final int RENEW = 135;
    private static final int RELEASE = 136;

    private static final WireCodes<Condition.Kind> CONDITIONS = new WireCodes<>(Condition.Kind.class).with(0, Condition.Kind.ANY).with(1, Condition.Kind.ABSENT)
            .with(2, Condition.Kind.PRESENT).with(3, Condition.Kind.VERSION);
    private static final WireCodes<Outcome.Status> STATUSES = new WireCodes<>(Outcome.Status.class).with(0, Outcome.Status.DONE).with(1, Outcome.Status.NOT_FOUND)
            .with(2, Outcome.Status.CONDITION_FAILED).with(3, Outcome.Status.NOT_A_NUMBER).with(4, Outcome.Status.FULL).with(5, Outcome.Status.UNAVAILABLE)
            .with(6, Outcome.Status.UNKNOWN);

    /**
     * An operation on its way to the leader.
     *
     * @param operation its condition is not a {@link Condition.Kind#TEST}
     * @param ticket names the client's turn on the key ({@code AtomicTurns}); 0 for none
     * @param takesTurn whether the turn begins with this operation. Otherwise it ends with it
     */
    public record AtomicRequest(Operation operation, long ticket, boolean takesTurn) {}

    /** @param hasMore whether a {@link Clear} has left keys to the next request */
    public record AtomicReply(Outcome outcome, boolean hasMore) {}

    private AtomicCodec() {}

    public static boolean isRequest(byte[] commands) {
        return Byte.toUnsignedInt(commands[0]) >= GET && !Request.isEntryWrite(commands);
    }

    public static boolean isRelease(byte[] commands) {
        return Byte.toUnsignedInt(commands[0]) == RELEASE;
    }

    public static byte[] encode(AtomicRequest request) {
        Output out = new Output(128);
        Operation operation = request.operation;
        switch (operation) {
            case Put put -> begin(out, PUT, request).bytes(put.value().toArray()).bytes(put.contentType().toArray());
            case Remove _ -> begin(out, REMOVE, request);
            case Add add -> begin(out, ADD, request).i64(add.by());
            case Clear clear ->
                begin(out, CLEAR, request)
                        .list(clear.prefixes(), (Bytes prefix, Output to) -> to.bytes(prefix.toArray()));
            case Acquire acquire ->
                begin(out, ACQUIRE, request).i64(acquire.ttlMillis()).bytes(acquire.holder().toArray());
            case Renew renew -> begin(out, RENEW, request).i64(renew.token()).i64(renew.ttlMillis());
            case Release release -> begin(out, RELEASE, request).i64(release.token());
            case Get _ -> begin(out, GET, request);
            case GetLock _ -> begin(out, GET_LOCK, request);
        }
        return out.toBytes();
    }

    private static Output begin(Output out, int type, AtomicRequest request) {
        Condition condition = request.operation.condition();
        return out.u8(type).i64(request.ticket).flag(request.takesTurn).bytes(request.operation.key().toArray())
                .u8(CONDITIONS.encode(condition.kind())).i64(condition.version());
    }

    public static AtomicRequest decodeRequest(byte[] bytes) {
        Input in = new Input(bytes);
        int type = in.u8();
        long ticket = in.i64();
        boolean takesTurn = in.flag();
        Bytes key = readBytes(in);
        Condition condition = new Condition(CONDITIONS.decode(in.u8()), in.i64(), null);
        Operation operation = switch (type) {
            case GET -> new Get(key);
            case PUT -> new Put(key, readBytes(in), readBytes(in), condition);
            case REMOVE -> new Remove(key, condition);
            case ADD -> new Add(key, in.i64(), condition);
            case CLEAR -> new Clear(in.list(AtomicCodec::readBytes));
            case GET_LOCK -> new GetLock(key);
            case ACQUIRE -> new Acquire(key, in.i64(), readBytes(in));
            case RENEW -> new Renew(key, in.i64(), in.i64());
            case RELEASE -> new Release(key, in.i64());
            default -> throw new IllegalArgumentException("an operation on atomic keys has the unknown type " + type);
        };
        return new AtomicRequest(operation, ticket, takesTurn);
    }

    public static byte[] encode(AtomicReply reply) {
        Output out = new Output(64).u8(STATUSES.encode(reply.outcome.status()));
        writeEntry(out, reply.outcome.entry());
        writeLock(out, reply.outcome.lock());
        return out.flag(reply.outcome.created()).flag(reply.hasMore).toBytes();
    }

    public static AtomicReply decodeReply(byte[] bytes) {
        Input in = new Input(bytes);
        return new AtomicReply(new Outcome(STATUSES.decode(in.u8()), readEntry(in), readLock(in), in.flag()), in.flag());
    }

    static void writeEntry(Output out, @Nullable AtomicEntry entry) {
        out.flag(entry != null);
        if (entry != null) {
            out.i64(entry.version()).bytes(entry.value().toArray()).bytes(entry.contentType().toArray());
        }
    }

    static @Nullable AtomicEntry readEntry(Input in) {
        return in.flag() ? new AtomicEntry(in.i64(), readBytes(in), readBytes(in)) : null;
    }

    static void writeLock(Output out, @Nullable LockEntry lock) {
        out.flag(lock != null);
        if (lock != null) {
            out.i64(lock.token()).i64(lock.ttlMillis()).i64(lock.renewal()).bytes(lock.holder().toArray());
        }
    }

    static @Nullable LockEntry readLock(Input in) {
        return in.flag() ? new LockEntry(in.i64(), in.i64(), in.i64(), readBytes(in)) : null;
    }

    static Bytes readBytes(Input in) {
        byte[] bytes = in.bytes();
        return bytes.length == 0 ? Bytes.EMPTY : Bytes.wrap(bytes);
    }
}
