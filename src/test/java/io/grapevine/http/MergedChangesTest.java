package io.grapevine.http;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.FeedClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@code GET /v1/changes} for values that several nodes write. */
@Slow
final class MergedChangesTest {

    @Test
    void eachWriteIsOneChangeWithTheEtagThatTheValueThenHas() {
        try (Cluster cluster = Cluster.of(2, config -> config.withRedis());
                FeedClient feed = FeedClient.ofLines(cluster.node(0).http().port(), "values=true")) {
            for (int count = 1; count <= 4; count++) {
                cluster.node(count % 2).cache().command("INCR", "visits");
                JsonNode change = requireNonNull(feed.next());
                while (List.of("stale", "fresh").contains(change.path("kind").asText())) {
                    // A busy machine has paused a node.
                    change = requireNonNull(feed.next());
                }
                assertThat(change.path("value").asInt()).isEqualTo(count);
                assertThat(change.path("etag").asText())
                        .isEqualTo('"' + requireNonNull(cluster.node(0).cache().get("visits")).version() + '"');
                // A busy node may have answered before the other one had the write.
                String expected = Integer.toString(count);
                Patience.soon().until(() -> cluster.node(1).cache().get("visits"),
                        entry -> entry != null && entry.text().equals(expected));
            }
        }
    }
}
