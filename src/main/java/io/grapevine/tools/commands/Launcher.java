package io.grapevine.tools.commands;

import io.grapevine.app.ConfigFile;
import io.grapevine.app.RunningNode;
import io.grapevine.app.StartException;
import io.grapevine.config.NodeConfig;
import org.jspecify.annotations.Nullable;

/** Starts one node, and returns when it listens. */
@FunctionalInterface
public interface Launcher {

    /**
     * @param file the file that a reload reads; null if the config does not come from one
     * @throws StartException if the node cannot start; then nothing of it is left running
     */
    RunningNode start(NodeConfig config, @Nullable ConfigFile file) throws StartException;
}
