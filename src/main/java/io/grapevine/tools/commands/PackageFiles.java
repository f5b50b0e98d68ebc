package io.grapevine.tools.commands;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import picocli.AutoComplete;
import picocli.CommandLine;

/** Writes what a package installs for shells and for {@code man}. The build runs it. */
public final class PackageFiles {

    private PackageFiles() {}

    /** @param args the directory for the files */
    public static void main(String[] args) throws IOException {
        Path directory = Files.createDirectories(Path.of(args[0]));
        CommandLine root = Main.commandLine().all();
        Files.writeString(directory.resolve("grapevine.bash"), AutoComplete.bash(root.getCommandName(), root));
        Files.writeString(directory.resolve("grapevine.fish"), FishCompletion.script(root));
        try (OutputStream page = new GZIPOutputStream(Files.newOutputStream(directory.resolve("grapevine.1.gz")))) {
            page.write(ManPage.of(root).getBytes(StandardCharsets.UTF_8));
        }
    }
}
