package io.grapevine.config;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.base.TextEncoding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the config from environment variables, as Disperse did: {@code PORT} (gossip), {@code HTTP_PORT}, {@code NODE_NAME} and
 * {@code PEER}, and beyond that {@code NODE_REGION}, {@code NODE_ZONE} and {@code NODE_ORG}. The node listens on all addresses.
 *
 * <p>Only the ports have to be there. Without {@code NODE_NAME} the name consists of the machine's {@code HOSTNAME} and the gossip
 * port. All other fields have their defaults.
 */
public final class EnvironmentConfig {

    private static final String SOURCE = "environment";
    private static final int MAX_HOST_CHARACTERS = 100;

    private EnvironmentConfig() {}

    /** Whether to start from the environment: at least one of the two ports is set. */
    public static boolean isAskedFor(Map<String, String> environment) {
        return isSet(environment, "PORT") || isSet(environment, "HTTP_PORT");
    }

    /** @throws ConfigException whose lines name the variables */
    static NodeConfig read(Map<String, String> environment, ConfigReader reader) throws ConfigException {
        List<String> missing = new ArrayList<>();
        for (String port : List.of("PORT", "HTTP_PORT")) {
            if (!isSet(environment, port)) {
                missing.add(SOURCE + ": " + port + ": found nothing; allowed: " + HttpConfig.PORT.allowed()
                        + " (PORT for gossip and HTTP_PORT for HTTP go together)");
            }
        }
        if (!missing.isEmpty()) {
            throw new ConfigException(missing);
        }
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        config.put("name", "${NODE_NAME:-" + defaultName(environment) + "}");
        config.putObject("http").put("host", "0.0.0.0").put("port", "${HTTP_PORT}");
        ObjectNode gossip = config.putObject("gossip").put("host", "0.0.0.0").put("port", "${PORT}");
        gossip.put("region", "${NODE_REGION:-}").put("zone", "${NODE_ZONE:-}").put("org", "${NODE_ORG:-}").putArray("seeds").add("${PEER:-}");
        Map<String, String> names = new LinkedHashMap<>();
        names.put("name", "NODE_NAME");
        names.put("http.port", "HTTP_PORT");
        names.put("gossip.port", "PORT");
        names.put("gossip.seeds[0]", "PEER");
        names.put("gossip.region", "NODE_REGION");
        names.put("gossip.zone", "NODE_ZONE");
        names.put("gossip.org", "NODE_ORG");
        return reader.read(SOURCE, config, names);
    }

    private static String defaultName(Map<String, String> environment) {
        String host = TextEncoding.trim(environment.getOrDefault("HOSTNAME", "")).replaceAll("[^A-Za-z0-9.-]", "-");
        String start = host.isEmpty() || !Character.isLetterOrDigit(host.charAt(0)) ? "node" : host;
        return start.substring(0, Math.min(start.length(), MAX_HOST_CHARACTERS)) + "-"
                + environment.getOrDefault("PORT", "").replaceAll("[^0-9]", "");
    }

    private static boolean isSet(Map<String, String> environment, String name) {
        return !TextEncoding.trim(environment.getOrDefault(name, "")).isEmpty();
    }
}
