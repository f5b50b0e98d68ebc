package io.grapevine.races;

import io.grapevine.races.Judge.Basis;
import io.grapevine.races.Judge.Result;
import io.grapevine.races.Story.Expiry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares what the nodes show with what the {@link Judge} allows, and groups the differences by kind. */
final class Findings {

    /** What the three nodes show, so many seconds after the race. */
    record Sample(int second, Reading a, Reading b, Reading c) {

        boolean agrees() {
            return a.equals(b) && a.equals(c);
        }

        String shown() {
            return agrees() ? a.toString() : "A " + a + " / B " + b + " / C " + c;
        }
    }

    private record Finding(Story story, String actual, String allowed) {

        Set<String> requestNames() {
            return story.steps().stream().map(step -> step.request().name()).collect(Collectors.toSet());
        }
    }

    private final Map<String, List<Finding>> byKind = new TreeMap<>();
    private final Map<Basis, Integer> allowedCounts = new EnumMap<>(Basis.class);
    private int runCount;

    /** Until a node hears of the other's requests, it is a single server. */
    void judgeAlone(Story story, int node, Reading shown) {
        Reading expected = Side.of(story, node).last().reading();
        if (!shown.equals(expected)) {
            add("a node is wrong before the merge", story, "ABC".charAt(node) + " " + shown, expected.toString());
        }
    }

    void judge(Story story, List<Sample> samples) {
        runCount++;
        List<Result> possible = Judge.results(story);
        List<Result> allowed =
                possible.stream().filter(result -> result.brokenRule() == null).toList();
        for (Result result : allowed) {
            if (fits(result, samples)) {
                allowedCounts.merge(result.basis(), 1, Integer::sum);
                return;
            }
        }
        add(
                kind(possible, allowed, samples),
                story,
                describe(samples),
                allowed.stream().map(Result::toString).distinct().collect(Collectors.joining(" | ")));
    }

    int count() {
        return byKind.values().stream().mapToInt(List::size).sum();
    }

    String summary() {
        return runCount + " runs, " + count() + " findings, allowed: " + allowedCounts;
    }

    /** The smallest stories of each kind. A story is left out if it has all the requests of a printed one. */
    String report(int storiesPerKind) {
        StringBuilder text = new StringBuilder(summary());
        byKind.forEach((kind, findings) -> {
            text.append("\n== ").append(findings.size()).append(" x ").append(kind);
            findings.sort(Comparator.<Finding>comparingInt(
                            finding -> finding.story.steps().size())
                    .thenComparingInt(
                            finding -> finding.story.start().requests().size()));
            List<Set<String>> printed = new ArrayList<>();
            for (Finding finding : findings) {
                if (printed.size() < storiesPerKind
                        && printed.stream().noneMatch(finding.requestNames()::containsAll)) {
                    printed.add(finding.requestNames());
                    text.append("\n  " + finding.story + "\n      actual:  " + finding.actual + "\n      allowed: "
                            + finding.allowed);
                }
            }
        });
        return text.toString();
    }

    private void add(String kind, Story story, String actual, String allowed) {
        String group = story.start().expiry() == Expiry.LIVE
                ? kind
                : kind + ", " + story.start().expiry();
        byKind.computeIfAbsent(group, absent -> new ArrayList<>()).add(new Finding(story, actual, allowed));
    }

    private static boolean fits(Result result, List<Sample> samples) {
        return samples.stream().allMatch(sample -> sample.agrees() && sample.a.equals(result.at(sample.second)));
    }

    private static String kind(List<Result> possible, List<Result> allowed, List<Sample> samples) {
        Reading first = samples.get(0).a;
        if (!samples.stream().allMatch(Sample::agrees)) {
            return "the nodes differ";
        } else if (allowed.isEmpty()) {
            return "no serial order keeps the rules";
        }
        for (Result result : possible) {
            if (fits(result, samples)) {
                return Objects.requireNonNull(result.brokenRule());
            }
        }
        if (allowed.stream().anyMatch(result -> result.at(0).equals(first))) {
            return "the key turns wrong later";
        } else if (allowed.stream().anyMatch(result -> result.at(0).content().equals(first.content()))) {
            return "wrong TTL";
        }
        return first.equals(Reading.MISSING) ? "the key is lost" : "wrong content";
    }

    private static String describe(List<Sample> samples) {
        StringBuilder text = new StringBuilder(samples.get(0).shown());
        for (int index = 1; index < samples.size(); index++) {
            Sample before = samples.get(index - 1);
            Sample sample = samples.get(index);
            int second = sample.second;
            if (!sample.equals(new Sample(second, before.a.at(second), before.b.at(second), before.c.at(second)))) {
                text.append("; at ").append(second).append(' ').append(sample.shown());
            }
        }
        return text.toString();
    }
}
