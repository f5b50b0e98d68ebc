package io.grapevine.k8s;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.app.DrainTime;
import io.kubernetes.client.custom.Quantity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The pod template of the StatefulSet, as the kubelet reads it: command, environment, volumes and probes. */
final class PodTemplate {

    /** The volume with the config. Each pod claims all others for itself. */
    static final String CONFIG = "config";

    private final Manifests manifests;
    private final JsonNode spec;
    private final JsonNode container;

    PodTemplate(Manifests manifests) {
        this.manifests = manifests;
        this.spec = manifests.statefulSet().at("/spec/template/spec");
        this.container = spec.at("/containers/0");
    }

    JsonNode spec() {
        return spec;
    }

    JsonNode container() {
        return container;
    }

    Map<String, JsonNode> ports() {
        return Manifests.byName(container.get("ports"));
    }

    int port(String name) {
        return requireNonNull(ports().get(name)).get("containerPort").intValue();
    }

    Map<String, JsonNode> variables() {
        return Manifests.byName(container.get("env"));
    }

    /**
     * Returns the environment variables of one pod.
     *
     * @param secret the keys of Secrets and ConfigMaps. A key may be absent only if the manifest marks it as optional
     */
    Map<String, String> environment(String pod, String namespace, String address, Map<String, String> secret) {
        Map<String, String> fields = Map.of("metadata.name", pod, "metadata.namespace", namespace,
                "status.podIP", address, "spec.nodeName", "machine-of-" + pod);
        Map<String, String> environment = new LinkedHashMap<>();
        variables().forEach((name, variable) -> {
            JsonNode field = variable.at("/valueFrom/fieldRef/fieldPath");
            JsonNode key = source(variable);
            if (variable.has("value")) {
                environment.put(name, variable.get("value").textValue());
            } else if (fields.containsKey(field.asText())) {
                environment.put(name, fields.get(field.textValue()));
            } else if (field.asText().startsWith("metadata.labels['")) {
                // The kubelet gives an empty text for a label that the pod does not have.
                environment.put(name, "");
            } else if (secret.containsKey(key.path("key").asText())) {
                environment.put(name, secret.get(key.get("key").textValue()));
            } else if (!key.path("optional").booleanValue()) {
                throw new AssertionError("no value for " + variable);
            }
        });
        return environment;
    }

    /** Returns the keys of Secrets and ConfigMaps without which a pod does not start. */
    List<String> requiredKeys() {
        return variables().values().stream()
                .map(PodTemplate::source)
                .filter(key -> key.has("key") && !key.path("optional").booleanValue())
                .map(key -> key.get("key").textValue())
                .toList();
    }

    private static JsonNode source(JsonNode variable) {
        JsonNode secret = variable.at("/valueFrom/secretKeyRef");
        return secret.isMissingNode() ? variable.at("/valueFrom/configMapKeyRef") : secret;
    }

    /** Returns the volumes with files that Kubernetes has, such as those of Secrets and ConfigMaps, except for the config. */
    Set<String> mountedObjects() {
        Set<String> names = new TreeSet<>();
        Manifests.byName(spec.get("volumes")).forEach((name, volume) -> {
            if (!name.equals(CONFIG) && (volume.has("secret") || volume.has("configMap") || volume.has("projected"))) {
                names.add(name);
            }
        });
        return names;
    }

    /** Returns the config file that the node is started with, below the mount of the ConfigMap. */
    Path configFile() {
        return Path.of(container.at("/args/1").textValue());
    }

    /** Returns the content of that file. */
    String config() {
        if (!requireNonNull(configFile().getParent()).equals(mounts().get(CONFIG))) {
            throw new AssertionError(configFile() + " is not in " + mounts());
        }
        String map = requireNonNull(Manifests.byName(spec.get("volumes")).get(CONFIG)).at("/configMap/name").textValue();
        JsonNode text = manifests.one("ConfigMap", map).get("data").get(configFile().getFileName().toString());
        if (text == null) {
            throw new AssertionError("no " + configFile());
        }
        return text.textValue();
    }

    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        container.get("args").forEach(each -> arguments.add(each.textValue()));
        return arguments;
    }

    /** Returns the mount path of each volume by its name. */
    Map<String, Path> mounts() {
        Map<String, Path> mounts = new LinkedHashMap<>();
        Manifests.byName(container.get("volumeMounts"))
                .forEach((name, mount) -> mounts.put(name, Path.of(mount.get("mountPath").textValue())));
        return mounts;
    }

    /** {@code startup}, {@code readiness} or {@code liveness}. */
    Probe probe(String name) {
        JsonNode probe = container.get(name + "Probe");
        return new Probe(
                probe.at("/httpGet/path").textValue(),
                port(probe.at("/httpGet/port").textValue()),
                probe.at("/httpGet/scheme").asText("HTTP"),
                Duration.ofSeconds(probe.get("periodSeconds").intValue()),
                probe.get("failureThreshold").intValue());
    }

    /** Returns the time from the deletion of a pod to SIGTERM. */
    Duration preStop() {
        return Duration.ofSeconds(container.at("/lifecycle/preStop/sleep/seconds").asLong());
    }

    /** Returns for how long a node goes on serving after SIGTERM. */
    Duration drain() {
        JsonNode variable = variables().get(DrainTime.VARIABLE);
        String value = variable == null ? "" : variable.get("value").textValue();
        return Duration.ofNanos(DrainTime.nanos(Map.of(DrainTime.VARIABLE, value)).orElseThrow());
    }

    /** Returns the time from the deletion of a pod to SIGKILL. */
    Duration grace() {
        return Duration.ofSeconds(spec.get("terminationGracePeriodSeconds").intValue());
    }

    /** Returns a request or limit in bytes or cores. */
    double resource(String kind, String name) {
        return Quantity.fromString(container.at("/resources/" + kind + "/" + name).textValue()).getNumber().doubleValue();
    }

    /** A probe of the kubelet. */
    record Probe(String path, int port, String scheme, Duration period, int failureThreshold) {}
}
