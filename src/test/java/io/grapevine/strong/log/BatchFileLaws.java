package io.grapevine.strong.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.testkit.TestSize;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A file of batches gives back what was written. A torn end is never taken for damage, and a flipped byte never for a torn end. */
final class BatchFileLaws {

    private static final int SEED_COUNT = TestSize.of(300, 1_500, 30_000);

    /** Random batches, some of them all zeros, and the file that has them. */
    private static final class Written implements LogDisk.Appender {

        final List<ByteBuffer> batches = new ArrayList<>();
        final ByteArrayOutputStream file = new ByteArrayOutputStream();
        int lastStart;

        Written(SplittableRandom random) throws IOException {
            BatchWriter writer = new BatchWriter(this);
            for (int count = random.nextInt(1, 5); count > 0; count--) {
                byte[] batch = new byte[random.nextBoolean() ? random.nextInt(1, 3_000) : BatchWriter.CONTENT_BYTES * random.nextInt(1, 300)];
                if (random.nextBoolean()) {
                    random.nextBytes(batch);
                }
                lastStart = file.size();
                batches.add(ByteBuffer.wrap(batch));
                writer.write(ByteBuffer.wrap(batch));
            }
        }

        @Override
        public void append(ByteBuffer bytes) {
            byte[] added = new byte[bytes.remaining()];
            bytes.get(added);
            file.writeBytes(added);
        }

        @Override
        public void sync() {}

        @Override
        public void close() {}
    }

    private static List<ByteBuffer> read(byte[] file) throws IOException {
        List<ByteBuffer> batches = new ArrayList<>();
        try (BatchReader reader = new BatchReader(new ByteArrayInputStream(file))) {
            for (ByteBuffer batch = reader.next(); batch != null; batch = reader.next()) {
                batches.add(batch);
            }
        }
        return batches;
    }

    private static void blankSectorAt(byte[] file, int offset) {
        int start = offset - offset % BatchWriter.SECTOR_BYTES;
        Arrays.fill(file, start, start + BatchWriter.SECTOR_BYTES, (byte) 0);
    }

    @Test
    void aTornEndCostsOnlyTheLastBatch() throws IOException {
        for (int seed : TestSize.seeds(0, SEED_COUNT)) {
            SplittableRandom random = new SplittableRandom(seed);
            Written written = new Written(random);
            byte[] file = written.file.toByteArray();
            assertThat(read(file)).as("seed %d", seed).isEqualTo(written.batches);

            List<ByteBuffer> synced = written.batches.subList(0, written.batches.size() - 1);
            assertThat(read(Arrays.copyOf(file, random.nextInt(written.lastStart, file.length)))).as("seed %d", seed).isEqualTo(synced);
            blankSectorAt(file, random.nextInt(written.lastStart, file.length));
            assertThat(read(file)).as("seed %d", seed).isEqualTo(synced);
        }
    }

    @Test
    void aFlippedByteOrABlankSectorInASyncedBatchIsDamage() throws IOException {
        for (int seed : TestSize.seeds(0, SEED_COUNT)) {
            SplittableRandom random = new SplittableRandom(seed);
            Written written = new Written(random);
            byte[] file = written.file.toByteArray();
            if (written.lastStart > 0 && random.nextBoolean()) {
                blankSectorAt(file, random.nextInt(written.lastStart));
            } else {
                file[random.nextInt(written.lastStart, file.length)] ^= (byte) random.nextInt(1, 256);
            }
            assertThatThrownBy(() -> read(file), "seed %d", seed).isInstanceOf(IOException.class);
        }
    }
}
