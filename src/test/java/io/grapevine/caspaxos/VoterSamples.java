package io.grapevine.caspaxos;

import io.grapevine.atomic.AtomicEntry;
import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.LockEntry;
import io.grapevine.base.Origin;
import io.grapevine.caspaxos.AtomicMessage.Accept;
import io.grapevine.caspaxos.Register.Change;
import io.grapevine.protocol.VoterMessage;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The message between voters that the golden files of the protocol hold. */
public final class VoterSamples {

    static final Origin SELF = new Origin(0x0011_2233_4455_6677L, 0x8899_aabb_ccdd_eeffL);
    static final Origin OTHER = new Origin(0xf0f1_f2f3_f4f5_f6f7L, 0xf8f9_fafb_fcfd_feffL);
    static final long CLOCK = 0x0199_8877_6655_0001L;

    private VoterSamples() {}

    public static VoterMessage accept() {
        return AtomicCodec.encode(new Accept(0x77, voters(), 1_000, new Ballot(300, SELF), register()));
    }

    /** Three voters, of which the second was restarted. */
    static VoterSet voters() {
        return new VoterSet(CLOCK - 500, 2, List.of(new Voter("a", SELF), new Voter("b", OTHER), new Voter("c", new Origin(5, 6))),
                new Voter("b", new Origin(3, 4)));
    }

    static Register register() {
        SortedMap<Bytes, AtomicEntry> entries = new TreeMap<>();
        entries.put(Bytes.of("color"), new AtomicEntry(CLOCK - 7, Bytes.of("red"), Bytes.of("text/plain")));
        entries.put(Bytes.of("count"), new AtomicEntry(CLOCK - 8, Bytes.of("12"), Bytes.EMPTY));
        SortedMap<Bytes, LockEntry> locks = new TreeMap<>();
        locks.put(Bytes.of("leader"), new LockEntry(CLOCK - 9, 30_000, CLOCK - 2, Bytes.of("shop-1")));
        List<Change> recent = List.of(new Change(17, new Ballot(298, OTHER)), new Change(18, new Ballot(299, SELF)));
        return new Register(18, recent, CLOCK - 2, entries, locks);
    }
}
