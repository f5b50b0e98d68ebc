package io.grapevine.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.grapevine.base.ProductVersion;
import io.grapevine.config.ConfigReader;
import io.grapevine.config.NodeConfig;
import io.grapevine.testkit.Shell;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lets Compose resolve compose.yaml, and reads each node's config as the node would. It starts no container. */
@Slow
final class ComposeTest {

    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

    @TempDir
    private Path directory = Path.of("");

    @Test
    void threeNodesFindEachOtherAndPublishTheirClientPortsOnLoopback() throws Exception {
        JsonNode project = resolve();
        assertThat(project.get("services").fieldNames()).toIterable().containsExactlyElementsOf(NODES);
        for (String name : NODES) {
            JsonNode service = project.get("services").get(name);
            NodeConfig config = config(project, name);
            assertThat(config.name()).isEqualTo(name);
            assertThat(config.gossip().seeds()).map(Object::toString).isEqualTo(NODES.stream().map(each -> each + ":" + config.gossip().port()).toList());
            assertThat(config.strong().keys()).isEmpty();
            assertThat(service.get("image").textValue()).isEqualTo("grapevine:" + ProductVersion.number());
            assertThat(service.at("/configs/0/target")).isEqualTo(service.at("/command/1"));
            assertThat(service.at("/environment/GRAPEVINE_URL").textValue()).endsWith(":" + config.http().port());

            // Sentinels tell clients the ports on which the nodes listen, so the published ones have to be the same.
            JsonNode ports = service.get("ports");
            assertThat(ports.findValuesAsText("target")).isEqualTo(ports.findValuesAsText("published")).map(Integer::valueOf)
                    .containsExactly(config.http().port(), config.redis().port(), config.redis().rolePort(), config.redis().sentinelPort());
            assertThat(ports.findValuesAsText("host_ip")).hasSize(4).containsOnly("127.0.0.1");

            assertThat(service.at("/volumes/0/source").textValue()).isEqualTo(name);
            assertThat(Files.readString(Path.of("k8s/Dockerfile"))).contains("install -d -o 10001 -g 10001 " + service.at("/volumes/0/target").textValue());
        }
    }

    @Test
    void theVariablesReachTheNodes() throws Exception {
        NodeConfig config = config(resolve("GRAPEVINE_STRONG=bull:,lock:", "GRAPEVINE_ADVERTISE=127.0.0.1", "GRAPEVINE_GOSSIP_SECRET=a word"), "node-2");
        assertThat(config.strong().keys()).containsExactly("bull:", "lock:");
        assertThat(String.valueOf(config.redis().advertise())).startsWith("127.0.0.1");
        assertThat(config.gossip().secret()).isNotNull();
    }

    /** Compose needs no engine for this, and gets the address of one that does not exist. */
    private JsonNode resolve(String... variables) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "-i", "PATH=" + System.getenv("PATH"), "HOME=" + directory));
        command.add("DOCKER_HOST=unix://" + directory.resolve("none.sock"));
        command.addAll(List.of(variables));
        command.addAll(List.of(Tools.require("docker-compose"), "--file=compose.yaml", "--env-file=/dev/null", "config", "--format=json"));
        return new JsonMapper().readTree(Shell.run(command.toArray(String[]::new)).replace("$$", "$"));
    }

    private static NodeConfig config(JsonNode project, String node) throws Exception {
        Map<String, String> environment = new HashMap<>();
        project.at("/services/" + node + "/environment").properties().forEach(each -> environment.put(each.getKey(), each.getValue().textValue()));
        return new ConfigReader(environment, 512L << 20).parse("node.json", project.at("/configs/node/content").textValue());
    }
}
