package io.grapevine.tools.cli;

import io.grapevine.base.Reason;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Standard output. Text is UTF-8, and does no harm to a terminal. */
final class Output {

    private final OutputStream out;
    private final boolean toTerminal;

    Output(CommandContext context) {
        out = new BufferedOutputStream(context.out(), 1 << 16);
        toTerminal = context.toTerminal();
    }

    boolean isTerminal() {
        return toTerminal;
    }

    /** Writes a line of text. */
    void line(String text) {
        raw(TerminalText.line(text) + "\n");
    }

    /** Writes a JSON document on a line of its own. */
    void json(String document) {
        raw((toTerminal ? TerminalText.json(document) : document) + "\n");
    }

    /** Writes text as it is. */
    void raw(String text) {
        bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    void bytes(byte[] bytes) {
        try {
            out.write(bytes);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    void flush() {
        try {
            out.flush();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static CommandFailure failure(IOException e) {
        String reason = Reason.of(e);
        return reason.contains("Broken pipe") ? CommandFailure.outputClosed()
                : new CommandFailure(ExitStatus.FAILED, "cannot write the output: " + reason);
    }
}
