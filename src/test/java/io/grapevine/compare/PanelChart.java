package io.grapevine.compare;

import com.google.common.collect.Lists;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Draws small bar charts in two columns as SVG, readable on light and dark backgrounds. Unlike in a {@link BarChart}, each has its own scale. */
final class PanelChart {

    private static final int PANEL_WIDTH = 440;
    private static final int LABEL_WIDTH = 215;
    private static final int LONGEST_BAR = 170;
    private static final int LINE = 17;

    /** @param bars the values by name, from top to bottom */
    record Panel(String title, Map<String, Double> bars) {}

    private PanelChart() {}

    /** @param highlight bars whose names begin with this are green */
    static String svg(String footnote, String highlight, List<Panel> panels) {
        StringBuilder body = new StringBuilder();
        int y = LINE;
        for (List<Panel> pair : Lists.partition(panels, 2)) {
            for (int column = 0; column < pair.size(); column++) {
                draw(body, pair.get(column), highlight, column * PANEL_WIDTH, y);
            }
            y += LINE * (2 + pair.stream().mapToInt(panel -> panel.bars.size()).max().orElseThrow());
        }
        return String.format(Locale.ROOT, """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" font-size="11" fill="#80868b">
                %s<text x="0" y="%d">%s</text>
                </svg>
                """, 2 * PANEL_WIDTH, y + LINE / 2, body, y, BarChart.escaped(footnote));
    }

    private static void draw(StringBuilder svg, Panel panel, String highlight, int x, int top) {
        svg.append(String.format(Locale.ROOT, """
                <text x="%d" y="%d" font-size="13" font-weight="bold">%s</text>
                """, x, top, BarChart.escaped(panel.title)));
        double most = Collections.max(panel.bars.values());
        int y = top;
        for (Map.Entry<String, Double> bar : panel.bars.entrySet()) {
            y += LINE;
            double width = most == 0 ? 0 : bar.getValue() / most * LONGEST_BAR;
            svg.append(String.format(Locale.ROOT, """
                    <text x="%d" y="%d" text-anchor="end">%s</text><rect x="%d" y="%d" width="%.1f" height="12" fill="%s"/><text x="%.1f" y="%d">%s</text>
                    """, x + LABEL_WIDTH - 6, y, BarChart.escaped(bar.getKey()), x + LABEL_WIDTH, y - 10, width,
                    bar.getKey().startsWith(highlight) ? "#5b8c3a" : "#9aa0a6", x + LABEL_WIDTH + width + 4, y, ResultTable.number(bar.getValue())));
        }
    }
}
