package io.grapevine.redis.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.SecondStage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a cache and a queue on the same strong keys. Pages of three times the memory cause no error, and evict no job and no protected lock. */
@SecondStage
class CacheAndQueueIT {

    private static final int MAX_BYTES = 4 << 20;

    @AutoClose
    private static Cluster cluster = Cluster.of(3, config -> {
        config.withRedis().maxBytes(MAX_BYTES).strong().put("keys", true).put("evictionPolicy", "volatile-lru").putArray("neverEvict").add("bull:").add("lock:");
        return config;
    });

    @TempDir
    private Path directory;

    private void run(List<String> program) {
        cluster.awaitReady();
        List<String> command = new ArrayList<>(program);
        command.add(String.valueOf(MAX_BYTES));
        cluster.nodes().forEach(node -> command.add(String.valueOf(node.redis().port())));
        assertThat(ClientProgram.run(directory, Map.of(), command)).endsWith("all right\n");
    }

    @Test
    void djangoAndCelery() {
        run(Programs.python("cache_and_queue.py", "django_redis", "celery"));
    }

    @Test
    void bullMq() {
        run(Programs.node("cache-and-queue.js"));
    }
}
