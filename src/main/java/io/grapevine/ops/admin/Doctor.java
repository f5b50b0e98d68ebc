package io.grapevine.ops.admin;

import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.MemberRequests.Replies;
import io.grapevine.node.RosterReport;
import io.grapevine.node.Staleness;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.roster.Row;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the reports of all members, and adds the problems that show only when they are compared. */
final class Doctor {

    private static final String REPORT = "report";
    /** Clocks that NTP sets differ by milliseconds. */
    private static final long MAX_CLOCK_OFFSET_MILLIS = 1_000;
    /** By default, the memory limit is a share of the heap, which differs a little between equal machines. Limits within this ratio count as equal. */
    private static final double MAX_MEMORY_RATIO = 1.05;
    /** The most names that a sentence lists for one value. */
    private static final int MAX_NAMED = 5;

    private final NodeDriver driver;
    private final MemberCalls calls;
    private final RaftGroup strong;
    private final LocalNode local;
    private final UdpCheck udp;

    Doctor(NodeDriver driver, MemberCalls calls, RaftGroup strong, LocalNode local) {
        this.driver = driver;
        this.calls = calls;
        this.strong = strong;
        this.local = local;
        this.udp = new UdpCheck(driver, calls);
        calls.handle(REPORT, request -> local.report().toJson());
    }

    Future<Diagnosis> examine() {
        Future<List<String>> blocked = udp.findBlockedNodes();
        return calls.callAll(REPORT, new JsonObject())
                .compose(replies -> blocked.map(names -> diagnose(replies, names)));
    }

    private Diagnosis diagnose(Replies<MemberCalls.Reply> replies, List<String> udpBlocked) {
        Map<String, NodeReport> reports = new TreeMap<>();
        replies.replies().forEach((name, reply) -> reports.put(name, NodeReport.fromJson(reply.body())));
        List<Finding> findings = new ArrayList<>();
        reports.values().forEach(report -> findings.addAll(report.findings()));
        RosterReport roster = driver.call((node, now) -> RosterReport.of(node));
        checkMembers(replies, roster, udpBlocked, findings);
        findings.addAll(driver.call((node, now) -> SlowMemberCheck.examine(node)));
        strong.examine(findings);
        MachineCheck.examine(nodesByValue(reports, report -> report.machine().isEmpty() ? null : report.machine()),
                driver.call((node, now) -> node.roster().members().size()), strong.voters(), findings);
        LayoutCheck.examine(roster.rows(), findings);
        checkVersions(reports, replies.outdated(), findings);
        checkSettings(reports, findings);
        checkClocks(replies.replies(), findings);
        return new Diagnosis(reports.size(), merged(findings), nodesByValue(reports, NodeReport::memory), roster);
    }

    /** Makes one finding of those that several nodes have in the same words, and sorts all by their urgency. */
    private static List<Finding> merged(List<Finding> findings) {
        Map<Finding, List<String>> nodes = new LinkedHashMap<>();
        for (Finding one : findings) {
            nodes.computeIfAbsent(new Finding(one.code(), List.of(), one.problem(), one.advice()), first -> new ArrayList<>()).addAll(one.nodes());
        }
        List<String> order = Check.codes();
        return nodes.keySet().stream().map(one -> new Finding(one.code(), List.copyOf(Objects.requireNonNull(nodes.get(one))), one.problem(), one.advice()))
                .sorted(Comparator.comparingInt(one -> order.indexOf(one.code()))).toList();
    }

    private void checkMembers(Replies<MemberCalls.Reply> replies, RosterReport roster, List<String> udpBlocked,
            List<Finding> findings) {
        if (!udpBlocked.isEmpty()) {
            findings.add(new Finding(Check.UDP_BLOCKED, udpBlocked,
                    "The node answers " + driver.name() + " over TCP but not over UDP, so they do not replicate.",
                    "Open the gossip port for UDP in both directions, in firewalls and network policies."
                            + " If the node or the network has only just come back, check again in 30 s."));
        }
        List<String> dead = downMembers(roster).stream().filter(name -> !udpBlocked.contains(name)).toList();
        boolean isIsolated = driver.staleness().reported(driver.nanos()) == Staleness.ISOLATED;
        String orIsolated = " Or " + driver.name() + " is the isolated one: it reaches no majority, and may be stale."
                + " After a stop of all nodes, a majority also needs the one that stopped last.";
        if (!dead.isEmpty()) {
            findings.add(new Finding(Check.MEMBER_DOWN, dead,
                    "The node has crashed, or is cut off from the network." + (isIsolated ? orIsolated : ""),
                    (isIsolated ? "First run 'grapevine doctor' at that node. If it is down, start" : "Start")
                            + " it again. If it is gone for good, " + howToRemove(dead, roster) + "."));
        }
        List<String> silent = replies.silent().stream().filter(name -> !dead.contains(name)).toList();
        if (!silent.isEmpty()) {
            findings.add(new Finding(Check.NO_ANSWER, silent, "The node is marked alive, but did not answer " + driver.name() + " over TCP."
                    + (isIsolated ? orIsolated : ""),
                    "Check that it is running, and that its gossip port is open for TCP as well as UDP."));
        }
    }

