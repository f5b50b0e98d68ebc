package io.grapevine.strong;

import static io.grapevine.strong.MessageSamples.RECEIVER;
import static io.grapevine.strong.MessageSamples.SENDER;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.strong.MessageSamples.Sample;
import io.grapevine.strong.wire.Envelope;
import io.grapevine.strong.wire.EnvelopeWriter;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Lane;
import io.grapevine.strong.wire.MessageKind;
import io.grapevine.strong.wire.Output;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Each line of the golden file has a name and an envelope. Messages may gain kinds and trailing fields:
 * {@code -Dgrapevine.golden.write=true} rewrites the file.
 */
final class EnvelopeTest {

    private static final Path FRAMED = Path.of("src/test/resources/golden/strong-framed.hex");
    private static final int HEADER_BYTES = new EnvelopeWriter(SENDER, RECEIVER, Lane.LOG, 1).finish().remaining();

    @Test
    void encodesEachMessageAsInTheGoldenFile() throws IOException {
        if (Boolean.getBoolean("grapevine.golden.write")) {
            Files.write(FRAMED, lines());
        }
        assertThat(MessageSamples.all()).extracting(Sample::kind).contains(MessageKind.values());
        assertThat(lines()).containsExactlyInAnyOrderElementsOf(Files.readAllLines(FRAMED));
    }

    @Test
    void decodesTheGoldenFileWithoutLoss() throws IOException {
        for (String line : Files.readAllLines(FRAMED)) {
            String[] words = line.split(" ", -1);
            List<Sample> decoded = new ArrayList<>();
            decode(ByteBuffer.wrap(HexFormat.of().parseHex(words[1])), (kind, in) -> new Sample(words[0], kind, MessageSamples.decode(kind, in)), decoded);
            assertThat(decoded).map(EnvelopeTest::line).containsExactly(line);
        }
    }

    @Test
    void dropsEveryTruncatedMessage() {
        for (Sample sample : MessageSamples.all()) {
            ByteBuffer whole = sample.envelope();
            for (int length = HEADER_BYTES + 1; length < whole.limit(); length++) {
                Envelope envelope = decode(whole.slice(0, length), MessageSamples::decode, new ArrayList<>());
                assertThat(envelope.actions()).as(sample.name()).isEmpty();
                assertThat(envelope.malformedCount()).isOne();
                assertThat(envelope.isComplete()).isFalse();
            }
        }
    }

    @Test
    void aFlippedByteInAFrameLeavesTheNextMessageIntact() {
        for (Sample sample : MessageSamples.all()) {
            for (int at = HEADER_BYTES + 1 + Integer.BYTES; at < sample.envelope().limit(); at++) {
                EnvelopeWriter writer = new EnvelopeWriter(SENDER, RECEIVER, Lane.LOG, 1);
                sample.fields().accept(writer.begin(sample.kind()));
                writer.begin(MessageKind.RELEASE);
                ByteBuffer bytes = writer.finish();
                List<Sample> decoded = new ArrayList<>();
                Envelope envelope = decode(bytes.put(at, (byte) ~bytes.get(at)), (kind, in) -> new Sample("", kind, MessageSamples.decode(kind, in)), decoded);
                assertThat(decoded).as(sample.name()).map(Sample::kind).hasSize(2 - envelope.malformedCount()).endsWith(MessageKind.RELEASE);
            }
        }
    }

    @Test
    void skipsAFrameOfAnUnknownKind() {
        EnvelopeWriter writer = new EnvelopeWriter(SENDER, RECEIVER, Lane.LOG, 1);
        writer.begin(MessageKind.RECOVER).text("of a later release");
        writer.begin(MessageKind.RELEASE);
        List<MessageKind> kinds = new ArrayList<>();
        assertThat(decode(writer.finish().put(HEADER_BYTES, (byte) 0xff), (kind, in) -> kind, kinds).malformedCount()).isOne();
        assertThat(kinds).containsExactly(MessageKind.RELEASE);
    }

    @Test
    void optionalFieldsMayBeMissingAndUnknownOnesAreSkipped() {
        EnvelopeWriter writer = new EnvelopeWriter(SENDER, RECEIVER, Lane.LOG, 1);
        writer.begin(MessageKind.RELEASE).optional(Output::i32, 1).optional(Output::text, "of a later release");
        writer.begin(MessageKind.RELEASE);
        writer.begin(MessageKind.RELEASE).optional(Output::i32, 4);
        List<Integer> fields = new ArrayList<>();
        assertThat(decode(writer.finish(), (kind, in) -> in.optional(Input::i32, -1), fields).malformedCount()).isZero();
        assertThat(fields).containsExactly(1, -1, 4);
    }

    private static <M> Envelope decode(ByteBuffer bytes, BiFunction<MessageKind, Input, M> reader, List<M> into) {
        Envelope envelope = new Envelope(bytes);
        envelope.decodeMessages(new Envelope.Decoder() {
            @Override
            public Runnable decode(Origin from, MessageKind kind, Input in) {
                M message = reader.apply(kind, in);
                return () -> into.add(message);
            }

            @Override
            public @Nullable Runnable decodeMalformed(Origin from, MessageKind kind, Input in) {
                return null;
            }
        });
        envelope.actions().forEach(Runnable::run);
        return envelope;
    }

    private static List<String> lines() {
        return MessageSamples.all().stream().map(EnvelopeTest::line).toList();
    }

    private static String line(Sample sample) {
        ByteBuffer envelope = sample.envelope();
        byte[] bytes = new byte[envelope.remaining()];
        envelope.get(bytes);
        return sample.name() + " " + HexFormat.of().formatHex(bytes);
    }
}
