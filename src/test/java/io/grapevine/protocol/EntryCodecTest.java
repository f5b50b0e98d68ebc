package io.grapevine.protocol;

import static io.grapevine.base.ChunkedBytes.MAX_ARRAY_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.ClusterKey;
import io.grapevine.base.KeyedHash;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EscapedKey;
import io.grapevine.store.block.Key;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entries with long blocks, which are read straight into chunks. */
final class EntryCodecTest {

    private static final KeyedHash HASH = KeyedHash.derive(new ClusterKey("entries"), "keys");
    private static final Key KEY = Key.of(HASH, Samples.utf8("k"));

    @ParameterizedTest
    @ValueSource(ints = {MAX_ARRAY_BYTES, MAX_ARRAY_BYTES + 1, 200_000})
    void aBlockArrivesInTheFormThatTheMapKeeps(int length) throws MalformedDatagramException {
        byte[] block = KEY.pack("", bytes(length - EntryBlock.HEADER_BYTES - 1));
        VersionedEntry entry = read(encode(block));
        assertThat(entry.wholeBlock()).isEqualTo(block);
        assertThat(entry.content()).hasSameClassAs(ChunkedBytes.store(block));
    }

    @Test
    void theLongestEscapedKeyAndContentTypeArrive() throws MalformedDatagramException {
        byte[] key = bytes(Key.MAX_BYTES);
        String contentType = "t".repeat(EntryBlock.MAX_CONTENT_TYPE_BYTES);
        byte[] value = bytes(200_000);
        VersionedEntry entry =
                read(encode(Key.ofAddress(HASH, EscapedKey.address(1, key)).pack(contentType, value)));
        assertThat(entry.shownKeyBytes()).isEqualTo(key);
        assertThat(entry.contentType()).isEqualTo(contentType);
        assertThat(entry.value()).isEqualTo(value);
    }

    @Test
    void aTypedValueStaysOneArray() throws MalformedDatagramException {
        byte[] block = KEY.ofCopy(Samples.SELF).packCopy('h', bytes(200_000));
        assertThat(read(encode(block)).content()).isEqualTo(block);
    }

    @Test
    void aLongBlockIsCheckedLikeAShortOne() {
        byte[] withLineBreak = encode(KEY.pack("a\nb", bytes(200_000)));
        assertThatThrownBy(() -> read(withLineBreak)).hasMessageContaining("control characters");
        byte[] whole = encode(KEY.pack("", bytes(200_000)));
        assertThatThrownBy(() -> read(Arrays.copyOf(whole, whole.length - 1)))
                .isInstanceOf(MalformedDatagramException.class);
    }

    private static byte[] encode(byte[] block) {
        byte[] bytes = new byte[block.length + 100];
        ByteWriter out = new ByteWriter(bytes, 0, bytes.length);
        EntryCodec.write(out, new VersionedEntry(new Dot(Samples.SELF, 1), 1, VersionedEntry.FOREVER, block));
        return Arrays.copyOf(bytes, out.position());
    }

    private static VersionedEntry read(byte[] bytes) throws MalformedDatagramException {
        return EntryCodec.read(new ByteReader(bytes, 0, bytes.length));
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }
}
