package io.grapevine.tools.cli;

import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help of a command that calls nodes: its own options first, and those about the connection, which all of them have, under a heading. */
final class HelpLayout {

    private static final Set<String> CONNECTION = Set.of("--url", "--token-file", "--cacert", "--cert", "--key", "--timeout");

    private HelpLayout() {}

    static void arrange(CommandLine command) {
        command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> options(help, false)
                + "\nConnection options ('grapevine --help' shows how to set defaults):\n" + options(help, true));
    }

    private static String options(Help help, boolean connection) {
        List<OptionSpec> options = help.commandSpec().options().stream().filter(option -> CONNECTION.contains(option.longestName()) == connection).toList();
        return help.optionListExcludingGroups(options);
    }
}
