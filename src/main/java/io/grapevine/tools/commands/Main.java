package io.grapevine.tools.commands;

import io.grapevine.app.DrainTime;
import io.grapevine.app.ProcessOutput;
import io.grapevine.app.RunningNode;
import io.grapevine.app.warmup.WarmUp;
import io.grapevine.config.ConfigReader;
import io.grapevine.net.discovery.DnsCacheTtl;
import io.grapevine.tools.cli.CommandContext;
import io.grapevine.tools.cli.NodeCommands;
import io.grapevine.tools.cli.Synonyms;
import java.io.PrintWriter;
import java.nio.charset.Charset;

/** The entry point: {@code java -jar grapevine.jar run FILE…}. */
public final class Main {

    private Main() {}

    public static void main(String[] words) {
        String[] args = Synonyms.translate(words);
        if (args.length > 0 && NodeCommands.has(args[0])) {
            System.exit(NodeCommands.run(args));
        }
        LogFormat.prepare(System.getenv());
        boolean isDemo = args.length > 0 && args[0].equals(DemoCommand.NAME);
        if (isDemo) {
            DemoCommand.quietLog(System.getenv());
        }
        // Only for nodes: an interrupted simulation must not end with exit code 0.
        if (isDemo || args.length > 0 && args[0].equals(RunCommand.NAME)) {
            ShutdownSignals.endAtOnceUntilInstalled();
        }
        if (args.length > 0 && args[0].equals(RunCommand.NAME)) {
            ProcessOutput.install();
            ReloadSignal.install();
        }
        prepareNameLookUps();
        int status = commandLine().execute(args);
        ShutdownSignals.removeEarlyHook();
        System.exit(status);
    }

    static void prepareNameLookUps() {
        DnsCacheTtl.keepShort();
        // Nodes look up names by the JDK. A second client for DNS would only take time to start.
        System.setProperty("vertx.disableDnsResolver", "true");
    }

    static Commands commandLine() {
        return new Commands(
                (config, file) -> RunningNode.start(config, file, WarmUp.limitNanos(System.getenv()).orElse(0),
                        DrainTime.nanos(System.getenv()).orElse(0)),
                ConfigReader.ofProcess(),
                CommandContext.ofProcess(),
                new PrintWriter(System.out, true, Charset.defaultCharset()),
                new PrintWriter(System.err, true, Charset.defaultCharset()));
    }
}
