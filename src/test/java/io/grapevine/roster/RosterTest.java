package io.grapevine.roster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grapevine.roster.Row.Presence;
import io.grapevine.roster.Row.Run;
import io.grapevine.roster.Row.Seat;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RosterTest {

    /** One character for each of the names a, b, c …: = votes, + joins, - leaves, s has stopped, and r returns. */
    private static Roster of(String states) {
        Roster roster = Roster.EMPTY;
        for (int i = 0; i < states.length(); i++) {
            char state = states.charAt(i);
            roster = roster.with(roster.rowOrNew(Character.toString('a' + i))
                    .with(state == '+' ? Seat.JOINING : state == '-' ? Seat.LEAVING : Seat.IN)
                    .with(state == 's' ? Run.STOPPED : state == 'r' ? Run.RETURNING : Run.RUNNING));
        }
        return roster;
    }

    @ParameterizedTest
    @CsvSource({
        "===, ab, true",
        "===, ax, false",
        "====, ab, false",
        "===+, ab, false",
        "===+, abd, true",
        "===--, ade, false",
        "=ss, a, true",
        "=sr, a, false",
        "=rr, bc, false",
        "rrr, abc, true",
        "'', a, false"
    })
    void aMajorityOutvotesTheNamesOutsideIt(String states, String side, boolean isMajority) {
        assertThat(of(states).isMajority(side::contains)).isEqualTo(isMajority);
    }

    @ParameterizedTest
    @CsvSource({
        "r==, a, ab, true", "r==, a, a, false", "rr=, a, ab, false", "rrr, b, abc, true",
        "rss, a, a, true", "srs, b, b, false", "rrs, a, a, false", "r====, a, ab, false"
    })
    void aNameReturnsWhenNoMajorityCanMissThat(String states, String name, String side, boolean mayReturn) {
        Roster roster = of(states);
        assertThat(roster.mayReturn(roster.rowOrNew(name), side::contains)).isEqualTo(mayReturn);
    }

    @Test
    void rowsStayBoundedAndAnOldRosterBringsNoSeatBack() {
        Roster old = of("=====");
        Roster roster = old.with(List.of(
                old.rowOrNew("d").with(Seat.OUT).with(Presence.FORGOTTEN, 0, 0),
                old.rowOrNew("e").with(Seat.OUT).with(Presence.FORGOTTEN, 0, 0)));
        Roster withoutSeat = roster;
        for (int i = 0; i < 100; i++) {
            roster = roster.with(RosterLaws.tombstones(roster, "visitor-" + i)).prune();
            assertThat(roster.merge(old)).isEqualTo(roster);
        }
        assertThat(roster.rows()).hasSize(3 + Roster.TOMBSTONES_PER_GENERATION);

        Roster rejoined = roster.with(roster.rowOrNew("d").with(Seat.IN));
        assertThat(rejoined.merge(withoutSeat)).isEqualTo(rejoined);
    }

    @Test
    void theEncodingIsStable() {
        Roster roster =
                Roster.EMPTY.with(of("s").rowOrNew("a").present("eu", true).with(Presence.LOST, 0x1234, 9));
        assertThat(HexFormat.of().formatHex(roster.encode()))
                .isEqualTo("00000000" + "0161" + "00000002" + "00000001" + "00000006" + "0000000000001234" + "00000009"
                        + "026575" + "01" + "00000000" + "00000000");
    }

    @Test
    void damagedBytesCauseNothingButAnIoException() {
        byte[] bytes = of("=+s").encode();
        for (int i = 0; i < bytes.length; i++) {
            byte[] flipped = bytes.clone();
            flipped[i] ^= (byte) 0xff;
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(bytes, i))) {
                Throwable thrown = catchThrowable(
                        () -> assertThat(Roster.decode(damaged).toString()).isNotEmpty());
                assertThat(thrown == null || thrown instanceof IOException)
                        .as("byte %d: %s", i, thrown)
                        .isTrue();
            }
        }
    }
}
