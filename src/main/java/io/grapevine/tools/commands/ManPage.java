package io.grapevine.tools.commands;

import io.grapevine.base.ProductVersion;
import io.grapevine.tools.cli.NodeCommands;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Writes the manual page of the command line, in the language of {@code man}. */
final class ManPage {

    private final StringBuilder page = new StringBuilder();

    private ManPage() {}

    static String of(CommandLine root) {
        ManPage manual = new ManPage();
        manual.write(root);
        return manual.page.toString();
    }

    private void write(CommandLine root) {
        String name = root.getCommandName();
        page.append(".TH GRAPEVINE 1 \"\" \"").append(name).append(' ').append(ProductVersion.number()).append("\"\n");
        section("NAME").append(name).append(" \\- ").append(text(root.getCommandSpec().usageMessage().description())).append('\n');
        section("SYNOPSIS").append(".B ").append(name).append("\n.I COMMAND\n[OPTION]... [ARGUMENT]...\n");
        section("COMMANDS");
        Map<String, OptionSpec> shared = shared(root);
        root.getSubcommands().forEach((word, command) -> write(name + ' ' + word, command.getCommandSpec(), NodeCommands.has(word) ? shared : Map.of()));
        section("OPTIONS OF COMMANDS THAT CALL NODES").append(String.join(", ", NodeCommands.names())).append(" have these, too:\n");
        shared.values().forEach(this::write);
        section("FILES");
        entry("~/.config/grapevine/settings", "defaults for these options, in lines such as: url = http://10.0.0.7:8001");
    }

    /** The options that all of these commands have. */
    private static Map<String, OptionSpec> shared(CommandLine root) {
        Map<String, OptionSpec> shared = new LinkedHashMap<>();
        List<CommandSpec> commands = root.getSubcommands().entrySet().stream()
                .filter(command -> NodeCommands.has(command.getKey()))
                .map(command -> command.getValue().getCommandSpec())
                .toList();
        for (OptionSpec option : commands.get(0).options()) {
            if (commands.stream().allMatch(command -> command.optionsMap().containsKey(option.longestName()))) {
                shared.put(option.longestName(), option);
            }
        }
        return shared;
    }

    private void write(String name, CommandSpec command, Map<String, OptionSpec> shared) {
        page.append(".SS ").append(escape(name));
        for (PositionalParamSpec parameter : command.positionalParameters()) {
            String label = parameter.paramLabel() + (parameter.arity().max() > 1 ? "..." : "");
            page.append(' ').append(escape(parameter.arity().min() == 0 ? "[" + label + "]" : label));
        }
        page.append('\n').append(text(command.usageMessage().description())).append('\n');
        command.options().stream().filter(option -> !shared.containsKey(option.longestName())).forEach(this::write);
        String example = text(command.usageMessage().headerHeading()).strip();
        if (!example.isEmpty()) {
            page.append(".PP\n").append(example).append('\n');
        }
        String[] footer = command.usageMessage().footer();
        if (footer.length > 0) {
            page.append(".PP\n.nf\n");
            for (String line : footer) {
                page.append(line.isEmpty() ? "\n" : escape(line) + '\n');
            }
            page.append(".fi\n");
        }
    }

    private void write(OptionSpec option) {
        entry(String.join(", ", option.names()) + (option.arity().max() > 0 ? ' ' + option.paramLabel() : ""), String.join(" ", option.description()));
    }

    private void entry(String what, String description) {
        page.append(".TP\n.B ").append(escape(what)).append('\n').append(text(description)).append('\n');
    }

    private StringBuilder section(String title) {
        return page.append(".SH ").append(title).append('\n');
    }

    private static String text(String... lines) {
        return escape(String.join(" ", lines).replace("%n", " ").replace("%%", "%"));
    }

    /** A dot or an apostrophe at the beginning of a line would be a command. */
    private static String escape(String text) {
        String escaped = text.replace("\\", "\\e").replace("-", "\\-");
        return escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" + escaped : escaped;
    }
}
