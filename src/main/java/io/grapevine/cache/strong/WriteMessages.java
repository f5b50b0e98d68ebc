package io.grapevine.cache.strong;

import io.grapevine.base.CacheFullException;
import io.grapevine.base.LogUnavailableException;
import io.grapevine.base.Reason;
import io.grapevine.base.UnreadableValueException;
import io.grapevine.base.WireCodes;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.DocumentPatch;
import io.grapevine.cache.EntryReader;
import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.EntryWrite.Kind;
import io.grapevine.cache.OutcomeUnknownException;
import io.grapevine.cache.PatchException;
import io.grapevine.cache.PatchSource;
import io.grapevine.cache.PatchSource.Form;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.WriteOptions;
import io.grapevine.cache.WriteResult;
import io.grapevine.cache.WriteResult.Status;
import io.grapevine.cache.WrongTypeException;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Request;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Encodes an {@link EntryWrite} for the leader of strong keys, and the leader's reply. */
final class WriteMessages {

    private static final int HEAD_BYTES = 128;
    private static final byte[] NO_VALUE = {};

    private static final WireCodes<Kind> KINDS = new WireCodes<>(Kind.class).with(0, Kind.PUT).with(1, Kind.PATCH).with(2, Kind.REMOVE).with(3, Kind.TOUCH)
            .with(4, Kind.INCREMENT).with(5, Kind.CHECK).with(6, Kind.BOUNDED_INCREMENT);
    private static final WireCodes<Form> FORMS = new WireCodes<>(Form.class).with(0, Form.MERGE).with(1, Form.OPERATIONS).with(2, Form.DIFFERENCE);
    private static final WireCodes<Status> STATUSES = new WireCodes<>(Status.class).with(0, Status.CREATED).with(1, Status.REPLACED).with(2, Status.REMOVED)
            .with(3, Status.NOT_FOUND).with(4, Status.PRECONDITION_FAILED);
    private static final WireCodes<Verdict> VERDICTS = new WireCodes<>(Verdict.class).with(0, Verdict.RAN).with(1, Verdict.CHANGED).with(2, Verdict.NOT_STRONG)
            .with(3, Verdict.REFUSED);
    /** The preconditions that the leader knows, by their codes. The sender evaluates all others itself. */
    private static final List<Precondition> PRECONDITIONS = List.of(Precondition.NONE, Precondition.ABSENT, Precondition.PRESENT);

    /** What the leader has done with a request. */
    enum Verdict {
        /** It has run the write. */
        RAN,
        /** Nothing, because the key has another revision than the sender expects. The reply has the present entry. */
        CHANGED,
        /** Nothing, because the key is not strong, or not yet. */
        NOT_STRONG,
        /** Nothing, because the write has thrown. {@link #decodeReply} throws the same. */
        REFUSED
    }

    /**
     * A write as the leader gets it.
     *
     * @param revision what the key must have, as {@link #revisionOf} gives it; null for anything
     * @param caller the name for the log of writes
     */
    record Forwarded(EntryWrite write, @Nullable String revision, @Nullable String caller) {}

    /** The leader's reply. */
    record Reply(Verdict verdict, WriteResult result) {}

    private WriteMessages() {}

    static String revisionOf(@Nullable CacheEntry entry) {
        return entry == null ? "" : entry.revision();
    }

    // ---- requests

    static byte[] encode(Forwarded request) {
        EntryWrite write = request.write;
        Output out = new Output(HEAD_BYTES + write.address.length + write.payloadBytes());
        out.u8(Request.ENTRY_WRITE).u8(KINDS.encode(write.kind)).flag(write.returnsValue).bytes(write.address);
        writeOptional(out, request.revision);
        writeOptional(out, request.caller);
        out.text(write.options.contentType()).i64(write.options.ttlNanos()).u8(PRECONDITIONS.indexOf(write.options.precondition())).i64(write.amount);
        out.bytes(write.value);
        if (write.kind == Kind.BOUNDED_INCREMENT) {
            out.i64(write.min).i64(write.max);
        }
        PatchSource source = write.patchSource();
        if (source != null) {
            out.u8(FORMS.encode(source.form)).bytes(source.json).bytes(source.before);
        }
        return out.toBytes();
    }

    /** @throws RuntimeException if the bytes are malformed */
    static Forwarded decodeRequest(byte[] bytes) {
        Input in = new Input(bytes);
        in.u8();
        Kind kind = KINDS.decode(in.u8());
        boolean returnsValue = in.flag();
        byte[] address = in.bytes();
        String revision = in.flag() ? in.text() : null;
        String caller = in.flag() ? in.text() : null;
        WriteOptions options = new WriteOptions(in.text(), in.i64(), PRECONDITIONS.get(in.u8()), false);
        long amount = in.i64();
        byte[] value = in.bytes();
        DocumentPatch patch = kind == Kind.PATCH ? new PatchSource(FORMS.decode(in.u8()), in.bytes(), in.bytes()).parse() : null;
        EntryWrite write = new EntryWrite(kind, address, options, value, patch, amount, returnsValue);
        if (kind == Kind.BOUNDED_INCREMENT) {
            write = write.within(in.i64(), in.i64());
        }
        return new Forwarded(write, revision, caller);
    }

