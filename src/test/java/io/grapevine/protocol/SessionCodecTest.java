package io.grapevine.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class SessionCodecTest {

    private final SplittableRandom random = new SplittableRandom(7);
    private final SessionCodec codec = new SessionCodec(List.of(new ClusterKey("one")));

    private Session session(int keys, int origins) {
        Session session = Session.EMPTY;
        for (int i = 0; i < keys; i++) {
            Dot dot = new Dot(new Origin(7, 1 + random.nextInt(origins)), 1 + random.nextLong(1_000_000));
            session = session.with(new SeenKey(random.nextLong(), dot, random.nextBoolean(), random.nextLong(1L << 60)));
        }
        return session;
    }

    @Test
    void readsWhatItWrote() {
        for (int keys = 0; keys <= Session.MAX_KEYS; keys++) {
            Session session = session(keys, 5);
            assertThat(codec.decode(codec.encode(session))).isEqualTo(session);
        }
        assertThat(codec.encode(Session.EMPTY)).as("a client can always send it back").isNotEmpty();
    }

    @Test
    void staysFarBelowTheLimitOfHeaders() {
        assertThat(codec.encode(session(1, 1))).hasSizeLessThan(80);
        assertThat(codec.encode(session(100, 3))).hasSizeLessThan(1_100);
        assertThat(codec.encode(session(100, 1_000))).hasSizeLessThan(2_500);
    }

    @Test
    void refusesWhatNoNodeOfTheClusterWrote() {
        String text = codec.encode(session(3, 2));
        assertThat(new SessionCodec(List.of(new ClusterKey("other"))).decode(text)).isNull();
        for (int i = 0; i < 500; i++) {
            int at = random.nextInt(text.length());
            char other = (char) (33 + random.nextInt(90));
            String changed = text.substring(0, at) + other + text.substring(at + 1);
            if (text.charAt(at) != other && at < text.length() - 1) {
                assertThat(codec.decode(changed)).as(changed).isNull();
            }
            assertThat(codec.decode(text.substring(0, at))).isNull();
        }
        assertThat(new SessionCodec(List.of(new ClusterKey("next"), new ClusterKey("one"))).decode(text)).as("while the secret is replaced").isNotNull();
        assertThat(codec.decode("")).isNull();
        assertThat(codec.decode("A".repeat(100_000))).isNull();
    }
}
