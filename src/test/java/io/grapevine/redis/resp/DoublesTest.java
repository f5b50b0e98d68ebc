package io.grapevine.redis.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.grapevine.redis.RespClient;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DoublesTest {

    /** What Redis 7.2 answers. */
    @ParameterizedTest
    @CsvSource({"3.1, 3.1", "1.0, 1", "-0.0, -0", "1e15, 1000000000000000", "1e18, 1000000000000000000", "1e20, 1e+20", "1.5e300, 1.5e+300", "0.0001, 0.0001",
        "1e-7, 1e-7", "1.25e-10, 1.25e-10", "2e-3, 0.002", "4.9e-324, 5e-324", "0.1, 0.1", "0.30000000000000004, 0.30000000000000004", "Infinity, inf",
        "-Infinity, -inf", "123456.789, 123456.789"})
    void writesTheShortestText(double value, String text) {
        assertThat(Doubles.text(value)).isEqualTo(text);
    }

    @Test
    void readsWhatItHasWritten() throws CommandException {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            double value = Double.longBitsToDouble(random.nextLong());
            if (!Double.isNaN(value)) {
                assertThat(parse(Doubles.text(value))).isEqualTo(value);
            }
        }
    }

    @Test
    void readsShortNumbersAsJavaDoes() throws CommandException {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(1 + random.nextInt(18), 0, 10).forEach(text::append);
            text.insert(random.nextInt(text.length() + 1), random.nextBoolean() ? "." : "").insert(0, random.nextBoolean() ? "-" : "");
            assertThat(Double.compare(parse(text.toString()), Double.parseDouble(text.toString()))).as("%s", text).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"12, 12", "-7, -7", "+.5, 0.5", "5., 5", "0x1F, 31", "0x1.8p1, 3", "inf, Infinity", "-infinity, -Infinity", "007, 7", "0e999, 0"})
    void readsWhatCWouldRead(String text, double value) throws CommandException {
        assertThat(parse(text)).isEqualTo(value);
        assertThat(Doubles.parseBound(text)).isEqualTo(value);
    }

    @Test
    void refusesAllElse() {
        for (String text : List.of("", " 1", "1 ", "1d", "1f", "nan", "1e", "0x", "x", "1e999", "1e-999", "--1", "1,5", ".", "-", "1.2.3")) {
            assertThatExceptionOfType(CommandException.class).as(text).isThrownBy(() -> parse(text));
        }
        assertThat(Doubles.parseBound("1e999")).isInfinite();
        assertThat(Doubles.parseBound("")).isZero();
        assertThat(Doubles.parseBound(" 1")).isEqualTo(1);
        assertThat(Doubles.parseBound(" ")).isNull();
    }

    private static double parse(String text) throws CommandException {
        return Doubles.parse(Request.of(List.of(RespClient.bytes(text))), 0, "no");
    }
}
