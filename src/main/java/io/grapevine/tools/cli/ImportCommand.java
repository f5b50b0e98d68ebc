package io.grapevine.tools.cli;

import io.grapevine.tools.transfer.Connector;
import io.grapevine.tools.transfer.FileImport;
import io.grapevine.tools.transfer.RedisUrl;
import io.grapevine.tools.transfer.Transfer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "import",
        headerHeading = "Example: grapevine import redis://10.0.0.7:6379 --follow%n%n",
        description = {"Copies keys and functions from Redis or an RDB file.",
                "It first reports incompatibilities, and compares both sides at the end."},
        footer = {"", TransferCommand.URLS, "", "Exit status: 0 both sides are equal, 1 they are not, or --check has found a problem."})
final class ImportCommand extends TransferCommand {

    @Parameters(paramLabel = "SOURCE", description = "the URL of a server, or the name of a file")
    private String source = "";

    @Option(names = "--to", paramLabel = "URL", description = "the Redis port of a node; default " + DEFAULT_NODE)
    private @Nullable String to;

    @Option(names = "--check", description = "reads all keys, reports incompatibilities and a config that fits, and copies nothing")
    private boolean onlyChecks;

    ImportCommand(CommandContext context) {
        super(context);
    }

    @Override
    boolean run() throws InterruptedException {
        if (!RedisUrl.looksLikeOne(source)) {
            Path file = file("SOURCE", source);
            FileImport fileImport = new FileImport(file, otherKeys(), this);
            fileImport.verify();
            return onlyChecks ? fileImport.check(to == null ? null : node()) : fileImport.run(node());
        }
        Connector server = server("SOURCE", source);
        Transfer transfer = transfer(server, node());
        boolean fits = transfer.check(!onlyChecks);
        return onlyChecks ? fits : complete(transfer);
    }

    private Connector node() {
        return node("--to", to == null ? DEFAULT_NODE : to);
    }
}
