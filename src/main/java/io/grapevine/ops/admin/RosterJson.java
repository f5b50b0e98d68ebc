package io.grapevine.ops.admin;

import io.grapevine.node.RosterReport;
import io.grapevine.roster.Row;
import io.vertx.core.json.JsonObject;
import java.util.Locale;

/** Writes the field {@code roster} of {@code /v1/cluster} and {@code /v1/doctor}. */
public final class RosterJson {

    private RosterJson() {}

    public static JsonObject of(RosterReport roster) {
        return new JsonObject()
                .put("majority", roster.hasMajority())
                .put("outage", roster.outage())
                .put("retainedBytes", roster.retainedBytes())
                .put("names", JsonLists.of(roster.rows(), row -> of(roster, row)));
    }

    private static JsonObject of(RosterReport roster, Row row) {
        return new JsonObject()
                .put("name", row.name())
                .put("seat", label(row.seat()))
                .put("run", label(row.run()))
                .put("presence", label(row.presence()))
                .put("counts", row.counts())
                .put("votes", row.votes())
                .put("reachable", roster.isLiving(row))
                .put("absent", roster.isAbsent(row))
                .put("command", roster.command(row));
    }

    private static String label(Enum<?> state) {
        return state.name().toLowerCase(Locale.ROOT);
    }
}
