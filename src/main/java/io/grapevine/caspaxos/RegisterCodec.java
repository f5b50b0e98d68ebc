package io.grapevine.caspaxos;

import io.grapevine.atomic.AtomicEntry;
import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.LockEntry;
import io.grapevine.atomic.Operation;
import io.grapevine.caspaxos.Register.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes the registers of atomic keys. */
final class RegisterCodec {

    private RegisterCodec() {}

    static void write(MessageWriter out, Register register) {
        out.varint(register.changes());
        out.fixed64(register.lastVersion());
        out.u8(register.recent().size());
        for (Change change : register.recent()) {
            out.varint(change.position());
            VoterSetCodec.write(out, change.ballot());
        }
        out.varint(register.entries().size());
        register.entries().forEach((key, entry) -> {
            out.bytes(key);
            out.fixed64(entry.version());
            out.bytes(entry.value());
            out.bytes(entry.contentType());
        });
        out.varint(register.locks().size());
        register.locks().forEach((name, lock) -> {
            out.bytes(name);
            out.fixed64(lock.token());
            out.varint(lock.ttlMillis());
            out.fixed64(lock.renewal());
            out.bytes(lock.holder());
        });
    }

    static Register read(MessageReader in) {
        long changes = in.count();
        long lastVersion = in.clock();
        List<Change> recent = recent(in, changes);
        SortedMap<Bytes, AtomicEntry> entries = new TreeMap<>();
        for (long left = in.varint(0, Register.MAX_BYTES); left > 0; left--) {
            Bytes key = key(in, entries);
            long version = version(in, lastVersion);
            entries.put(key, new AtomicEntry(version, in.bytes(0, Operation.MAX_VALUE_BYTES), in.bytes(0, Operation.MAX_LABEL_BYTES)));
        }
        SortedMap<Bytes, LockEntry> locks = new TreeMap<>();
        for (long left = in.varint(0, Register.MAX_BYTES); left > 0; left--) {
            Bytes name = key(in, locks);
            long token = version(in, lastVersion);
            long ttlMillis = in.varint(Operation.MIN_TTL_MILLIS, Operation.MAX_TTL_MILLIS);
            locks.put(name, new LockEntry(token, ttlMillis, version(in, lastVersion), in.bytes(0, Operation.MAX_LABEL_BYTES)));
        }
        Register register = new Register(changes, recent, lastVersion, Collections.unmodifiableSortedMap(entries),
                Collections.unmodifiableSortedMap(locks));
        if (register.bytes() > Register.MAX_BYTES) {
            throw in.malformed("a register of " + register.bytes() + " bytes");
        }
        return register;
    }

    private static List<Change> recent(MessageReader in, long changes) {
        int count = in.u8();
        if (count > Register.REMEMBERED) {
            throw in.malformed(count + " remembered changes of a register");
        }
        List<Change> recent = new ArrayList<>(count);
        long last = 0;
        for (int i = 0; i < count; i++) {
            last = in.varint(last + 1, changes);
            Ballot ballot = VoterSetCodec.ballot(in);
            if (ballot.equals(Ballot.NONE)) {
                throw in.malformed("a change without a ballot");
            }
            recent.add(new Change(last, ballot));
        }
        return Collections.unmodifiableList(recent);
    }

    private static Bytes key(MessageReader in, SortedMap<Bytes, ?> before) {
        Bytes key = in.bytes(1, Operation.MAX_KEY_BYTES);
        if (!before.isEmpty() && before.lastKey().compareTo(key) >= 0) {
            throw in.malformed("keys of a register that are not sorted");
        }
        return key;
    }

    private static long version(MessageReader in, long lastVersion) {
        long version = in.clock();
        if (version > lastVersion) {
            throw in.malformed("a version above the register's last one");
        }
        return version;
    }
}
