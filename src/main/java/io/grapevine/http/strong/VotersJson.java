package io.grapevine.http.strong;

import io.grapevine.http.syntax.JsonText;
import io.grapevine.strong.Choice;
import io.grapevine.strong.Recovery;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Writes the reports of the routes under {@code /v1/voters}. */
final class VotersJson {

    private static final String RISK_OF_CHOICE = "Histories are never merged. The nodes of each history that is not kept set their strong keys aside, and log where."
            + " Clients no longer see those writes, even acknowledged ones, so an id may be issued twice and a held lock may be granted again.";
    private static final String RISK_WITHOUT_QUORUM = " The kept history has no quorum, so strong keys stay unavailable until its voters return or you run"
            + " 'grapevine recover'.";

    private VotersJson() {}

    static byte[] recovery(Recovery recovery, boolean isRecovered) {
        return JsonText.write(1_024, json -> {
            json.writeStartObject();
            json.writeBooleanField("recovered", isRecovered);
            json.writeNumberField("generation", recovery.generation());
            json.writeStringField("founder", recovery.founder());
            JsonText.writeTexts(json, "missing", recovery.missing());
            json.writeArrayFieldStart("copies");
            for (Recovery.Copy copy : recovery.copies()) {
                json.writeStartObject();
                json.writeStringField("node", copy.node());
                json.writeNumberField("generation", copy.generation());
                json.writeNumberField("term", copy.term());
                json.writeNumberField("index", copy.index());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeStringField("risk", recovery.risk());
            json.writeEndObject();
        });
    }

    static byte[] choice(Choice choice, boolean isChosen) {
        return JsonText.write(1_024, json -> {
            json.writeStartObject();
            json.writeBooleanField("chosen", isChosen);
            json.writeArrayFieldStart("histories");
            for (Choice.History history : choice.histories()) {
                json.writeStartObject();
                JsonText.writeTexts(json, "nodes", history.nodes());
                json.writeNumberField("generation", history.generation());
                json.writeStringField("founded", Instant.ofEpochMilli(history.foundedMillis()).truncatedTo(ChronoUnit.SECONDS).toString());
                json.writeNumberField("writes", history.writeCount());
                json.writeBooleanField("quorum", history.hasQuorum());
                json.writeBooleanField("kept", history.isKept());
                json.writeEndObject();
            }
            json.writeEndArray();
            boolean lacksQuorum = choice.needsQuorum()
                    && choice.histories().stream().anyMatch(history -> history.isKept() && !history.hasQuorum());
            json.writeStringField("risk", RISK_OF_CHOICE + (lacksQuorum ? RISK_WITHOUT_QUORUM : ""));
            json.writeEndObject();
        });
    }

    /** @param unknown those of the names that were neither members nor voters */
    static byte[] removal(List<String> names, List<String> unknown, List<String> voters) {
        return JsonText.write(256, json -> {
            json.writeStartObject();
            JsonText.writeTexts(json, "removed", names.stream().filter(name -> !unknown.contains(name)).toList());
            JsonText.writeTexts(json, "unknown", unknown);
            JsonText.writeTexts(json, "voters", voters);
            json.writeEndObject();
        });
    }
}
