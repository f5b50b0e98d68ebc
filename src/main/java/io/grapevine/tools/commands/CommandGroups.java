package io.grapevine.tools.commands;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The list of commands in {@code grapevine --help}, grouped by task. */
final class CommandGroups {

    private record Group(String heading, List<String> commands) {}

    private static final List<Group> GROUPS = List.of(
            group("Get started", "demo", "run", "completion"),
            group("Read and write keys", "get", "put", "patch", "rm", "ls", "touch", "incr", "watch", "lock"),
            group(
                    "Operate a cluster",
                    "cluster",
                    "doctor",
                    "reload",
                    "backup",
                    "restore",
                    "forget",
                    "recover",
                    "voters"),
            group("Monitor", "top", "usage", "hotkeys", "clients", "latency", "slowlog", "monitor", "contributions"),
            group("Trace and verify changes", "explain", "history", "verify", "audit"),
            group("Work with Redis", "redis", "import", "export"),
            group("Measure and test", "bench", "trial", "simulate"));

    private CommandGroups() {}

    static void arrange(CommandLine line) {
        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    }

    private static Group group(String heading, String... commands) {
        return new Group(heading, List.of(commands));
    }

    private static String render(Help help) {
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            Map<String, Help> commands = new LinkedHashMap<>();
            for (String name : group.commands()) {
                commands.put(name, help.subcommands().get(name));
            }
            text.append(help.createHeading("%n%s:%n", group.heading())).append(help.commandList(commands));
        }
        return text.toString();
    }
}
