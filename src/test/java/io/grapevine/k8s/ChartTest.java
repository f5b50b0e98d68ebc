package io.grapevine.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.base.ProductVersion;
import io.grapevine.config.ConfigReader;
import io.grapevine.config.NodeConfig;
import io.grapevine.testkit.Shell;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the Helm chart to the manifests in k8s, so that the tests of those manifests cover the chart too. {@link ApplyIT} installs it. */
@Slow
final class ChartTest {

    private static final JsonMapper JSON = new JsonMapper();

    @Test
    void theDefaultsAreThoseOfTheBase() throws IOException {
        assertSame(Chart.render("grapevine"), Manifests.of(Manifests.TOP.resolve("base")));
    }

    @Test
    void olderKubernetesGetsItsOverlayAutomatically() throws IOException {
        assertSame(Chart.render("grapevine", "--kube-version=1.31.0-eks.1"), Manifests.of(Manifests.TOP.resolve("overlays/older-kubernetes")));
    }

    @Test
    void theOptionsAreThoseOfTheOverlays(@TempDir Path overlay) throws IOException {
        Files.writeString(overlay.resolve("kustomization.yaml"), String.format("""
                kind: Kustomization
                resources: [%1$s/overlays/secured, %1$s/monitoring-secured]
                components: [%1$s/components/redis, %1$s/components/disk]
                """, Manifests.TOP.toAbsolutePath()));
        Manifests chart = Chart.render("grapevine", "--set=redis.enabled=true,disk.enabled=true,tokens.enabled=true,tls.enabled=true",
                "--set=monitoring.serviceMonitor=true,monitoring.alerts=true,monitoring.dashboard=true");
        assertSame(chart, Manifests.of(overlay));
    }

    @Test
    void theChartHasTheVersionOfTheProduct() {
        JsonNode chart = Kustomization.documents(Path.of(Chart.DIRECTORY, "Chart.yaml")).get(0);
        assertThat(List.of(chart.get("version").asText(), chart.get("appVersion").asText())).containsOnly(ProductVersion.number());
    }

    @Test
    void theValuesReachTheNode() throws Exception {
        Manifests manifests = Chart.render("grapevine", "--values=" + Chart.ALL_VALUES);
        PodTemplate pod = manifests.pod();
        NodeConfig config = config(pod);
        assertThat(config.redis().strongPrefixes()).containsExactly("bull:", "@1:a,b");
        assertThat(config.redis().sentinelPort()).isEqualTo(pod.port("sentinel"));
        assertThat(config.redis().sentinelName()).isEqualTo("shop");
        assertThat(config.cache().maxValueBytes()).isEqualTo(2_000_000);
        assertThat(config.cache().syncWrites()).isFalse();
        assertThat(JSON.readTree(pod.config()).at("/access/tokens").findValuesAsText("name")).containsExactly("admin", "metrics", "shop");
        assertThat(manifests.statefulSet().at("/spec/replicas").intValue()).isEqualTo(5);
        assertThat(pod.container().get("image").textValue()).isEqualTo("registry.example.com/team/grapevine:1.0");
        assertThat(pod.container().at("/resources/limits")).isEqualTo(JSON.createObjectNode().put("memory", "1.5Gi"));
        assertThat(pod.spec().get("volumes").findValuesAsText("secretName")).containsExactly("our-certificate", "our-tokens");
        assertThat(pod.container().get("env").findValues("secretKeyRef")).hasSize(3).allMatch(key -> key.get("name").asText().equals("our-gossip"));
    }

    @Test
    void tokensWorkWithoutTlsAndRedisWithoutSentinel() throws Exception {
        PodTemplate pod = Chart.render("grapevine", "--set=tokens.enabled=true,redis.enabled=true,redis.strong=true,redis.sentinel.enabled=false").pod();
        NodeConfig config = config(pod);
        assertThat(config.redis().port()).isEqualTo(pod.port("redis"));
        assertThat(config.redis().sentinelPort()).isNull();
        assertThat(config.redis().strongPrefixes()).isNotEmpty();
        assertThat(pod.probe("readiness").scheme()).isEqualTo("HTTP");
        assertThat(pod.requiredKeys()).as("without a gossip secret, any pod could join and bypass the tokens").contains("secret");
    }

