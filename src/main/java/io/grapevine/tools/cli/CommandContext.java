package io.grapevine.tools.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * What a command has from its process.
 *
 * @param out standard output, for bytes
 * @param toTerminal whether standard output is a terminal
 */
public record CommandContext(Map<String, String> environment, InputStream in, OutputStream out, boolean toTerminal, PrintWriter err) {

    /** Set by the start script, which can ask the system. */
    private static final String PROPERTY = "grapevine.terminal";

    public static CommandContext ofProcess() {
        return new CommandContext(System.getenv(), System.in, new FileOutputStream(FileDescriptor.out), isTerminal(),
                new PrintWriter(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    }

    /** {@code System.console()} is only the last resort, because it is also null if only the input is a pipe. */
    private static boolean isTerminal() {
        String told = System.getProperty(PROPERTY);
        if (told != null) {
            return told.equals("true");
        }
        try {
            String file = Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
            return file.startsWith("/dev/pts/") || file.startsWith("/dev/tty") || file.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException e) {
            return System.console() != null;
        }
    }
}
