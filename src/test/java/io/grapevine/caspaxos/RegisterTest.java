package io.grapevine.caspaxos;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.atomic.AtomicEntry;
import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.Condition;
import io.grapevine.atomic.LockEntry;
import io.grapevine.atomic.Operation;
import io.grapevine.atomic.Operation.Acquire;
import io.grapevine.atomic.Operation.Add;
import io.grapevine.atomic.Operation.Get;
import io.grapevine.atomic.Operation.GetLock;
import io.grapevine.atomic.Operation.Put;
import io.grapevine.atomic.Operation.Release;
import io.grapevine.atomic.Operation.Remove;
import io.grapevine.atomic.Operation.Renew;
import io.grapevine.atomic.Outcome;
import io.grapevine.atomic.Outcome.Status;
import io.grapevine.base.Origin;
import io.grapevine.caspaxos.Register.Change;
import io.grapevine.caspaxos.Register.Lineage;
import org.junit.jupiter.api.Test;

/** Tests what operations do to a register. */
final class RegisterTest {

    private static final Bytes KEY = Bytes.of("k");
    private static final Bytes HOLDER = Bytes.of("shop-1");

    private Register register = Register.EMPTY;

    /** Applies an operation at a time at which the cluster's clock stands still. */
    private Outcome apply(Operation operation) {
        return apply(operation, 0);
    }

    private Outcome apply(Operation operation, long expired) {
        Step step = register.apply(operation, expired, 100);
        assertThat(step.after() != register).isEqualTo(step.changed());
        register = (Register) step.after();
        return step.outcome();
    }

    private Status put(String value, Condition condition) {
        return apply(new Put(KEY, Bytes.of(value), condition)).status();
    }

    @Test
    void versionsRiseThoughTheClockStandsStillAndTheKeyIsRemoved() {
        assertThat(put("a", Condition.ABSENT)).isEqualTo(Status.DONE);
        assertThat(put("b", Condition.ABSENT)).isEqualTo(Status.CONDITION_FAILED);
        assertThat(put("b", Condition.version(100))).isEqualTo(Status.DONE);
        assertThat(apply(new Remove(KEY, Condition.version(100))).status()).isEqualTo(Status.CONDITION_FAILED);
        assertThat(apply(new Remove(KEY, Condition.PRESENT)).status()).isEqualTo(Status.DONE);
        assertThat(apply(new Remove(KEY, Condition.ANY)).status()).isEqualTo(Status.NOT_FOUND);
        assertThat(apply(new Put(KEY, KEY, Condition.ANY)).entry()).isEqualTo(new AtomicEntry(103, KEY, Bytes.EMPTY));
    }

    @Test
    void aSealedRegisterRefusesEveryOperation() {
        put("a", Condition.ANY);
        register = register.sealed().withChange(new Ballot(1, new Origin(1, 1)));
        assertThat(put("b", Condition.ANY)).isEqualTo(Status.UNAVAILABLE);
        assertThat(apply(new Get(KEY)).status()).isEqualTo(Status.UNAVAILABLE);
    }

    @Test
    void addsToWholeNumbersOnly() {
        assertThat(apply(new Add(KEY, -5)).entry()).isEqualTo(new AtomicEntry(100, Bytes.of("-5"), Bytes.of("text/plain; charset=utf-8")));
        assertThat(apply(new Add(KEY, Long.MIN_VALUE)).status()).isEqualTo(Status.NOT_A_NUMBER);
        assertThat(apply(new Add(KEY, Long.MAX_VALUE)).status()).isEqualTo(Status.DONE);
        for (String text : new String[] {"", "1.5", "one", "9223372036854775808", "000000000000000000000001"}) {
            put(text, Condition.ANY);
            assertThat(apply(new Add(KEY, 1)).status()).as(text).isEqualTo(Status.NOT_A_NUMBER);
        }
        for (String saved : new String[] {"41", "41\n", "\ufeff41\r\n", " +41\t", "-0000041"}) {
            put(saved, Condition.ANY);
            assertThat(requireNonNull(apply(new Add(KEY, 1)).entry()).value().toString()).as(saved).isEqualTo(saved.startsWith("-") ? "-40" : "42");
        }
    }

    @Test
    void addsOnlyIfTheConditionHolds() {
        Condition inStock = Condition.test(entry -> entry != null && !entry.value().equals(Bytes.of("0")));
        assertThat(apply(new Add(KEY, -1, inStock)).status()).isEqualTo(Status.CONDITION_FAILED);
        put("1", Condition.ANY);
        assertThat(requireNonNull(apply(new Add(KEY, -1, inStock)).entry()).value()).isEqualTo(Bytes.of("0"));
        assertThat(apply(new Add(KEY, -1, inStock)).status()).isEqualTo(Status.CONDITION_FAILED);
    }

