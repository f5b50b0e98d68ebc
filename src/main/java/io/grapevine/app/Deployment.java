package io.grapevine.app;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where and how a node runs. That decides which advice its operator can follow.
 *
 * @param machine the name of the machine; empty if it is unknown. It comes from a variable and not from the config,
 *     because it differs between pods, and many overlays replace the config
 */
public record Deployment(Kind kind, String machine) {

    public enum Kind {
        /** The node can reload its config file. */
        CONFIG_FILE,
        /** The config file is in a ConfigMap, which the manifests and the chart replace together with the pods. */
        POD,
        /** A program or the environment has supplied the config. */
        NO_FILE
    }

    private static final String MACHINE_VARIABLE = "GRAPEVINE_MACHINE";

    static Deployment of(String nodeName, @Nullable ConfigFile file) {
        Map<String, String> environment = file == null ? System.getenv() : file.environment();
        String machine = environment.getOrDefault(MACHINE_VARIABLE, "").strip();
        if (file == null) {
            return new Deployment(Kind.NO_FILE, machine);
        }
        return new Deployment(isNamedAfterPod(nodeName, environment) ? Kind.POD : Kind.CONFIG_FILE, machine);
    }

    /** Whether a node runs on Kubernetes, and has the name of its pod. */
    public static boolean isNamedAfterPod(String nodeName, Map<String, String> environment) {
        return nodeName.equals(environment.get("POD_NAME"))
                || nodeName.equals(environment.get("HOSTNAME")) && environment.containsKey("KUBERNETES_SERVICE_HOST");
    }

    public boolean isPod() {
        return kind == Kind.POD;
    }

    /** How a change of a reloadable field takes effect, as the end of a sentence. */
    public String howToReload() {
        return kind == Kind.CONFIG_FILE ? "run 'grapevine reload --all'." : howToRestart();
    }

    /** How a change of any other field takes effect, as the end of a sentence. */
    public String howToRestart() {
        return isPod() ? "roll that out with 'kubectl apply' or 'helm upgrade'." : "restart one node at a time.";
    }

    /** What to raise for more entries. */
    public String memorySetting() {
        return isPod() ? "the pods' memory limit (and volume size or cache.maxBytes, if set)" : "cache.maxBytes";
    }
}
