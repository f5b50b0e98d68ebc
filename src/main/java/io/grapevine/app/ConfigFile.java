package io.grapevine.app;

import io.grapevine.config.ConfigException;
import io.grapevine.config.ConfigReader;
import io.grapevine.config.NodeConfig;
import java.nio.file.Path;
import java.util.List;

/** The file from which {@code grapevine run} has read the config of a node. */
public record ConfigFile(Path path, ConfigReader reader) {

    public static List<ConfigFile> of(List<Path> paths, ConfigReader reader) {
        return paths.stream().map(path -> new ConfigFile(path, reader)).toList();
    }

    NodeConfig read() throws ConfigException {
        return reader.read(path);
    }
}
