package io.grapevine.strong.leader;

import io.grapevine.base.IdempotencyKey;
import io.grapevine.base.WriteAttempt;
import io.grapevine.base.WriteAttempt.Verdict;
import io.grapevine.strong.state.AtomicCodec;
import io.grapevine.strong.state.IdempotencyTable;
import io.grapevine.strong.state.IdempotencyTable.Row;
import io.grapevine.strong.wire.EngineHost;
import io.grapevine.strong.wire.Payload;
import io.grapevine.strong.wire.Request;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Judges the deadline and the idempotency key of a request on the leader. It sees the {@link IdempotencyTable} with the
 * rows of this term that are not committed yet, so a retry that overtakes the commit of its first attempt does not run
 * either. It lives for one term.
 */
final class Retries {

    private record Id(long high, long low) {

        static Id of(IdempotencyKey key) {
            return new Id(key.high(), key.low());
        }
    }

    private final EngineHost host;
    private final IdempotencyTable table;
    private final Journal journal;
    private final Map<Id, Row> uncommitted = new HashMap<>();
    private long uncommittedBytes;

    Retries(EngineHost host, IdempotencyTable table, Journal journal) {
        this.host = host;
        this.table = table;
        this.journal = journal;
    }

    /** Returns {@code NONE} if the request may run now. A late retry still gets the reply to its write. */
    Verdict judge(Request request) {
        IdempotencyKey key = request.idempotencyKey();
        Row row = rowOf(request);
        if (key != null && row != null) {
            return row.fingerprint() == key.fingerprint() ? Verdict.REPLAYED : Verdict.KEY_REUSED;
        } else if (request.deadlineMillis() != WriteAttempt.NO_DEADLINE
                && host.unixMillis() >= request.deadlineMillis()) {
            return Verdict.LATE;
        }
        return key == null || table.hasRoom(key, uncommittedBytes) || isRelease(request)
                ? Verdict.NONE
                : Verdict.TOO_MANY_KEYS;
    }

    /** What is remembered under the key of a request; null if there is nothing, or it has no key. */
    @Nullable
    Row rowOf(Request request) {
        IdempotencyKey key = request.idempotencyKey();
        return key == null ? null : IdempotencyTable.find(key, this::get);
    }

    private @Nullable Row get(IdempotencyKey key) {
        Row row = uncommitted.get(Id.of(key));
        return row != null ? row : table.get(key);
    }

    /** Adds the replies of a write to the record that has its effects. Returns false if a retry will run again. */
    boolean remember(Request request, Payload replies) {
        IdempotencyKey key = request.idempotencyKey();
        if (key == null || isRelease(request) && !table.hasRoom(key, uncommittedBytes)) {
            return false;
        }
        add(get(key) == null ? key : key.alternate(), replies);
        return true;
    }

    /** A release needs no room: others wait for the lock, and its fencing token makes a repetition harmless. */
    private static boolean isRelease(Request request) {
        return AtomicCodec.isRelease(request.commands().bytes());
    }

    private void add(IdempotencyKey key, Payload replies) {
        Payload row = IdempotencyTable.encode(key, replies);
        journal.remember(IdempotencyTable.CARRIER, key.identity(), row);
        uncommitted.put(Id.of(key), new Row(key.fingerprint(), key.identity(), replies));
        uncommittedBytes += row.size();
        journal.whenCommitted(host.now(), () -> {
            uncommitted.remove(Id.of(key));
            uncommittedBytes -= row.size();
        });
    }
}
