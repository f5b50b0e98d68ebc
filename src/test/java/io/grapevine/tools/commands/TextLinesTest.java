package io.grapevine.tools.commands;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

final class TextLinesTest {

    private static String line(Level level, String message, @Nullable Throwable error, Map<String, String> mdc, KeyValuePair... pairs) {
        LoggingEvent event = new LoggingEvent("", new LoggerContext().getLogger("io.grapevine.Node"), level, message, error, null);
        event.setMDCPropertyMap(mdc);
        event.setKeyValuePairs(List.of(pairs));
        String line = new String(new TextLines().encode(event), StandardCharsets.UTF_8);
        assertThat(line.lines()).as("one line").hasSize(1);
        return line.stripTrailing();
    }

    @Test
    void aLineHasAllFieldsOfTheEvent() {
        OffsetDateTime before = OffsetDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MILLIS);
        String line = line(Level.WARN, "node-2 is dead\r\n  or not: ключ\n", null, Map.of("node", "node-1"), new KeyValuePair("event", "member-dead"));
        assertThat(line).matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}(Z|[+-]\\d\\d:\\d\\d) .*")
                .endsWith(" WARN  [node-1] Node: node-2 is dead or not: ключ event=member-dead");
        assertThat(OffsetDateTime.parse(line.substring(0, line.indexOf(' ')))).isBetween(before, OffsetDateTime.now(ZoneOffset.UTC));
    }

    @Test
    void aStackTraceIsFoldedIntoTheLine() {
        assertThat(line(Level.ERROR, "failed", new IllegalStateException("why\nso", new RuntimeException("because")), Map.of()))
                .contains(" ERROR [-] Node: failed java.lang.IllegalStateException: why | so | at io.grapevine.tools.commands.TextLinesTest.")
                .contains(" | Caused by: java.lang.RuntimeException: because | ");
    }

    @Test
    void controlCharactersAreEscaped() {
        assertThat(line(Level.WARN, "a\u001b[2J\b\u009b\u202e\tb", null, Map.of())).endsWith("a\\u001b[2J\\u0008\\u009b\\u202e\tb");
    }
}
