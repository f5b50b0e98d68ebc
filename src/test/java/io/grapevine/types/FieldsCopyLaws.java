package io.grapevine.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A copy is what one write of all fields gives, however much of it was prepared. */
final class FieldsCopyLaws {

    @Test
    void aCopyIsOneWriteOfAllFields() throws InvalidValueException {
        for (int seed = 0; seed < 24; seed++) {
            Random random = new Random(seed);
            HashValue hash = HashValue.EMPTY;
            long time = 1L << 40;
            for (int i = random.nextInt(seed % 4 == 0 ? 9_000 : 300); i > 0; i--) {
                Write write = new Write(new Origin(1, 1 + random.nextInt(3)), time += 1 + random.nextInt(100_000), true);
                byte[] name = ("field-" + i).getBytes(StandardCharsets.US_ASCII);
                hash = random.nextInt(10) == 0 ? hash.add(write, name, "1.5")
                        : hash.put(write, name, new byte[random.nextInt(random.nextInt(50) == 0 ? 9_000 : 20)]);
            }
            List<byte[]> names = new ArrayList<>();
            List<byte[]> texts = new ArrayList<>();
            hash.visit(0, hash.size(), (name, text) -> {
                names.add(name);
                texts.add(text);
            });
            FieldsCopy prepared = FieldsCopy.prepare(hash);
            for (int steps = random.nextInt(4); steps > 0; steps--) {
                prepared.step();
            }
            try {
                for (int copies = 0; copies < 2 && !names.isEmpty(); copies++) {
                    Write write = new Write(new Origin(2, 7), ++time, false);
                    HashValue copy = hash.copy(write);
                    TypedValue expected = new HashValue(Fields.NONE.setAll(write, names, texts));
                    assertThat(copy.encode()).as("seed %d", seed).isEqualTo(expected.encode());
                    assertThat(copy.contentHash()).as("seed %d", seed).isEqualTo(TypedValue.decode(copy.encode()).contentHash());
                    assertThat(copy.weightBytes()).as("seed %d", seed).isEqualTo(expected.weightBytes());
                }
            } finally {
                Reference.reachabilityFence(prepared);
            }
        }
    }
}
