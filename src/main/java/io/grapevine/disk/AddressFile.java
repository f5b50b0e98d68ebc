package io.grapevine.disk;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import io.grapevine.membership.AddressBook;
import io.grapevine.membership.AddressBook.Seat;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code NAME.addresses}, which has an {@link AddressBook}. Its methods block.
 *
 * <pre>
 * "GVAD"  format:u16  address  count:u16  origin*  count:u16  (name:text  origin  address)*  crc32c:u32
 * </pre>
 *
 * A text has its length in two bytes, an origin has 16 bytes, and an address is {@code host:text port:u16}. The book
 * is only a hint, so no failure is reported here. Snapshots and the roster report a failing disk.
 */
final class AddressFile {

    private static final int MAGIC = 0x47564144;
    private static final int FORMAT = 1;

    private final Path directory;
    private final Path file;

    AddressFile(Path directory, String node) {
        this.directory = directory;
        this.file = directory.resolve(node + ".addresses");
    }

    /** Returns null if the file is missing, damaged or of another format. */
    @Nullable
    AddressBook load() {
        try {
            DataInputStream in = ChecksummedFile.read(file, MAGIC, "an address file");
            return in.readUnsignedShort() == FORMAT ? decode(in) : null;
        } catch (IOException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns whether the file has this book now. */
    boolean trySave(AddressBook book) {
        try {
            ChecksummedFile.write(file, MAGIC, encode(book));
        } catch (IOException e) {
            return false;
        }
        Directories.trySync(directory);
        return true;
    }

    private static AddressBook decode(DataInputStream in) throws IOException {
        Address ownAddress = readAddress(in);
        List<Origin> ownOrigins = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            ownOrigins.add(readOrigin(in));
        }
        List<Seat> seats = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            seats.add(new Seat(in.readUTF(), readOrigin(in), readAddress(in)));
        }
        return new AddressBook(ownAddress, ownOrigins, seats);
    }

    private static byte[] encode(AddressBook book) {
        ByteArrayDataOutput out = ByteStreams.newDataOutput();
        out.writeShort(FORMAT);
        write(out, book.ownAddress());
        out.writeShort(book.ownOrigins().size());
        book.ownOrigins().forEach(origin -> write(out, origin));
        out.writeShort(book.seats().size());
        for (Seat seat : book.seats()) {
            out.writeUTF(seat.name());
            write(out, seat.origin());
            write(out, seat.address());
        }
        return out.toByteArray();
    }

    private static Origin readOrigin(DataInputStream in) throws IOException {
        return new Origin(in.readLong(), in.readLong());
    }

    private static Address readAddress(DataInputStream in) throws IOException {
        return new Address(in.readUTF(), in.readUnsignedShort());
    }

    private static void write(ByteArrayDataOutput out, Origin origin) {
        out.writeLong(origin.high());
        out.writeLong(origin.low());
    }

    private static void write(ByteArrayDataOutput out, Address address) {
        out.writeUTF(address.host());
        out.writeShort(address.port());
    }
}