    @Test
    void aFullRegisterTakesNothingMoreAndGivesRoomAgain() {
        Bytes large = Bytes.of(new byte[Operation.MAX_VALUE_BYTES]);
        int count = 0;
        while (apply(new Put(Bytes.of("key" + count), large, Condition.ANY)).status() == Status.DONE) {
            count++;
        }
        assertThat(count).isEqualTo(Register.MAX_BYTES / (Operation.MAX_VALUE_BYTES + 4 + Register.OVERHEAD_BYTES));
        assertThat(apply(new Remove(Bytes.of("key0"), Condition.ANY)).status()).isEqualTo(Status.DONE);
        assertThat(apply(new Put(Bytes.of("more"), large, Condition.ANY)).status()).isEqualTo(Status.DONE);
    }

    @Test
    void aLockBelongsToItsToken() {
        LockEntry held = apply(new Acquire(KEY, 1_000, HOLDER)).lock();
        assertThat(held).isEqualTo(new LockEntry(100, 1_000, 100, HOLDER));
        assertThat(apply(new Acquire(KEY, 1_000, HOLDER)).status()).isEqualTo(Status.CONDITION_FAILED);
        assertThat(apply(new Renew(KEY, 100, 2_000)).lock()).isEqualTo(new LockEntry(100, 2_000, 101, HOLDER));
        assertThat(apply(new Acquire(KEY, 1_000, HOLDER), 100).status()).as("renewed meanwhile").isEqualTo(Status.CONDITION_FAILED);
        assertThat(apply(new Acquire(KEY, 1_000, HOLDER), 101).lock()).isEqualTo(new LockEntry(102, 1_000, 102, HOLDER));
        assertThat(apply(new Renew(KEY, 100, 1_000)).status()).isEqualTo(Status.NOT_FOUND);
        assertThat(apply(new Release(KEY, 100)).status()).isEqualTo(Status.NOT_FOUND);
        assertThat(apply(new Release(KEY, 102)).status()).isEqualTo(Status.DONE);
        assertThat(apply(new Acquire(KEY, 1_000, HOLDER)).lock()).isEqualTo(new LockEntry(104, 1_000, 104, HOLDER));
    }

    @Test
    void aLockShowsItsHolder() {
        assertThat(apply(new GetLock(KEY))).isEqualTo(Outcome.of(Status.NOT_FOUND, (LockEntry) null));
        LockEntry held = apply(new Acquire(KEY, 1_000, HOLDER)).lock();
        assertThat(apply(new GetLock(KEY))).isEqualTo(Outcome.of(Status.DONE, held));
    }

    @Test
    void aWriteTellsWhetherItCreatedTheKey() {
        Bytes json = Bytes.of("application/json");
        assertThat(apply(new Put(KEY, KEY, json, Condition.ANY)).created()).isTrue();
        Outcome replaced = apply(new Put(KEY, Bytes.of("1"), json, Condition.ANY));
        assertThat(replaced.created()).isFalse();
        Outcome sum = apply(new Add(KEY, 1));
        assertThat(sum.created()).isFalse();
        assertThat(requireNonNull(sum.entry()).contentType()).isEqualTo(json);
    }

    @Test
    void remembersWhoChangedItLast() {
        Register changed = register;
        for (int i = 1; i <= Register.REMEMBERED + 1; i++) {
            changed = changed.withChange(ballot(i, i)).withChange(ballot(100 + i, i));
        }
        long last = changed.changes();
        assertThat(changed.find(new Change(last, ballot(101 + Register.REMEMBERED, Register.REMEMBERED + 1)))).isEqualTo(Lineage.INCLUDED);
        assertThat(changed.find(new Change(4, ballot(102, 2)))).isEqualTo(Lineage.INCLUDED);
        assertThat(changed.find(new Change(last, ballot(103, 2)))).isEqualTo(Lineage.NOT_INCLUDED);
        assertThat(changed.find(new Change(2, ballot(101, 1)))).isEqualTo(Lineage.FORGOTTEN);
        assertThat(changed.find(new Change(last, ballot(101, 1)))).isEqualTo(Lineage.NOT_INCLUDED);
    }

    private static Ballot ballot(long round, long proposer) {
        return new Ballot(round, new Origin(0, proposer));
    }

    @Test
    void namesWhatIsWrongWithAnOperation() {
        assertThatThrownBy(() -> new Put(KEY, Bytes.of(new byte[4_097]), Condition.ANY))
                .hasMessage("value cannot be 4097 bytes long; allowed: up to 4096 bytes");
        assertThatThrownBy(() -> new Remove(Bytes.of(""), Condition.ANY)).hasMessage("key cannot be 0 bytes long; allowed: 1 to 1024 bytes");
        assertThatThrownBy(() -> new Acquire(KEY, 0, HOLDER)).hasMessage("ttlMillis cannot be 0; allowed: 1000 to 86400000");
    }
}
