package io.grapevine.tools.commands;

import io.grapevine.app.ExitCodes;
import io.grapevine.app.StartException;
import io.grapevine.config.ConfigReader;
import io.grapevine.tools.cli.CommandContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code demo}: a cluster to play with. */
@Command(
        name = DemoCommand.NAME,
        headerHeading = "Example: grapevine demo%n%n",
        description = {"Runs three local nodes that you can write to and kill.", "Its prompt accepts Redis commands, and the other commands too."},
        footer = {"", "It listens on 127.0.0.1 only, and deletes its files when it ends."})
final class DemoCommand extends Subcommand {

    static final String NAME = "demo";

    private final ConfigReader reader;
    private final CommandContext context;

    @Option(names = "--port", paramLabel = "N",
            description = "uses twelve ports from N on, the first three for HTTP; default: 8001 to 8003 and others, or the next free ones")
    private @Nullable Integer port;

    @Option(names = "--no-browser", description = "does not open the console in the browser of the desktop")
    private boolean noBrowser;

    DemoCommand(ConfigReader reader, CommandContext context) {
        this.reader = reader;
        this.context = context;
    }

    /**
     * Shows only errors of the nodes and warnings about the user's requests, unless the user asks for another level.
     * The whole log would run into the prompt. To be called before the first log line.
     */
    static void quietLog(Map<String, String> environment) {
        if (!environment.containsKey(LogSetup.LEVEL)) {
            System.setProperty(LogSetup.LEVEL, "ERROR");
            System.setProperty(LogSetup.REQUEST_WARNINGS, "true");
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = out();
        try {
            DemoCluster cluster = new DemoCluster(reader, ports());
            // The process ends with the command, or with a signal.
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "demo-cleanup"));
            for (int number = 1; number <= DemoCluster.SIZE; number++) {
                cluster.start(number);
            }
            cluster.awaitReady();
            DemoPrompt prompt = new DemoPrompt(cluster, context, out);
            prompt.greet();
            if (!noBrowser && context.toTerminal() && Terminal.isThere()) {
                DesktopBrowser.open(prompt.console(), context.environment());
            }
            if (prompt.run(new BufferedReader(new InputStreamReader(context.in(), Charset.defaultCharset()))) == 0 && !context.toTerminal()) {
                // Started without anybody who types: it runs until a signal comes.
                new CountDownLatch(1).await();
            }
            return ExitCodes.OK;
        } catch (StartException | IOException e) {
            err().println("grapevine: " + e.getMessage());
            return ExitCodes.FAILED;
        }
    }

    private List<Integer> ports() {
        Integer first = port;
        if (first == null) {
            return DemoCluster.freePorts();
        } else if (first < 1 || first > DemoCluster.MAX_PORT - 3 * DemoCluster.SIZE) {
            throw usageError("--port: found " + first + "; allowed: 1 to " + (DemoCluster.MAX_PORT - 3 * DemoCluster.SIZE));
        }
        return DemoCluster.portsFrom(first);
    }
}
