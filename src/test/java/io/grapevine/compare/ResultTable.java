package io.grapevine.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The figures of a benchmark by row and column, each from several rounds. {@link ReportCommand} copies the stored table into the manual. */
final class ResultTable {

    private final Map<String, Map<String, Series>> rows = new LinkedHashMap<>();

    /** Adds the result of one round. */
    void add(String row, String column, double value) {
        System.err.println(row + ", " + column + ": " + number(value));
        rows.computeIfAbsent(row, any -> new LinkedHashMap<>()).computeIfAbsent(column, any -> new Series()).add(value);
    }

    /** Adds the results of all rounds. */
    void add(String row, String column, Series rounds) {
        rows.computeIfAbsent(row, any -> new LinkedHashMap<>()).put(column, rounds);
    }

    /**
     * Stores the table in a document, and prints it.
     *
     * @param conditions sentences on the parameters of this run
     */
    void finish(ObjectNode document, String conditions) {
        document.put("conditions", conditions);
        ObjectNode table = document.putObject("table");
        rows.forEach((name, cells) -> {
            ObjectNode row = table.putObject(name);
            cells.forEach((column, series) -> Results.put(row, column, series));
        });
        System.out.print(markdown(document));
    }

    /** The median of a stored cell. */
    static double median(JsonNode document, String row, String column) {
        return document.required("table").required(row).required(column).required("median").asDouble();
    }

    /** A stored table with its conditions. Each cell has the median, and the range of the rounds if they differ. */
    static String markdown(JsonNode document) {
        JsonNode table = document.required("table");
        Set<String> columns = new LinkedHashSet<>();
        table.forEach(row -> row.fieldNames().forEachRemaining(columns::add));
        StringBuilder text = new StringBuilder("| | " + String.join(" | ", columns) + " |\n|---|" + "---|".repeat(columns.size()) + "\n");
        for (Map.Entry<String, JsonNode> row : table.properties()) {
            text.append("| ").append(row.getKey()).append(" |");
            columns.forEach(column -> text.append(cell(row.getValue().path(column))).append(" |"));
            text.append('\n');
        }
        int rounds = table.findValues("rounds").stream().mapToInt(JsonNode::size).max().orElse(0);
        return text + "\n" + document.required("conditions").asText() + "\n" + (rounds == 1 ? "One round" : "Medians and ranges of " + rounds + " rounds")
                + ", on " + document.required("date").asText() + ".\n";
    }

    private static String cell(JsonNode series) {
        if (series.isMissingNode()) {
            return "";
        }
        String least = number(series.required("least").asDouble());
        String most = number(series.required("most").asDouble());
        return " " + number(series.required("median").asDouble()) + (least.equals(most) ? "" : " (" + least + " to " + most + ")");
    }

    /** Rounds to two or three digits. Only an exact 0 is shown as 0. */
    static String number(double value) {
        return String.format(Locale.ROOT, value == Math.rint(value) || value >= 100 ? "%,.0f" : value >= 1 ? "%.1f" : value >= 0.1 ? "%.2f" : "%.3f", value);
    }
}
