package io.grapevine.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.base.ValueId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ValueMarksTest {

    private static final Origin ORIGIN = new Origin(1, 7);
    private static final TypedValue COUNTER = CounterValue.ZERO.add(new Write(ORIGIN, 1_000, false), 1);

    static Stream<ValueId> ids() {
        ValueId put = ValueId.ofPut(1_000, ORIGIN);
        ValueId successor = ValueId.ofChange(2_000, 500, List.of(600L, 700L));
        return Stream.of(
                put,
                put.overwrittenAt(3_000),
                put.ended(),
                successor,
                successor.merge(ValueId.ofChange(900, 0, List.of())));
    }

    @ParameterizedTest
    @MethodSource("ids")
    void aNameReplacesThePreviousOne(ValueId id) throws InvalidValueException {
        byte[] encoded = COUNTER.named(ValueId.ofChange(5_000, 4_000, List.of(4_500L)))
                .named(id)
                .encode();

        assertThat(Objects.requireNonNull(VersionVector.read(encoded, 0, true)).id())
                .usingRecursiveComparison()
                .ignoringFields("run")
                .isEqualTo(id);
    }

    @Test
    void aValueWithoutAPredecessorNeedsNoMark() {
        assertThat(COUNTER.named(ValueId.ofChange(1_000, 0, List.of())).encode())
                .isEqualTo(COUNTER.encode());
    }

    /** Build 56d1196f takes two versions for one value if they share a writer above the mark (2, -2). */
    @Test
    void marksThatSuccessiveValuesShareAreBelowTheBeginning() {
        for (ValueId id : List.of(ValueId.ofChange(1_000, 500, List.of()), ValueId.ofChange(1_000, 0, List.of(600L)))) {
            assertThat(COUNTER.named(id).fields().writers().contains(new Writer(2, -2), 999))
                    .isTrue();
        }
    }
}
