package io.grapevine.k8s;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The config file and the environment that an overlay gives a pod, for tests that run its node in their process. */
public record PodConfig(String json, Map<String, String> environment) {

    public static List<Path> overlays() {
        return Manifests.directories();
    }

    public static PodConfig of(Path overlay, String podName) {
        PodTemplate pod = Manifests.of(overlay).pod();
        Map<String, String> secrets = new HashMap<>();
        pod.requiredKeys().forEach(key -> secrets.put(key, "the " + key));
        return new PodConfig(pod.config(), pod.environment(podName, "shop", "127.0.0.1", secrets));
    }
}
