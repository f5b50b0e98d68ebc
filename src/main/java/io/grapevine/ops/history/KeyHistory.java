package io.grapevine.ops.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;

/**
 * What happened to a key, as far as the members have told.
 *
 * @param records in the order of their clocks
 * @param gaps what may be missing between these records, because a node could not write its log
 * @param more whether there are older records
 * @param answered the names of the members whose logs were read
 * @param unanswered those whose records are missing, because they are gone, or did not answer in time
 * @param withoutLog those that keep no log
 */
public record KeyHistory(List<OfNode> records, List<GapOfNode> gaps, boolean more, List<String> answered, List<String> unanswered, List<String> withoutLog) {

    /** A record in the log of a node. */
    public record OfNode(String node, HistoryRecord entry) {}

    /** A gap in the log of a node. */
    public record GapOfNode(String node, Gap gap) {}

    /** Puts the newest records of all nodes together. */
    static KeyHistory of(SortedMap<String, HistoryMessages.Answer> answers, int limit, List<String> unanswered, List<String> withoutLog) {
        List<OfNode> all = new ArrayList<>();
        boolean more = false;
        long knownSince = Long.MIN_VALUE;
        for (var answer : answers.entrySet()) {
            List<HistoryRecord> records = answer.getValue().records();
            records.forEach(one -> all.add(new OfNode(answer.getKey(), one)));
            if (answer.getValue().more() && !records.isEmpty()) {
                more = true;
                // Before this, records of that node would be missing between those of others.
                knownSince = Math.max(knownSince, records.get(records.size() - 1).clock());
            }
        }
        long since = knownSince;
        all.removeIf(one -> one.entry.clock() < since);
        all.sort(Comparator.comparingLong((OfNode one) -> one.entry.clock()).thenComparing(OfNode::node).thenComparingLong(one -> one.entry.index()));
        List<OfNode> records = all.stream().filter(one -> one.entry.gap() == null).toList();
        int extra = Math.max(0, records.size() - limit);
        long first = extra == 0 ? Long.MIN_VALUE : records.get(extra).entry.clock();
        List<GapOfNode> gaps = new ArrayList<>();
        for (OfNode one : all) {
            Gap gap = one.entry.gap();
            if (gap != null && one.entry.clock() >= first) {
                gaps.add(new GapOfNode(one.node, gap));
            }
        }
        return new KeyHistory(List.copyOf(records.subList(extra, records.size())), gaps, more || extra > 0, List.copyOf(answers.keySet()), unanswered, withoutLog);
    }
}
