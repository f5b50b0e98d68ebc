package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.config.ConfigReader;
import io.grapevine.config.NodeConfig;
import io.grapevine.tools.commands.Commands;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PrefixWarningsTest {

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            bull:*            => ["bull:"]
            ^bull:.*          => ["bull:"]
            ~bull:*           => ["bull:"]
            celery.*          => ["celery."]
            bull:*:wait       => ["bull:"]
            @1:bull:*         => ["@1:bull:"]
            bull:,lock:       => ["bull:", "lock:"]
            bull:* lock:*     => ["bull:", "lock:"]
            bull:;lock:       => ["bull:", "lock:"]
            ["bull:","lock:"] => ["bull:", "lock:"]
            *                 => "strong": true for all keys
            .*                => "strong": true for all keys
            ALL               => "strong": true for all keys
            yes               => "strong": true for all keys
            none              => []
            """)
    void suggestsASpellingAndKeepsTheMeaning(String prefix, String spelling) {
        for (String field : List.of("redis.strong", "redis.oneWriter", "redis.atomic")) {
            NodeConfig config = NodeConfig.builder("a").set(field, List.of(prefix)).build();
            assertThat(PrefixWarnings.of(config)).singleElement().asString().startsWith(field + " has the prefix \"" + prefix).endsWith("write " + spelling);
            assertThat(config.redis().strongPrefixes()).isNotEmpty().allMatch(kept -> kept.endsWith(prefix));
        }
    }

    @Test
    void saysNothingAboutOrdinaryPrefixes() {
        assertThat(PrefixWarnings.of(NodeConfig.builder("a").strong("", "bull:", "{bull}:", "[eu]:", "asgi", "all:", "a b", "a.b/", "~tmp", "@1", "@15:q:")
                .token("t", "secret", "admin", "metrics", "read@1:shop/").build())).isEmpty();
    }

    @Test
    void checksDatabasesSourcesAndRights() {
        NodeConfig config = NodeConfig.builder("a").strong("@16:q").set("redis.atomic", List.of("@1")).source("user:*", Map.of("redis", "127.0.0.1:1"))
                .token("t", "secret", "read@1:shop/*", "list:*", "read:a/,b/,write:c/").build();
        assertThat(PrefixWarnings.of(config)).map(warning -> warning.substring(warning.lastIndexOf(" write ") + 7)).containsExactly(
                "a database from 0 to 15", "it in strong.keys to select a database", "\"user:\"", "[\"read@1:shop/\"]", "[\"list\"] for all keys",
                "[\"read:a/\", \"read:b/\", \"write:c/\"]");
    }

    @Test
    void theCheckTheStartAndDoctorWarn(@TempDir Path directory) {
        try (OperatedCluster nodes = new OperatedCluster(directory, 1, config -> config.redis().put("strong", "bull:*"))) {
            StringWriter out = new StringWriter();
            Commands commands = new Commands(RunningNode::start, ConfigReader.ofProcess(), Map.of(), new PrintWriter(out), new PrintWriter(out));
            assertThat(commands.execute("run", "--check", directory.resolve("node-1.json").toString())).isZero();
            assertThat(out.toString()).contains("warning: redis.strong", "[\"bull:\"]");
            assertThat(nodes.startAll().run(1, "doctor")).contains("literal-prefix", "[\"bull:\"]");
            soon().untilAsserted(() -> assertThat(nodes.http(1).must("GET", "/metrics", new byte[0]).body()).asString().contains("literal-prefix"));
        }
    }
}
