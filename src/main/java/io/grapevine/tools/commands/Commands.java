package io.grapevine.tools.commands;

import io.grapevine.app.ConfigFile;
import io.grapevine.app.DrainTime;
import io.grapevine.app.warmup.WarmUp;
import io.grapevine.config.ConfigReader;
import io.grapevine.tools.cli.CommandContext;
import io.grapevine.tools.cli.CommandErrors;
import io.grapevine.tools.cli.NodeCommands;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line: its commands and their errors. */
public final class Commands {

    private final Launcher launcher;
    private final ConfigReader reader;
    private final CommandContext context;
    private final PrintWriter out;
    private final PrintWriter err;

    public Commands(
            Launcher launcher,
            ConfigReader reader,
            Map<String, String> environment,
            PrintWriter out,
            PrintWriter err) {
        this(launcher, reader, new CommandContext(environment, InputStream.nullInputStream(), OutputStream.nullOutputStream(), false, err), out, err);
    }

    public Commands(Launcher launcher, ConfigReader reader, CommandContext context, PrintWriter out, PrintWriter err) {
        this.launcher = launcher;
        this.reader = reader;
        this.context = context;
        this.out = out;
        this.err = err;
    }

    /** Runs a command until it ends. Returns the exit code. */
    public int execute(String... args) {
        LogFormat form = LogFormat.of(context.environment());
        List<Path> files = args.length > 1 && args[0].equals(RunCommand.NAME) ? files(args) : List.of();
        if (form != null && WarmUp.limitNanos(context.environment()).isPresent()
                && DrainTime.nanos(context.environment()).isPresent() && !files.isEmpty()) {
            // Picocli would take a seventh of the time in which a node starts to find out the same.
            try {
                ConfigReader sized = RunCommand.readerFor(files, reader);
                return new NodeRun(launcher, form, out, err)
                        .run(() -> sized.readAll(files), ConfigFile.of(files, sized));
            } catch (InterruptedException | RuntimeException e) {
                return CommandErrors.internal(e, err);
            }
        }
        // A node starts earlier without the other commands.
        boolean runs = args.length > 0 && args[0].equals(RunCommand.NAME);
        CommandLine line = runs ? new CommandLine(new Top()).addSubcommand(run()) : all();
        line.setOut(out);
        return CommandErrors.report(line, err).execute(args);
    }

    /** The arguments behind the command if all are names of files; none if there is an option. */
    private static List<Path> files(String... args) {
        List<Path> files = new ArrayList<>();
        for (int i = 1; i < args.length; i++) {
            if (args[i].startsWith("-")) {
                return List.of();
            }
            files.add(Path.of(args[i]));
        }
        return files;
    }

    private RunCommand run() {
        return new RunCommand(launcher, reader, context.environment());
    }

    /** All commands. */
    CommandLine all() {
        CommandLine line = new CommandLine(new Top());
        CommandGroups.arrange(line);
        NodeCommands.addTo(line, context);
        return line.addSubcommand(OptionConverters.commandLineOf(new DemoCommand(reader, context)))
                .addSubcommand(run())
                .addSubcommand(OptionConverters.commandLineOf(new AuditCommand()))
                .addSubcommand(OptionConverters.commandLineOf(new BenchCommand(context.environment())))
                .addSubcommand(OptionConverters.commandLineOf(new SimulateCommand()))
                .addSubcommand(new CompletionCommand());
    }

    @Command(
            name = "grapevine",
            headerHeading = "Example: grapevine demo%n%n",
            description = "A replicated in-memory cache with HTTP and Redis interfaces.",
            mixinStandardHelpOptions = true,
            versionProvider = VersionOption.class,
            synopsisSubcommandLabel = "COMMAND",
            footer = {
                "",
                "Connection options can also come from environment variables such as GRAPEVINE_URL and GRAPEVINE_TOKEN_FILE, and from a settings file:",
                "  ~/.config/grapevine/settings, or the file that GRAPEVINE_SETTINGS names",
                "It has lines such as 'url = https://node-1:8443, https://node-2:8443'. An option overrides a variable, and a variable overrides the file.",
                "",
                "Exit status: 0 done; 1 a file on this machine cannot be read or written; 2 the command line or a setting is wrong;"
                + " 3 at least one of the keys does not exist;"
                + " 4 the node refused: a missing permission, a failed condition, a value that is too large;"
                + " 5 no node answered, or it could not do this at the moment; 6 'verify' has found a value that was changed;"
                + " 7 'trial' has found a violated guarantee; 8 'doctor' has found a problem.",
                "",
                "'grapevine COMMAND --help' says more about a command. Some commands have an alias: set for put,"
                + " del for rm, keys for ls, info for cluster, stats for top, and start for run."
            })
    private static final class Top implements Runnable {

        @Spec
        private CommandSpec spec = CommandSpec.create();

        @Override
        public void run() {
            spec.commandLine().usage(spec.commandLine().getErr());
            spec.commandLine().getErr().println();
            throw new ParameterException(spec.commandLine(), "a command is missing. To begin: grapevine demo");
        }
    }
}
