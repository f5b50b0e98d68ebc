package io.grapevine.tools.trial;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Says in plain words what a trial has found. */
public final class TrialReport {

    /** Mostly the faults of one promise have one cause. */
    private static final int SHOWN = 5;

    private TrialReport() {}

    public static List<String> lines(TrialResult result) {
        List<String> lines = new ArrayList<>();
        for (Verdict verdict : result.verdicts()) {
            String guarantee = GuaranteeWording.of(verdict.promise());
            if (verdict.faults() > 0) {
                lines.add("BROKEN  " + guarantee + ": " + (verdict.faults() == 1 ? "once" : verdict.faults() + " times") + " in " + verdict.checks() + " checks"
                        + ", first noticed at " + verdict.firstFault());
                verdict.texts().stream().limit(SHOWN).forEach(text -> lines.add("          " + text));
            } else if (verdict.checks() > 0) {
                lines.add("held    " + guarantee + " (" + verdict.checks() + " checks)");
            }
        }
        lines.add("");
        lines.add(result.answered() + " answers in " + seconds(result.nanos()) + " with the seed " + result.seed() + ".");
        lines.add(result.unservedNanos() == 0 ? "The cluster served requests throughout."
                : "No request was served for " + seconds(result.unservedNanos()) + " in total, at most " + seconds(result.longestUnservedNanos()) + " at a time.");
        result.silentNanos().forEach((node, nanos) -> {
            if (nanos > 0) {
                lines.add(node + " did not answer for " + seconds(nanos) + ".");
            }
        });
        if (result.excused() > 0) {
            lines.add(result.excused() + " anomalies were allowed because a node was unresponsive or cut off.");
        }
        result.problems().forEach(problem -> lines.add("Skipped: " + problem + "."));
        result.notRemoved().forEach(prefix -> lines.add("Keys that begin with " + prefix + " could not be removed."));
        return lines;
    }

    /** The same for programs. */
    public static String json(TrialResult result) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            json.writeNumberField("seed", result.seed());
            json.writeNumberField("seconds", result.nanos() / 1e9);
            json.writeNumberField("answers", result.answered());
            json.writeArrayFieldStart("promises");
            for (Verdict verdict : result.verdicts()) {
                json.writeStartObject();
                json.writeStringField("promise", verdict.promise());
                json.writeNumberField("checks", verdict.checks());
                json.writeNumberField("faults", verdict.faults());
                json.writeStringField("firstFault", Objects.toString(verdict.firstFault(), null));
                writeTexts(json, "examples", verdict.texts());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeNumberField("excused", result.excused());
            json.writeNumberField("unservedSeconds", result.unservedNanos() / 1e9);
            json.writeNumberField("longestUnservedSeconds", result.longestUnservedNanos() / 1e9);
            json.writeObjectFieldStart("silentSeconds");
            for (Map.Entry<String, Long> node : result.silentNanos().entrySet()) {
                json.writeNumberField(node.getKey(), node.getValue() / 1e9);
            }
            json.writeEndObject();
            writeTexts(json, "leftOut", result.problems());
            writeTexts(json, "notRemoved", result.notRemoved());
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static void writeTexts(JsonGenerator json, String name, List<String> texts) throws IOException {
        json.writeArrayFieldStart(name);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
