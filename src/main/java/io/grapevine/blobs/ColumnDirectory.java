package io.grapevine.blobs;

import io.grapevine.disk.Directories;
import io.grapevine.disk.FileIdentity;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records which node the columns in {@code blobs.directory} belong to. Any other node would delete them as orphans. The file
 * {@code columns.owner} has one line: the cluster, a space and the node's name. All methods block.
 */
public final class ColumnDirectory {

    private static final String OWNER = "columns.owner";
    private static final Pattern LINE = Pattern.compile("(\\p{Graph}+) (\\p{Graph}+)\r?\n");

    private ColumnDirectory() {}

    /**
     * Identifies the columns, and changes nothing. Directories of earlier releases name no owner.
     *
     * @return empty if there are no columns
     * @throws AccessDeniedException if this user may not read one of them
     */
    public static List<FileIdentity> identify(Path directory) throws IOException {
        List<Path> columns = Directories.list(directory).stream().filter(name -> name.endsWith(".column")).map(directory::resolve).toList();
        for (Path column : columns) {
            try (FileChannel file = FileChannel.open(column, StandardOpenOption.READ)) {
                int format = ColumnFormat.laterFormat(file);
                if (format != 0) {
                    return List.of(FileIdentity.ofLaterRelease(column, "it has format " + format));
                }
            } catch (AccessDeniedException e) {
                throw e;
            } catch (IOException e) {
                // A damaged column is rebuilt from the others.
            }
        }
        if (columns.isEmpty()) {
            return List.of();
        }
        Matcher owner = LINE.matcher(readOwner(directory));
        Path first = columns.get(0);
        return List.of(owner.matches() ? FileIdentity.of(first, owner.group(1), owner.group(2)) : new FileIdentity(first, null, null, null));
    }

    /** Makes a node the owner. The caller has checked {@link #identify}, and holds the lock of the directory. */
    public static void claim(Path directory, String cluster, String node) {
        String line = cluster + " " + node + "\n";
        try {
            if (!readOwner(directory).equals(line)) {
                Files.deleteIfExists(directory.resolve(OWNER));
                Files.writeString(directory.resolve(OWNER), line, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
            }
        } catch (IOException e) {
            // A node with a full disk must still start. An incomplete line names no owner, and the next start writes it again.
        }
    }

    private static String readOwner(Path directory) throws IOException {
        Path file = directory.resolve(OWNER);
        return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }
}