    @Test
    void anotherConfigReplacesThePods() {
        String annotations = "/spec/template/metadata/annotations";
        assertThat(Chart.render("grapevine", "--set=config.cache.defaultTtl=1h").statefulSet().at(annotations))
                .isNotEqualTo(Chart.render("grapevine").statefulSet().at(annotations));
    }

    @Test
    void twoReleasesShareNoNameAndNoSelector() throws IOException {
        Manifests shop = Chart.render("shop", "--set=tokens.enabled=true,tls.enabled=true,disk.enabled=true,monitoring.serviceMonitor=true");
        for (ObjectNode object : shop.objects()) {
            assertThat(object.at("/metadata/name").asText()).startsWith("shop-grapevine");
            assertThat(object.findValuesAsText("app.kubernetes.io/name")).isSubsetOf("shop-grapevine", "prometheus");
        }
        JsonNode config = JSON.readTree(shop.one("ConfigMap", "shop-grapevine").at("/data/node.json").textValue());
        assertThat(config.get("cluster").textValue()).startsWith("shop-grapevine/");
        assertThat(config.at("/gossip/seeds/0").textValue()).startsWith(shop.one("StatefulSet", "shop-grapevine").at("/spec/serviceName").textValue() + ".");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replica=3                              | replica
            memory=1G                              | /memory
            memory=256Mi                           | memory: found 256Mi; allowed: at least 450Mi
            memory=1.5Gi,disk.enabled=true         | disk.size: found 1Gi; allowed: at least the memory
            redis.enabled=true,redis.strong=yes    | /redis/strong
            redis.strong=true                      | redis.enabled: found false
            tokens.rights.shop={reed}              | /tokens/rights/shop
            config.redis.port=6380                 | config.redis.port: found 6380
            """)
    void refusesAWrongValueAndNamesIt(String values, String message) {
        Shell.Outcome outcome = Chart.template("grapevine", "--set=" + values);
        assertThat(outcome.status()).isNotZero();
        assertThat(outcome.output()).contains(message);
    }

    private static NodeConfig config(PodTemplate pod) throws Exception {
        Map<String, String> environment = pod.environment("grapevine-0", "shop", "10.1.2.3", Map.of("secret", "a word", "salt", "a word"));
        return new ConfigReader(environment, 512L << 20).parse("node.json", pod.config());
    }

    private static void assertSame(Manifests chart, Manifests kustomized) throws IOException {
        Map<String, JsonNode> actual = normalized(chart);
        Map<String, JsonNode> expected = normalized(kustomized);
        assertThat(actual.keySet()).isEqualTo(expected.keySet());
        expected.forEach((name, object) -> assertThat(actual.get(name)).as(name).isEqualTo(object));
    }

    /**
     * Returns the objects by kind and name, without the differences that have no effect: the order of named items, the layout of JSON files, the labels
     * with which components mark their work, and where the hash of the config is. Kustomize puts it into a name, and the chart into an annotation.
     */
    private static Map<String, JsonNode> normalized(Manifests manifests) throws IOException {
        Map<String, JsonNode> objects = new TreeMap<>();
        String configName = '"' + manifests.configName() + '"';
        for (ObjectNode original : manifests.objects()) {
            JsonNode object = JSON.readTree(original.toString().replace(configName, "\"grapevine\""));
            object.withObject("/metadata/labels").properties().removeIf(label -> label.getKey().startsWith("grapevine/"));
            if (object.at("/spec/template/metadata") instanceof ObjectNode pod && pod.path("annotations").size() == 1 && pod.get("annotations").has("checksum/config")) {
                pod.remove("annotations");
            }
            for (Map.Entry<String, JsonNode> file : object.path("data").properties()) {
                file.setValue(JSON.readTree(file.getValue().textValue()));
            }
            for (String field : List.of("env", "volumes", "volumeMounts", "tokens")) {
                for (JsonNode list : object.findValues(field)) {
                    Map<String, JsonNode> sorted = new TreeMap<>(Manifests.byName(list));
                    ((ArrayNode) list).removeAll().addAll(sorted.values());
                }
            }
            objects.put(object.get("kind").textValue() + "/" + object.at("/metadata/name").textValue(), object);
        }
        return objects;
    }
}
