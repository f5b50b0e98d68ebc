package io.grapevine.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import io.grapevine.membership.AddressBook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AddressFileTest {

    private static final AddressBook BOOK = new AddressBook(
            new Address("10.0.0.1", 7946),
            List.of(new Origin(1, 2), new Origin(-3, 4)),
            List.of(new AddressBook.Seat("n2", new Origin(5, -6), new Address("::1", 65_535))));

    private final Path path;
    private final AddressFile file;

    AddressFileTest(@TempDir Path directory) {
        path = directory.resolve("n1.addresses");
        file = new AddressFile(directory, "n1");
    }

    @Test
    void loadsWhatWasSaved() {
        assertThat(file.load()).isNull();
        assertThat(file.trySave(BOOK)).isTrue();
        assertThat(file.load()).isEqualTo(BOOK);
    }

    @Test
    void ignoresEveryTruncationAndEveryFlippedByte() throws IOException {
        file.trySave(BOOK);
        byte[] bytes = Files.readAllBytes(path);
        for (int index = 0; index < bytes.length; index++) {
            Files.write(path, Arrays.copyOf(bytes, index));
            assertThat(file.load()).isNull();
            byte[] flipped = bytes.clone();
            flipped[index] ^= 1;
            Files.write(path, flipped);
            assertThat(file.load()).isNull();
        }
    }
}
