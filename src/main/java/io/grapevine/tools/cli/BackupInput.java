package io.grapevine.tools.cli;

import io.grapevine.app.MemoryLimit;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * A backup that can be read several times. What comes from a pipe is copied to a temporary file, which has no name and
 * so ends with the process.
 *
 * <p>Under {@code kubectl exec}, this command and a copy in shared memory count towards the node's memory limit. So the
 * command gives up before the kernel would kill the container, also if the node grows with the restored keys.
 */
final class BackupInput implements AutoCloseable {

    private static final int BUFFER_BYTES = 256 << 10;
    private static final String SHARED_MEMORY = "/dev/shm";
    private static final String ELSEWHERE =
            "run this command where the file is, or in a pod of its own (BACKUP.md, \"On Kubernetes\")";
    private static final String MORE_ROOM = "set TMPDIR to a directory with more room, or " + ELSEWHERE;
    /** Input that is silent for so long comes from a terminal, or from a sender that has stopped. */
    private static final long SILENCE_MILLIS = 3_000;

    /** The command stops when less memory is free. */
    private static final long RESERVE_BYTES = 8 << 20;
    /** The command and a full node grow with the backup, up to this much. An early refusal beats half a restore. */
    private static final long MAX_GROWTH_BYTES = 32 << 20;
    private static final long BYTES_BETWEEN_CHECKS = 1 << 20;

    private final FileChannel channel;
    private final LongSupplier freeMemoryBytes;
    private long uncheckedBytes;

    private BackupInput(FileChannel channel, LongSupplier freeMemoryBytes) {
        this.channel = channel;
        this.freeMemoryBytes = freeMemoryBytes;
    }

    /** @param file {@code -} for standard input */
    static BackupInput open(Path file, CommandContext context) throws IOException {
        LongSupplier free = () -> MemoryLimit.freeBytes(Path.of("/"));
        if (file.toString().equals("-")) {
            return copy(context.in(), context.environment(), free);
        } else if (Files.isDirectory(file)) {
            throw new CommandFailure(ExitStatus.USAGE, "FILE is '" + file + "', which is a directory; allowed: a backup, a file NAME.N.snapshot or NAME.abandoned.N, or -");
        } else if (Files.isRegularFile(file)) {
            return new BackupInput(FileChannel.open(file), () -> Long.MAX_VALUE);
        }
        try (InputStream pipe = Files.newInputStream(file)) {
            return copy(pipe, context.environment(), free);
        }
    }

    static BackupInput copy(InputStream in, Map<String, String> environment, LongSupplier freeMemoryBytes)
            throws IOException {
        // The file system of a pod is read-only, except for its volume and its shared memory.
        List<String> directories = Stream.of(environment.getOrDefault("TMPDIR", ""), System.getProperty("java.io.tmpdir"),
                environment.getOrDefault("DISK_DIRECTORY", ""), SHARED_MEMORY).filter(name -> !name.isEmpty()).toList();
        for (String directory : directories) {
            Path temporary;
            try {
                temporary = Files.createTempFile(Path.of(directory), ".grapevine-restore-", "");
            } catch (IOException e) {
                continue;
            }
            BackupInput copy = new BackupInput(FileChannel.open(temporary, StandardOpenOption.READ,
                    StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE), freeMemoryBytes);
            try {
                // A node may need the rest of a disk.
                copy.fill(in, directory, Files.getFileStore(Path.of(directory)).getUsableSpace() / (directory.equals(SHARED_MEMORY) ? 1 : 2));
                return copy;
            } catch (IOException | RuntimeException e) {
                copy.close();
                throw e;
            }
        }
        throw new CommandFailure(ExitStatus.FAILED, "the backup has to be stored while it is checked, but none of " + directories + " is writable; " + MORE_ROOM);
    }

    /** Reads and drops the rest of the input, until it ends or falls silent. */
    static void discard(InputStream in) throws InterruptedException {
        AtomicBoolean hasRead = new AtomicBoolean();
        Thread reader = new Thread(() -> {
            byte[] buffer = new byte[BUFFER_BYTES];
            try {
                while (in.read(buffer) >= 0) {
                    hasRead.set(true);
                }
            } catch (IOException e) {
                // The sender has gone.
            }
        }, "grapevine-discard");
        reader.setDaemon(true);
        reader.start();
        do {
            reader.join(SILENCE_MILLIS);
        } while (hasRead.getAndSet(false) && reader.isAlive());
    }

    private void fill(InputStream in, String directory, long maxBytes) throws IOException {
        boolean isInMemory = Files.getFileStore(Path.of(directory)).type().equals("tmpfs");
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            if (channel.position() + count > maxBytes) {
                throw new CommandFailure(ExitStatus.FAILED, "the backup has to be stored while it is checked, but it is larger than the " + Units.bytes(maxBytes)
                        + " that it may take in " + directory + ". Nothing was changed; " + MORE_ROOM);
            }
            long growthBytes = isInMemory ? Math.min(channel.position(), MAX_GROWTH_BYTES) : 0;
            checkMemory(count, RESERVE_BYTES + growthBytes, ". Nothing was changed");
            Channels.newOutputStream(channel).write(buffer, 0, count);
        }
    }

    private void checkMemory(int movedBytes, long reserveBytes, String outcome) {
        uncheckedBytes += movedBytes;
        if (uncheckedBytes < BYTES_BETWEEN_CHECKS) {
            return;
        }
        uncheckedBytes = 0;
        if (freeMemoryBytes.getAsLong() < reserveBytes) {
            throw new CommandFailure(ExitStatus.FAILED, "the backup does not fit into the memory limit of this"
                    + " container, of which less than " + Units.bytes(reserveBytes) + " is left; " + ELSEWHERE
                    + outcome);
        }
    }

    /** Reads from the beginning. Closing the stream leaves the file open. */
    InputStream read() throws IOException {
        return new FilterInputStream(Channels.newInputStream(channel.position(0))) {
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int count = super.read(bytes, from, length);
                checkMemory(Math.max(0, count), RESERVE_BYTES, "");
                return count;
            }

            @Override
            public void close() {
                // The next pass needs the channel.
            }
        };
    }

    /** Says what to do with a file of another kind; empty if it is not one that people mistake for a backup. */
    String advice() throws IOException {
        String start = new String(read().readNBytes(4 << 10), StandardCharsets.ISO_8859_1);
        int offset = start.indexOf("GRAPEVIN\0");
        if (offset > 0) {
            return " The backup begins after " + offset + " bytes of other output, such as a message of kubectl."
                    + " Run 'tail -c +" + (offset + 1) + " FILE | grapevine restore -'.";
        }
        return start.isEmpty() ? " It is empty. With kubectl exec, pass -i."
                : start.startsWith("REDIS") || start.startsWith("VALKEY") ? " It is an RDB file, which 'grapevine import' reads."
                : start.startsWith("\u001f\u008b") ? " It is compressed: run 'gunzip -c FILE | grapevine restore -'."
                : start.startsWith("\u00ff\u00fe") ? " It was saved as UTF-16 text, as by a redirection in Windows PowerShell, which has destroyed it." : "";
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
