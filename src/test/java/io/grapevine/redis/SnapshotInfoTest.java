package io.grapevine.redis;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** What {@code INFO persistence} and {@code LASTSAVE} say about the snapshots of a real node. */
@Slow
final class SnapshotInfoTest {

    @Test
    void infoShowsThatSnapshotsFailAndRecover(@TempDir Path parent) throws IOException {
        Path directory = parent.resolve("snapshots");
        Path moved = parent.resolve("moved");
        try (Cluster cluster = Cluster.of(1, config -> {
            config.disk().put("directory", directory.toString()).put("interval", "1s");
            return config.withRedis();
        }); Jedis redis = new Jedis("127.0.0.1", cluster.node(0).redis().port(), Patience.MILLIS)) {
            redis.set("saved", "1");
            soon().untilAsserted(() -> assertThat(redis.info("persistence"))
                    .contains("rdb_last_bgsave_status:ok", "rdb_changes_since_last_save:0\r", "rdb_bgsave_in_progress:0").doesNotContain("rdb_saves:0"));
            long saved = redis.lastsave();

            Files.move(directory, moved);
            Files.createFile(directory);
            redis.set("unsaved", "1");
            redis.del("saved");
            soon().untilAsserted(() -> assertThat(redis.info("persistence"))
                    .contains("rdb_last_bgsave_status:err", "rdb_changes_since_last_save:2\r", "rdb_last_save_time:" + saved));

            Files.delete(directory);
            Files.move(moved, directory);
            soon().untilAsserted(() -> assertThat(redis.info("persistence")).contains("rdb_last_bgsave_status:ok", "rdb_changes_since_last_save:0\r"));
            assertThat(redis.lastsave()).isGreaterThan(saved);
        }
    }
}
