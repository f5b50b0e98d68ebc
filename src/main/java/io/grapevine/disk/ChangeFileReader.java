package io.grapevine.disk;

import io.grapevine.node.increments.SnapshotReplay;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.protocol.SnapshotBlock.End;
import io.grapevine.protocol.SnapshotBlock.Increment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the whole increments at the beginning of a {@link ChangeFile}. The first one that is torn or damaged, or does
 * not follow its predecessor, ends the file. Not thread-safe; blocks.
 */
final class ChangeFileReader {

    private final Path file;
    private long fileBytes;
    private long validBytes;
    private long count;
    private long surchargeBytes;
    private int checksum;
    private @Nullable Increment last;
    private @Nullable String defect;
    private boolean mayBeCut = true;

    /** @param checksum that of the snapshot's {@link End} */
    ChangeFileReader(Path snapshot, int checksum) {
        this.file = SnapshotFiles.changesOf(snapshot);
        this.checksum = checksum;
    }

    /**
     * Finds the whole increments. A file that is missing has none.
     *
     * @return false if it was given up
     * @throws IOException if the file cannot be read. The increments before that place can still be used
     */
    boolean verify(BooleanSupplier givenUp) throws IOException {
        if (Files.notExists(file)) {
            return true;
        }
        mayBeCut = false;
        fileBytes = Files.size(file);
        try (SnapshotReader input = new SnapshotReader(file)) {
            do {
                if (!verifyIncrement(input, givenUp)) {
                    return false;
                }
            } while (input.nextPart());
            mayBeCut = true;
        } catch (InvalidSnapshotException e) {
            defect = fileBytes == 0 ? null : e.getMessage();
            mayBeCut = e.isDamaged();
        }
        return true;
    }

    private boolean verifyIncrement(SnapshotReader input, BooleanSupplier givenUp)
            throws IOException, InvalidSnapshotException {
        if (!(input.next() instanceof Increment head)) {
            throw InvalidSnapshotException.damaged("an increment lacks its first block");
        }
        if (head.follows() != checksum) {
            throw count == 0
                    ? InvalidSnapshotException.foreign("it belongs to another snapshot")
                    : InvalidSnapshotException.damaged("an increment does not follow the previous one");
        }
        long surcharge = 0;
        SnapshotBlock block = input.next();
        for (; block != null && !(block instanceof End); block = input.next()) {
            if (givenUp.getAsBoolean()) {
                return false;
            }
            surcharge += SnapshotReplay.surchargeBytes(block);
        }
        if (!(block instanceof End end)) {
            throw InvalidSnapshotException.damaged("it is truncated");
        }
        if (end.checksum() != input.checksumBeforeLastBlock()) {
            throw InvalidSnapshotException.damaged("the checksum of an increment is wrong");
        }
        long bytes = fileBytes - input.remainingBytes() - validBytes;
        validBytes += bytes;
        surchargeBytes += ChangeFile.surchargeBytes(bytes, surcharge);
        checksum = end.checksum();
        last = head;
        count++;
        return !givenUp.getAsBoolean();
    }

    /** Passes the blocks of the whole increments to a visitor. Returns false if it was given up. */
    boolean read(Consumer<SnapshotBlock> visitor, BooleanSupplier givenUp)
            throws IOException, InvalidSnapshotException {
        if (count == 0) {
            return true;
        }
        try (SnapshotReader input = new SnapshotReader(file)) {
            for (long left = count; left > 0; ) {
                SnapshotBlock block = input.next();
                if (block == null) {
                    throw InvalidSnapshotException.damaged("its changes became shorter while they were read");
                }
                if (givenUp.getAsBoolean()) {
                    return false;
                }
                visitor.accept(block);
                if (block instanceof End && --left > 0) {
                    input.nextPart();
                }
            }
        }
        return true;
    }

    Path file() {
        return file;
    }

    /** The first block of the last whole increment; null if there is none. */
    @Nullable
    Increment last() {
        return last;
    }

    long count() {
        return count;
    }

    /** The checksum that the next increment has to follow. */
    int checksum() {
        return checksum;
    }

    long validBytes() {
        return validBytes;
    }

    long surchargeBytes() {
        return surchargeBytes;
    }

    long skippedBytes() {
        return fileBytes - validBytes;
    }

    /** Why the rest of the file is skipped; null if there is no rest. */
    @Nullable
    String defect() {
        return defect;
    }

    /** Whether no start can ever use the rest of the file, so that further increments may replace it. */
    boolean mayBeCut() {
        return mayBeCut;
    }

    /** Whether the node that wrote the file has ended without a stop. */
    boolean showsCrash() {
        return mayBeCut && (defect != null || last != null && !last.endsRun());
    }
}
