package io.grapevine.ops.admin;

import java.util.List;

/** The parts of the operations that need the config of a node. The methods block. Thread-safe. */
public interface LocalNode {

    /** Reads the config file again, and applies what can change at run time unless this is a dry run. */
    NodeReload reload(boolean isDryRun);

    NodeReport report();

    /** The names in {@code strong.voters}. */
    List<String> namedVoters();
}
