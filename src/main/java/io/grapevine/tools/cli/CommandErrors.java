package io.grapevine.tools.cli;

import io.grapevine.config.Suggestion;
import io.grapevine.tools.transfer.RedisUrl;
import java.io.PrintWriter;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.MaxValuesExceededException;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports a wrong command line in two lines: what is wrong, with the nearest known name, and where help is. */
public final class CommandErrors {

    private CommandErrors() {}

    /** Makes a command and its subcommands report errors like all others. */
    public static CommandLine report(CommandLine line, PrintWriter err) {
        return line.setExpandAtFiles(false)
                .setErr(err)
                .setParameterExceptionHandler(CommandErrors::refuse)
                .setExecutionExceptionHandler((e, command, parsed) -> internal(e, command.getErr()));
    }

    /** Reports an exception that no input should cause. Returns the exit code. */
    public static int internal(Exception e, PrintWriter err) {
        err.println("grapevine: internal error, please report it");
        e.printStackTrace(err);
        return ExitStatus.FAILED;
    }

    private static int refuse(ParameterException e, String... args) {
        CommandLine command = e.getCommandLine();
        PrintWriter err = command.getErr();
        if (e instanceof UnmatchedArgumentException unmatched) {
            String unknown = unmatched.getUnmatched().get(0);
            refuse(RedisUrl.looksLikeOne(unknown) ? RedisUrl.shown(unknown) : unknown, command, err);
        } else if (e instanceof MaxValuesExceededException || e instanceof OverwrittenOptionException) {
            err.println("grapevine: " + twice(args, command) + " is given more than once");
        } else {
            err.println("grapevine: " + e.getMessage());
        }
        err.println("'" + command.getCommandSpec().qualifiedName() + " --help' " + (command.getSubcommands().isEmpty() ? "has an example and all options" : "lists all commands"));
        return ExitStatus.USAGE;
    }

    private static String twice(String[] args, CommandLine command) {
        Set<String> given = new TreeSet<>();
        for (String arg : args) {
            String name = arg.split("=", 2)[0];
            if (command.getCommandSpec().optionsMap().containsKey(name) && !given.add(name)) {
                return name;
            }
        }
        return "an option";
    }

    private static void refuse(String unknown, CommandLine command, PrintWriter err) {
        boolean option = unknown.startsWith("-");
        if (!command.getSubcommands().isEmpty() && Synonyms.isRedisCommand(unknown)) {
            err.println("grapevine: " + unknown + " is a command of Redis clients: grapevine redis " + unknown);
            return;
        }
        Set<String> known = new TreeSet<>(
                option ? command.getCommandSpec().optionsMap().keySet() : command.getSubcommands().keySet());
        err.println("grapevine: unknown " + (option ? "option " : known.isEmpty() ? "argument " : "command ") + unknown
                + (known.isEmpty() ? "" : "; nearest known: " + Suggestion.of(unknown, known))
                + (option && !command.getCommandSpec().positionalParameters().isEmpty() ? ". Put -- before an argument that begins with -" : ""));
    }
}
