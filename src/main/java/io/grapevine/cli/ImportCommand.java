package io.grapevine.cli;

import io.grapevine.transfer.Connector;
import io.grapevine.transfer.FileImport;
import io.grapevine.transfer.RedisUrl;
import io.grapevine.transfer.Transfer;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "import",
        headerHeading = "Example: grapevine import redis://10.0.0.7:6379 --follow%n%n",
        description = {"Copies the keys of a Redis or of a dump.rdb to the cluster.",
                "It first reports incompatibilities, and compares both sides at the end."},
        footer = {"", TransferCommand.URLS, "", "Exit status: 0 both sides are equal, 1 they are not, or --check has found a problem."})
final class ImportCommand extends TransferCommand {

    @Parameters(paramLabel = "SOURCE", description = "the URL of a server, or the name of a file")
    private String source = "";

    @Option(names = "--to", paramLabel = "URL", description = "the Redis port of a node; default " + DEFAULT_NODE)
    private String to = DEFAULT_NODE;

    @Option(names = "--check", description = "only reports incompatibilities, and copies nothing")
    private boolean onlyChecks;

    ImportCommand(CommandContext context) {
        super(context);
    }

    @Override
    boolean run() throws InterruptedException {
        if (!RedisUrl.looksLikeOne(source)) {
            Path file = file("SOURCE", source);
            FileImport fileImport = new FileImport(file, this);
            fileImport.check();
            return onlyChecks || fileImport.run(node("--to", to), otherKeys());
        }
        Connector server = server("SOURCE", source);
        Transfer transfer = transfer(server, node("--to", to));
        boolean fits = transfer.check();
        return onlyChecks ? fits : complete(transfer);
    }
}
