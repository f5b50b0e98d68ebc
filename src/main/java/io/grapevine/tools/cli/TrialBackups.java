package io.grapevine.tools.cli;

import io.grapevine.tools.trial.Backups;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine;

/** Runs the commands {@code backup} and {@code restore} for a trial, without their output. */
final class TrialBackups implements Backups {

    private final ClusterClient client;
    private final Path file;

    /** @param client has the token and the certificates */
    TrialBackups(ClusterClient client, Path file) {
        this.client = client;
        this.file = file;
    }

    @Override
    public void save(String url) throws IOException {
        run(new BackupCommand(silent()), url, file.toString());
    }

    @Override
    public void restore(String url, String prefix) throws IOException {
        run(new RestoreCommand(silent()), url, file.toString(), "--prefix=" + prefix, "--overwrite", "--delete");
    }

    private void run(NodeCommand command, String url, String... arguments) throws IOException {
        CommandLine line = new CommandLine(command);
        line.parseArgs(arguments);
        try {
            int status = command.run(client.at(url, Integer.MAX_VALUE));
            if (status != ExitStatus.DONE) {
                throw new IOException(line.getCommandName() + " has ended with status " + status);
            }
        } catch (CommandFailure e) {
            throw new IOException(line.getCommandName() + " has failed: " + e.text(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(line.getCommandName() + " was interrupted", e);
        }
    }

    private static CommandContext silent() {
        return new CommandContext(Map.of(), InputStream.nullInputStream(), OutputStream.nullOutputStream(), false, new PrintWriter(Writer.nullWriter()));
    }
}
