package io.grapevine.tools.cli;

import java.util.ArrayList;
import java.util.List;

/**
 * Rows with columns that are as wide as their longest cell. A table that is printed in parts keeps its columns in place as far as possible.
 *
 * <p>A header that begins with {@code >} makes its column end on the right, for numbers. The last column is not filled up.
 */
final class Table {

    private static final int MAX_WIDTH = 60;

    private final List<String> headers = new ArrayList<>();
    private final boolean[] right;
    private final int[] widths;
    private final List<List<String>> rows = new ArrayList<>();

    Table(String... columns) {
        right = new boolean[columns.length];
        widths = new int[columns.length];
        for (int i = 0; i < columns.length; i++) {
            right[i] = columns[i].startsWith(">");
            headers.add(right[i] ? columns[i].substring(1) : columns[i]);
        }
        add(headers);
    }

    void row(String... cells) {
        List<String> row = new ArrayList<>();
        for (String cell : cells) {
            row.add(TerminalText.line(cell));
        }
        add(row);
    }

    private void add(List<String> row) {
        for (int i = 0; i < widths.length; i++) {
            widths[i] = Math.max(widths[i], Math.min(MAX_WIDTH, length(row.get(i))));
        }
        rows.add(row);
    }

    /** Returns the lines that were not yet returned. The first one has the headers. */
    List<String> takeLines() {
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            lines.add(format(row));
        }
        rows.clear();
        return lines;
    }

    private String format(List<String> row) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String cell = row.get(i);
            String space = " ".repeat(Math.max(0, widths[i] - length(cell)));
            boolean last = i == widths.length - 1;
            line.append(right[i] ? space : "").append(cell).append(right[i] || last ? "" : space).append(last ? "" : "  ");
        }
        return line.toString().stripTrailing();
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }
}