    /** Includes members that only the roster knows. A generated name never returns, so it matters only with a seat. */
    private Set<String> downMembers(RosterReport roster) {
        Set<String> names = new TreeSet<>();
        driver.run((node, now) -> node.members().dead().stream()
                .filter(member -> !member.can(MemberTraits.GENERATED_NAME))
                .filter(member -> roster.rows().isEmpty() || roster.row(member.name()) != null)
                .map(MemberRecord::name).forEach(names::add));
        roster.rows().stream().filter(roster::isDown).map(Row::name).forEach(names::add);
        return names;
    }

    private String howToRemove(List<String> names, RosterReport roster) {
        if (!roster.hasMajority()) {
            return "run 'grapevine recover'";
        }
        List<String> steps = new ArrayList<>();
        for (String name : names) {
            Row row = roster.row(name);
            String command = row == null ? null : roster.command(row);
            if (local.namedVoters().contains(name)) {
                steps.add(Finding.howToReplace(name, local.namedVoters()));
            } else if (command != null) {
                steps.add("run '" + command + "'");
            }
        }
        if (steps.isEmpty()) {
            return "no command is needed, because a majority removes it from the roster";
        }
        // No member can be forgotten while strong keys have no leader.
        return steps.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (strong.lacksLeader() ? " once strong keys have a leader" : "");
    }

    private static void checkVersions(Map<String, NodeReport> reports, Set<String> outdated, List<Finding> findings) {
        Map<String, List<String>> versions = nodesByValue(reports, NodeReport::version);
        if (!outdated.isEmpty()) {
            versions.put("an earlier release, which cannot be examined,", List.copyOf(outdated));
        }
        if (versions.size() > 1) {
            findings.add(new Finding(Check.VERSIONS_DIFFER, List.of(), "The nodes run different versions: " + describe(versions) + ".",
                    "Finish the rolling upgrade."));
        }
    }

    private static void checkSettings(Map<String, NodeReport> reports, List<Finding> findings) {
        LongSummaryStatistics limits = reports.values().stream().mapToLong(NodeReport::maxBytes).summaryStatistics();
        boolean areLimitsClose = limits.getMax() <= limits.getMin() * MAX_MEMORY_RATIO;
        for (String field : reports.values().stream().flatMap(report -> report.settings().keySet().stream()).distinct().toList()) {
            Map<String, List<String>> values = nodesByValue(reports, report -> report.settings().get(field));
            if (values.size() > 1 && !(areLimitsClose && field.equals("cache.maxBytes"))) {
                findings.add(new Finding(Check.CONFIGS_DIFFER, List.of(), field + " differs: " + describe(values) + ".",
                        "Give all nodes the same value, and then reload or restart them."));
            }
        }
    }

    /** @param value returns null for a node that the comparison leaves out */
    private static Map<String, List<String>> nodesByValue(Map<String, NodeReport> reports, Function<NodeReport, @Nullable String> value) {
        Map<String, List<String>> nodes = new LinkedHashMap<>();
        reports.forEach((name, report) -> {
            String found = value.apply(report);
            if (found != null) {
                nodes.computeIfAbsent(found, first -> new ArrayList<>()).add(name);
            }
        });
        return nodes;
    }

    private static String describe(Map<String, List<String>> nodesByValue) {
        return nodesByValue.entrySet().stream().map(one -> one.getKey() + " on " + names(one.getValue())).collect(Collectors.joining("; "));
    }

    private static String names(List<String> names) {
        int more = names.size() - MAX_NAMED;
        return String.join(", ", more > 0 ? names.subList(0, MAX_NAMED) : names) + (more > 0 ? " and " + more + " more" : "");
    }

    /** Compares each clock with the median one. Only the part of an offset counts that the round trips cannot explain, so a slow reply is no finding. */
    private static void checkClocks(Map<String, MemberCalls.Reply> replies, List<Finding> findings) {
        List<Map.Entry<String, MemberCalls.Reply>> sorted = replies.entrySet().stream()
                .sorted(Comparator.comparingLong(one -> one.getValue().minOffsetMillis() + one.getValue().maxOffsetMillis())).toList();
        Map.Entry<String, MemberCalls.Reply> median = sorted.get(sorted.size() / 2);
        replies.forEach((name, reply) -> {
            long aheadMillis = reply.minOffsetMillis() - median.getValue().maxOffsetMillis();
            long behindMillis = median.getValue().minOffsetMillis() - reply.maxOffsetMillis();
            long offsetMillis = Math.max(aheadMillis, behindMillis);
            if (offsetMillis > MAX_CLOCK_OFFSET_MILLIS) {
                findings.add(new Finding(Check.CLOCKS_DIFFER, List.of(name),
                        "The clock is " + Math.round(offsetMillis / 1e3) + " s " + (aheadMillis > 0 ? "ahead of" : "behind") + " that of " + median.getKey()
                                + ", so the earlier of two concurrent writes can win.",
                        "Synchronize the clocks of all machines with NTP."));
            }
        });
    }
}
