package io.grapevine.tools.cli;

import io.grapevine.tools.transfer.Connector;
import io.grapevine.tools.transfer.FileExport;
import io.grapevine.tools.transfer.OtherKeys;
import io.grapevine.tools.transfer.RedisUrl;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "export",
        headerHeading = "Example: grapevine export dump.rdb%n%n",
        description = {"Copies keys and functions to Redis or an RDB file.", "redis-server opens that file as its dump.rdb."},
        footer = {"", TransferCommand.URLS, "", "Exit status: 0 the destination has all keys, 1 it does not."})
final class ExportCommand extends TransferCommand {

    @Parameters(paramLabel = "DESTINATION", description = "the URL of a server, or the name of a file")
    private String destination = "";

    @Option(names = "--from", paramLabel = "URL", description = "the Redis port of a node; default " + DEFAULT_NODE)
    private String from = DEFAULT_NODE;

    ExportCommand(CommandContext context) {
        super(context);
    }

    @Override
    boolean run() throws InterruptedException {
        if (RedisUrl.looksLikeOne(destination)) {
            Connector server = server("DESTINATION", destination);
            return complete(transfer(node("--from", from), server));
        }
        Path file = file("DESTINATION", destination);
        if (Files.exists(file) && (otherKeys() != OtherKeys.REMOVE || !Files.isRegularFile(file))) {
            throw new CommandFailure(ExitStatus.FAILED, file + " exists already" + (Files.isRegularFile(file) ? "; --replace overwrites it" : ", and is no regular file"));
        }
        return new FileExport(node("--from", from), file, this).run();
    }
}
