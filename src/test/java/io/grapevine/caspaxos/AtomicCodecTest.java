package io.grapevine.caspaxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.atomic.AtomicEntry;
import io.grapevine.atomic.Bytes;
import io.grapevine.base.Origin;
import io.grapevine.caspaxos.AtomicMessage.Accept;
import io.grapevine.caspaxos.AtomicMessage.Prepare;
import io.grapevine.caspaxos.AtomicMessage.Promise;
import io.grapevine.caspaxos.Register.Change;
import io.grapevine.protocol.VoterMessage;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Messages between voters, as large as they get, and with contents that no node sends. */
final class AtomicCodecTest {

    private static final Ballot BALLOT = new Ballot(5, VoterSamples.OTHER);

    private static Register register(TreeMap<Bytes, AtomicEntry> entries, long lastVersion) {
        List<Change> recent = IntStream.rangeClosed(1, Register.REMEMBERED).mapToObj(i -> new Change(i, new Ballot(i, VoterSamples.OTHER))).toList();
        return new Register(Register.REMEMBERED, recent, lastVersion, entries, new TreeMap<>());
    }

    private static void expectMalformed(AtomicMessage message, String reason) {
        VoterMessage encoded = AtomicCodec.encode(message);
        assertThatThrownBy(() -> AtomicCodec.decode(encoded)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(reason);
    }

    @Test
    void readsFullRegisters() {
        for (int valueBytes : new int[] {0, 100, 4_096}) {
            TreeMap<Bytes, AtomicEntry> entries = new TreeMap<>();
            Register full = register(entries, 9);
            for (int i = 0; full.bytes() <= Register.MAX_BYTES; i++) {
                entries.put(Bytes.of(Integer.toString(i, 36)), new AtomicEntry(9, Bytes.wrap(new byte[valueBytes]), Bytes.EMPTY));
            }
            entries.pollLastEntry();
            Promise message = new Promise(1, BALLOT, full);
            assertThat(AtomicCodec.decode(AtomicCodec.encode(message))).isEqualTo(message);
        }
    }

    @Test
    void readsWhatItWritesAndRefusesEveryTruncation() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 300; i++) {
            AtomicMessage message = new RandomVoterMessages(random, () -> Origin.random(random)).message();
            byte[] body = AtomicCodec.encode(message).body().toArray();
            assertThat(AtomicCodec.decode(new VoterMessage(Bytes.wrap(body)))).isEqualTo(message);
            VoterMessage cut = new VoterMessage(Bytes.wrap(Arrays.copyOf(body, random.nextInt(body.length))));
            assertThatThrownBy(() -> AtomicCodec.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void absurdContentsAreMalformed() {
        TreeMap<Bytes, AtomicEntry> entries = new TreeMap<>();
        entries.put(Bytes.of("k"), new AtomicEntry(10, Bytes.EMPTY, Bytes.EMPTY));
        expectMalformed(new Promise(1, BALLOT, register(entries, 9)), "a version above the register's last one");
        entries.clear();
        for (int i = 0; i < 20; i++) {
            entries.put(Bytes.of("k" + i), new AtomicEntry(1, Bytes.wrap(new byte[4_096]), Bytes.EMPTY));
        }
        expectMalformed(new Promise(1, BALLOT, register(entries, 9)), "a register of");
        VoterSet voters = VoterSamples.voters();
        expectMalformed(new Accept(1, voters, 3, BALLOT, voters), "of the wrong kind");
        expectMalformed(new Accept(1, voters, 3, Ballot.NONE, VoterSamples.register()), "no ballot");
        expectMalformed(new Prepare(1, voters, Register.COUNT + 1, BALLOT), "outside 0 to 1024");
        expectMalformed(new Prepare(1, voters, 1, new Ballot(Long.MAX_VALUE, VoterSamples.OTHER)), "outside 0 to");
        Voter a = new Voter("a", VoterSamples.SELF);
        expectMalformed(new Prepare(1, new VoterSet(1, 0, List.of(a, a, a), null), 1, BALLOT), "not sorted");
        expectMalformed(new Prepare(1, new VoterSet(1, 0, List.of(a, new Voter("b", VoterSamples.OTHER)), null), 1, BALLOT), "a set of 2 voters");
    }
}
