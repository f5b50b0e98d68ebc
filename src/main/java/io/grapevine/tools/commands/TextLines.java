package io.grapevine.tools.commands;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import io.grapevine.base.LogText;
import io.grapevine.driver.LogContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import org.slf4j.event.KeyValuePair;

/**
 * Writes each log event as one line of text: time, level, node, where from, what, and key-value pairs such as the kind of event. A stack trace
 * is folded into the line.
 *
 * <p>A pattern of Logback could say the same, but a node would need a seventh more time to start.
 */
public final class TextLines extends EncoderBase<ILoggingEvent> {

    private static final byte[] NOTHING = new byte[0];
    private static final int LEVEL_WIDTH = 5;

    private final ZoneId zone = ZoneId.systemDefault();

    @Override
    public byte[] headerBytes() {
        return NOTHING;
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        StringBuilder line = new StringBuilder(200);
        appendTime(line, Instant.ofEpochMilli(event.getTimeStamp()).atZone(zone).toOffsetDateTime());
        String level = event.getLevel().toString();
        line.append(' ').append(level).append(" ".repeat(Math.max(0, LEVEL_WIDTH - level.length())));
        String logger = event.getLoggerName();
        line.append(" [").append(event.getMDCPropertyMap().getOrDefault(LogContext.NODE, "-")).append("] ")
                .append(logger, logger.lastIndexOf('.') + 1, logger.length()).append(": ");
        appendFolded(line, event.getFormattedMessage(), " ");
        List<KeyValuePair> pairs = event.getKeyValuePairs();
        if (pairs != null) {
            for (KeyValuePair pair : pairs) {
                line.append(' ').append(pair.key).append('=').append(pair.value);
            }
        }
        IThrowableProxy error = event.getThrowableProxy();
        if (error != null) {
            line.append(' ');
            appendFolded(line, ThrowableProxyUtil.asString(error), " | ");
        }
        return line.append(System.lineSeparator()).toString().getBytes(StandardCharsets.UTF_8);
    }

    /** As RFC 3339 has it, always with milliseconds. A formatter of the JDK would take longer to make than most processes have lines to write. */
    private static void appendTime(StringBuilder line, OffsetDateTime time) {
        appendNumber(line, time.getYear(), 4);
        appendNumber(line.append('-'), time.getMonthValue(), 2);
        appendNumber(line.append('-'), time.getDayOfMonth(), 2);
        appendNumber(line.append('T'), time.getHour(), 2);
        appendNumber(line.append(':'), time.getMinute(), 2);
        appendNumber(line.append(':'), time.getSecond(), 2);
        appendNumber(line.append('.'), time.getNano() / 1_000_000, 3);
        line.append(time.getOffset().getId());
    }

    private static void appendNumber(StringBuilder line, int number, int digits) {
        String text = Integer.toString(number);
        line.append("0".repeat(Math.max(0, digits - text.length()))).append(text);
    }

    /** Adds a text with {@code between} in the place of each line break and the spaces around it. */
    private static void appendFolded(StringBuilder line, String text, String between) {
        boolean first = true;
        for (String part : (Iterable<String>) text.lines()::iterator) {
            String folded = first ? part.stripTrailing() : part.strip();
            if (!folded.isEmpty()) {
                line.append(first ? "" : between).append(LogText.escape(folded));
                first = false;
            }
        }
    }

    @Override
    public byte[] footerBytes() {
        return NOTHING;
    }
}
