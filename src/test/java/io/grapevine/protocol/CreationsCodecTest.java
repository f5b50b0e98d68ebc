package io.grapevine.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.grapevine.base.Origin;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Batch;
import io.grapevine.protocol.ReplicationMessage.Deaths;
import io.grapevine.protocol.ReplicationMessage.Delta;
import io.grapevine.protocol.ReplicationMessage.Item;
import io.grapevine.protocol.ReplicationMessage.PullAnswer;
import io.grapevine.protocol.ReplicationMessage.StreamEntries;
import io.grapevine.protocol.ReplicationMessage.Write;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class CreationsCodecTest {

    private final RandomMessages random = new RandomMessages(new Random(1));
    private final Origin sender = random.origin();

    @Test
    void eachMessageWithEntriesCarriesTheirCreations() throws MalformedDatagramException {
        List<VersionedEntry> versions = versions(0, 7, 0, 9, 0);
        for (NodeMessage message : List.of(
                new StreamEntries(versions),
                new PullAnswer(1, versions, List.of(), List.of(), List.of(), true, List.of()),
                new Delta(1, 1, items(versions), false),
                new Batch(1, 1, items(versions)))) {
            byte[] bytes = encode(message);

            assertThat(HexFormat.of().formatHex(bytes))
                    .startsWith("4818" + "000000010000000000000007" + "000000030000000000000009");
            assertThat(encode(
                            Objects.requireNonNull(MessageCodec.read(new ByteReader(bytes, 0, bytes.length), sender))))
                    .isEqualTo(bytes);
        }
    }

    @Test
    void aMessageStaysWithinItsBudget() {
        List<Item> all = items(versions(LongStream.range(0, 30).toArray()));
        for (int bytes = 100; bytes < 3_000; bytes++) {
            ByteBudget budget = new ByteBudget(sender, new Batch(1, 1, List.of()), bytes);
            List<Item> taken = all.stream().takeWhile(budget::tryTake).toList();

            assertThat(WireSizes.of(sender, new Batch(1, 1, taken))).isLessThanOrEqualTo(bytes);
        }
    }

    @Test
    void truncatedOrDamagedBytesAreMalformedAtWorst() {
        byte[] bytes = encode(new StreamEntries(versions(7, 9)));
        for (int length = 0; length < bytes.length; length++) {
            ByteReader truncated = new ByteReader(bytes, 0, length);
            assertThat(catchThrowable(() -> MessageCodec.read(truncated, sender)))
                    .isInstanceOf(MalformedDatagramException.class);
        }
        for (int bit = 0; bit < Byte.SIZE * bytes.length; bit++) {
            byte[] damaged = bytes.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            Throwable thrown =
                    catchThrowable(() -> MessageCodec.read(new ByteReader(damaged, 0, damaged.length), sender));
            assertThat(thrown == null || thrown instanceof MalformedDatagramException)
                    .as("%s", thrown)
                    .isTrue();
        }
    }

    private List<VersionedEntry> versions(long... creations) {
        return LongStream.of(creations)
                .mapToObj(creation -> random.version().withTouch(1, 1).createdAt(creation))
                .toList();
    }

    private static List<Item> items(List<VersionedEntry> versions) {
        List<Item> items = new ArrayList<>();
        for (VersionedEntry version : versions) {
            items.add(new Deaths(List.of(version.dot()), RemovalCause.REMOVED, 0));
            items.add(new Write(version, List.of(), 0));
        }
        return items;
    }

    private byte[] encode(NodeMessage message) {
        byte[] bytes = new byte[WireSizes.of(sender, message)];
        MessageCodec.write(new ByteWriter(bytes, 0, bytes.length), sender, message);
        return bytes;
    }
}
