package io.grapevine.http.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class Utf8Test {

    /** ASCII is checked eight bytes at a time. */
    @ParameterizedTest
    @CsvSource({"c3a9, true", "f09f8d87, true", "80, false", "c3, false", "c080, false", "eda080, false"})
    void findsASequenceAtEachPositionInAsciiText(String hex, boolean isValid) {
        byte[] sequence = HexFormat.of().parseHex(hex);
        byte[] text = new byte[27];
        for (int at = 0; at + sequence.length <= text.length; at++) {
            Arrays.fill(text, (byte) 'a');
            System.arraycopy(sequence, 0, text, at, sequence.length);

            assertThat(Utf8.isValid(text, 0, text.length)).isEqualTo(isValid);
            assertThat(Utf8.isValid(text, 0, at)).isTrue();
            assertThat(Utf8.isValid(text, 0, at + 1)).isFalse();
        }
    }
}
