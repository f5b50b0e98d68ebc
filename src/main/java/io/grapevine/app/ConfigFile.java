package io.grapevine.app;

import io.grapevine.config.ConfigException;
import io.grapevine.config.ConfigReader;
import io.grapevine.config.NodeConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The file from which {@code grapevine run} has read the config of a node, and the variables of its process. */
public record ConfigFile(Path path, ConfigReader reader, Map<String, String> environment) {

    public static List<ConfigFile> of(List<Path> paths, ConfigReader reader) {
        return paths.stream().map(path -> new ConfigFile(path, reader, System.getenv())).toList();
    }

    NodeConfig read() throws ConfigException {
        return reader.read(path);
    }
}
