package io.grapevine.tools.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The commands that call running nodes, by their names. */
public final class NodeCommands {

    private static final List<String> NAMES = List.of("get", "put", "patch", "rm", "ls", "touch", "incr", "watch", "lock", "explain", "history", "verify", "cluster",
            "doctor", "reload", "backup", "restore", "forget", "recover", "voters", "contributions", "top", "usage", "hotkeys", "clients", "latency", "slowlog",
            "monitor", "redis", "import", "export", "trial");

    private NodeCommands() {}

    /** Whether this is one of them. */
    public static boolean has(String name) {
        return NAMES.contains(name);
    }

    public static List<String> names() {
        return NAMES;
    }

    /** Adds all of them to a command line, for its help. */
    public static void addTo(CommandLine line, CommandContext context) {
        for (String name : NAMES) {
            add(line, name, context);
        }
    }

    /** As {@link #execute}, for this process. */
    public static int run(String... args) {
        CommandContext context = CommandContext.ofProcess();
        if (hasLostCharacters()) {
            context.err().println("grapevine: in this locale, Java can only read ASCII arguments; set LC_ALL=C.UTF-8, or use the script bin/grapevine");
            return ExitStatus.USAGE;
        }
        return execute(context, args);
    }

    /** In the locale C, Java puts a question mark in place of every byte that is not ASCII. On Linux, the process still has them. */
    private static boolean hasLostCharacters() {
        String encoding = System.getProperty("sun.jnu.encoding", "UTF-8");
        if (encoding.equals("UTF-8") || !encoding.contains("ASCII") && !encoding.startsWith("ANSI")) {
            return false;
        }
        try {
            for (byte each : Files.readAllBytes(Path.of("/proc/self/cmdline"))) {
                if (each < 0) {
                    return true;
                }
            }
        } catch (IOException e) {
            // Another system than Linux.
        }
        return false;
    }

    /** Runs the command that the first argument names, and loads no other. Returns the exit status. */
    public static int execute(CommandContext context, String... args) {
        CommandLine line = new CommandLine(CommandSpec.create().name("grapevine"));
        add(line, args[0], context);
        return CommandErrors.report(line, context.err()).setOut(new PrintWriter(context.out(), true, StandardCharsets.UTF_8)).execute(args);
    }

    private static void add(CommandLine line, String name, CommandContext context) {
        Callable<Integer> command = create(name, context);
        // What follows the name of a Redis command is an argument of it, even if it begins with a minus sign.
        CommandLine added = new CommandLine(command).setStopAtPositional(command instanceof RedisCommand);
        HelpLayout.arrange(added);
        line.addSubcommand(added);
    }

    private static Callable<Integer> create(String name, CommandContext context) {
        return switch (name) {
            case "get" -> new GetCommand(context);
            case "put" -> new PutCommand(context);
            case "patch" -> new PatchCommand(context);
            case "rm" -> new RemoveCommand(context);
            case "ls" -> new ListCommand(context);
            case "touch" -> new TouchCommand(context);
            case "incr" -> new IncrementCommand(context);
            case "watch" -> new WatchCommand(context);
            case "lock" -> new LockCommand(context);
            case "explain" -> new ExplainCommand(context);
            case "history" -> new HistoryCommand(context);
            case "verify" -> new VerifyCommand(context);
            case "cluster" -> new ClusterCommand(context);
            case "doctor" -> new DoctorCommand(context);
            case "reload" -> new ReloadCommand(context);
            case "backup" -> new BackupCommand(context);
            case "restore" -> new RestoreCommand(context);
            case "forget" -> new ForgetCommand(context);
            case "recover" -> new RecoverCommand(context);
            case "voters" -> new VotersCommand(context);
            case "contributions" -> new ContributionsCommand(context);
            case "top" -> new TopCommand(context);
            case "usage" -> new UsageCommand(context);
            case "hotkeys" -> new HotKeysCommand(context);
            case "clients" -> new ClientsCommand(context);
            case "latency" -> new LatencyCommand(context);
            case "slowlog" -> new SlowLogCommand(context);
            case "monitor" -> new MonitorCommand(context);
            case "redis" -> new RedisCommand(context);
            case "import" -> new ImportCommand(context);
            case "export" -> new ExportCommand(context);
            case "trial" -> new TrialCommand(context);
            default -> throw new IllegalArgumentException("no command " + name);
        };
    }
}
