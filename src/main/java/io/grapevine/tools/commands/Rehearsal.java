package io.grapevine.tools.commands;

import io.grapevine.app.ExitCodes;
import io.grapevine.app.RunningNode;
import io.grapevine.config.ConfigException;
import io.grapevine.config.ConfigReader;
import io.grapevine.config.HostPort;
import io.grapevine.tools.cli.CommandContext;
import io.grapevine.tools.cli.NodeCommands;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Does once what nodes and commands do at first, in a process of its own. {@code bin/grapevine} lets the JVM write down what it learns from that, so that
 * later starts take half the time. The nodes listen on any free ports of this machine for a few seconds, in a cluster that nobody else knows.
 */
public final class Rehearsal {

    private static final long MAX_SECONDS = 600;
    private static final int ROUNDS = 30;

    private final ConfigReader reader = ConfigReader.ofProcess();
    private final PrintWriter nobody = new PrintWriter(Writer.nullWriter());
    private final CommandContext context = new CommandContext(Map.of(), InputStream.nullInputStream(), OutputStream.nullOutputStream(), false, nobody);
    private final String cluster = UUID.randomUUID().toString();

    private Rehearsal() {}

    public static void main(String[] args) throws Exception {
        Thread limit = new Thread(() -> {
            try {
                TimeUnit.SECONDS.sleep(MAX_SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            Runtime.getRuntime().halt(ExitCodes.FAILED);
        }, "limit");
        limit.setDaemon(true);
        limit.start();
        Main.prepareNameLookUps();
        new Rehearsal().run();
        // The nodes leave, as at each end of a process.
        System.exit(ExitCodes.OK);
    }

    private void run() throws IOException, InterruptedException, ConfigException {
        Path config = Files.createTempFile("grapevine", ".json");
        BlockingQueue<RunningNode> started = new LinkedBlockingQueue<>();
        RunningNode first;
        try {
            Files.writeString(config, node("one", null));
            Commands commands = new Commands((each, file) -> {
                RunningNode node = RunningNode.start(each, file);
                started.add(node);
                return node;
            }, reader, context, nobody, nobody);
            Thread run = new Thread(() -> commands.execute(RunCommand.NAME, config.toString()), "run");
            run.setDaemon(true);
            run.start();
            first = started.take();
        } finally {
            Files.delete(config);
        }
        RunningNode second = RunningNode.start(reader.parse("rehearsal", node("two", first.gossip())), null);
        for (int i = 0; i < ROUNDS; i++) {
            call(first, "put", "greeting", "hello");
            call(second, "get", "greeting");
            call(second, "redis", "GET", "greeting");
        }
        call(first, "ls");
        call(first, "cluster");
        second.leave().run();
    }

    private String node(String name, @Nullable HostPort seed) {
        return """
                {"name": "%s", "cluster": "%s", "http": {"port": 0}, "redis": {"port": 0},
                 "gossip": {"port": 0, "secret": "%s", "seeds": [%s], "joinTimeout": "1s"}}
                """.formatted(name, cluster, cluster, seed == null ? "" : "\"" + seed + "\"");
    }

    private void call(RunningNode node, String... command) {
        String[] all = new String[command.length + 2];
        all[0] = command[0];
        all[1] = "--url";
        all[2] = "http://" + node.http();
        System.arraycopy(command, 1, all, 3, command.length - 1);
        NodeCommands.execute(context, all);
    }
}
