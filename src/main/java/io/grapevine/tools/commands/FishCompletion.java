package io.grapevine.tools.commands;

import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Writes completions for fish, which picocli does not do. */
final class FishCompletion {

    private FishCompletion() {}

    static String script(CommandLine root) {
        String begin = "complete -c " + root.getCommandName();
        StringBuilder script = new StringBuilder(begin).append(" -f\n");
        for (Map.Entry<String, CommandLine> entry : root.getSubcommands().entrySet()) {
            CommandSpec command = entry.getValue().getCommandSpec();
            script.append(begin).append(" -n __fish_use_subcommand -a ").append(entry.getKey()).append(" -d ")
                    .append(quoted(command.usageMessage().description())).append('\n');
            String within = begin + " -n '__fish_seen_subcommand_from " + entry.getKey() + "'";
            for (OptionSpec option : command.options()) {
                script.append(within);
                for (String name : option.names()) {
                    script.append(name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1));
                }
                boolean takesValue = option.arity().max() > 0;
                script.append(takesValue ? " -r" : "").append(takesValue && isFile(option.paramLabel()) ? " -F" : "").append(" -d ")
                        .append(quoted(option.description())).append('\n');
            }
            for (PositionalParamSpec parameter : command.positionalParameters()) {
                if (isFile(parameter.paramLabel())) {
                    script.append(within).append(" -F\n");
                } else if (parameter.completionCandidates() != null) {
                    script.append(within).append(" -a '").append(String.join(" ", parameter.completionCandidates())).append("'\n");
                }
            }
        }
        return script.toString();
    }

    private static boolean isFile(String label) {
        return label.contains("FILE");
    }

    private static String quoted(String[] description) {
        String text = description.length == 0 ? "" : description[0];
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'").replace("%n", " ") + "'";
    }
}
