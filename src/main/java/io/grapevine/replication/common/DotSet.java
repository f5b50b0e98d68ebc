package io.grapevine.replication.common;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.protocol.ReplicationMessage.Dots;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A set of dots, by origin. */
public final class DotSet {

    private SortedMap<Origin, LongRangeSet> byOrigin = new TreeMap<>();

    public void add(Dot dot) {
        byOrigin.computeIfAbsent(dot.origin(), origin -> new LongRangeSet()).add(dot.number());
    }

    public void addAll(Origin origin, LongRangeSet numbers) {
        if (!numbers.isEmpty()) {
            byOrigin.computeIfAbsent(origin, of -> new LongRangeSet()).addAll(numbers);
        }
    }

    public void addAll(List<Dots> dots) {
        dots.forEach(of -> addAll(of.origin(), of.numbers()));
    }

    void remove(Dot dot) {
        LongRangeSet numbers = byOrigin.get(dot.origin());
        if (numbers != null && numbers.remove(dot.number()) && numbers.isEmpty()) {
            byOrigin.remove(dot.origin());
        }
    }

    public void removeAll(List<Dots> dots) {
        for (Dots of : dots) {
            LongRangeSet numbers = byOrigin.get(of.origin());
            if (numbers != null) {
                numbers.removeAll(of.numbers());
                if (numbers.isEmpty()) {
                    byOrigin.remove(of.origin());
                }
            }
        }
    }

    boolean contains(Dot dot) {
        LongRangeSet numbers = byOrigin.get(dot.origin());
        return numbers != null && numbers.contains(dot.number());
    }

    public boolean isEmpty() {
        return byOrigin.isEmpty();
    }

    public long size() {
        long size = 0;
        for (LongRangeSet numbers : byOrigin.values()) {
            size += numbers.size();
        }
        return size;
    }

    /** A copy of all dots, in the form that messages have. */
    public List<Dots> list() {
        return list(byOrigin);
    }

    public static List<Dots> list(SortedMap<Origin, LongRangeSet> dots) {
        List<Dots> list = new ArrayList<>(dots.size());
        dots.forEach((origin, numbers) -> list.add(new Dots(origin, numbers.copy())));
        return list;
    }

    /** Removes and returns all dots. */
    public SortedMap<Origin, LongRangeSet> drain() {
        SortedMap<Origin, LongRangeSet> all = byOrigin;
        byOrigin = new TreeMap<>();
        return all;
    }

    /** The first dots, at most {@code limit}. */
    public List<Dots> head(long limit) {
        List<Dots> list = new ArrayList<>();
        long left = limit;
        for (var of : byOrigin.entrySet()) {
            if (left <= 0) {
                break;
            }
            LongRangeSet head = of.getValue().head(left);
            list.add(new Dots(of.getKey(), head));
            left -= head.size();
        }
        return list;
    }
}