    private static void writeOptional(Output out, @Nullable String text) {
        out.flag(text != null);
        if (text != null) {
            out.text(text);
        }
    }

    // ---- replies

    /** The entry travels without its value if the sender does not want that, or has sent it. */
    static byte[] encode(Reply reply, EntryWrite write, long nowNanos) {
        Output out = new Output(HEAD_BYTES).u8(VERDICTS.encode(reply.verdict)).u8(STATUSES.encode(reply.result.status()));
        CacheEntry shown = reply.result.entry();
        out.flag(shown != null);
        if (shown != null) {
            Entry entry = EntryReader.stored(shown);
            boolean hasValue = write.returnsValue && !(write.kind == Kind.PUT && reply.result.isDone());
            out.i64(entry.number()).i64(entry.timestamp()).i64(entry.leftNanos(nowNanos)).bytes(hasValue ? entry.wholeBlock() : NO_VALUE);
        }
        return out.toBytes();
    }

    /** For a reply that is remembered under an idempotency key. It has no value, but the digits of a sum follow it. */
    static byte[] encodeBriefly(Reply reply, EntryWrite write, long nowNanos) {
        byte[] bytes = encode(reply, write.withoutValueInResult(), nowNanos);
        if (write.kind != Kind.INCREMENT && write.kind != Kind.BOUNDED_INCREMENT) {
            return bytes;
        }
        return new Output(HEAD_BYTES).raw(bytes, 0, bytes.length).text(reply.result.written().text()).toBytes();
    }

    static byte[] encodeRefusal(RuntimeException failure) {
        return new Output(HEAD_BYTES).u8(VERDICTS.encode(Verdict.REFUSED)).u8(Refusal.of(failure).code).text(isRefusal(failure) ? String.valueOf(failure.getMessage()) : Reason.of(failure)).toBytes();
    }

    /** @throws RuntimeException what the write has thrown on the leader */
    static Reply decodeReply(byte[] bytes, EntryWrite write, ByteKeyCache cache) {
        Input in = new Input(bytes);
        Verdict verdict = VERDICTS.decode(in.u8());
        if (verdict == Verdict.REFUSED) {
            throw Refusal.of(in.u8()).create.apply(in.text());
        }
        Status status = STATUSES.decode(in.u8());
        if (!in.flag()) {
            return new Reply(verdict, new WriteResult(status, null, null));
        }
        long nanos = cache.nanos();
        long number = in.i64();
        long timestamp = in.i64();
        long leftNanos = in.i64();
        byte[] block = in.bytes();
        if (block.length == 0) {
            byte[] value = in.hasMore() ? in.bytes() : write.returnsValue ? write.value : NO_VALUE;
            block = StrongEntries.block(cache.driver().map().keyAt(write.address), write.options.contentType(), value);
        }
        Entry entry = StrongEntries.of(cache.driver().map()).create(number, timestamp, leftNanos == VersionedEntry.FOREVER ? leftNanos : nanos + leftNanos, block, null);
        return new Reply(verdict, new WriteResult(status, cache.entries().readAlone(entry, nanos), null));
    }

    /** Whether a write throws this for a reason that its caller should hear, and not because of a bug. */
    static boolean isRefusal(RuntimeException failure) {
        return Refusal.of(failure) != Refusal.FAILURE;
    }

    /** The exceptions that the sender throws in the leader's place. The first one that fits counts. */
    private enum Refusal {
        DISK_FULL(1, e -> e instanceof CacheFullException full && full.isOfDisk(), CacheFullException::ofDisk),
        CACHE_FULL(2, CacheFullException.class::isInstance, CacheFullException::new),
        PATCH_TOO_LARGE(3, e -> e instanceof PatchException refused && refused.isTooLarge(), PatchException::tooLarge),
        PATCH_CONFLICT(4, PatchException.class::isInstance, PatchException::conflict),
        WRONG_TYPE(5, WrongTypeException.class::isInstance, WrongTypeException::new),
        UNREADABLE(6, UnreadableValueException.class::isInstance, UnreadableValueException::new),
        LOG_UNAVAILABLE(7, LogUnavailableException.class::isInstance, LogUnavailableException::new),
        BAD_ARGUMENT(8, IllegalArgumentException.class::isInstance, IllegalArgumentException::new),
        FAILURE(0, e -> true, reason -> new OutcomeUnknownException("the write has failed on the leader of the strong keys, whose log says why: " + reason));

        final int code;
        @SuppressWarnings("ImmutableEnumChecker")
        final Predicate<RuntimeException> fits;
        @SuppressWarnings("ImmutableEnumChecker")
        final Function<String, RuntimeException> create;

        Refusal(int code, Predicate<RuntimeException> fits, Function<String, RuntimeException> create) {
            this.code = code;
            this.fits = fits;
            this.create = create;
        }

        static Refusal of(RuntimeException failure) {
            return Arrays.stream(values()).filter(refusal -> refusal.fits.test(failure)).findFirst().orElse(FAILURE);
        }

        static Refusal of(int code) {
            return Arrays.stream(values()).filter(refusal -> refusal.code == code).findFirst().orElse(FAILURE);
        }
    }
}
