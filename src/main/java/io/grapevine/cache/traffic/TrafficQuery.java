package io.grapevine.cache.traffic;

/**
 * What somebody wants to know of the traffic of a node.
 *
 * @param prefix restricts the topics that are about keys
 */
public record TrafficQuery(Topic topic, KeyName prefix) {

    /** The parts of a {@link TrafficReport}. Nodes send the ordinal, so new ones go to the end. */
    public enum Topic {
        HOT_KEYS,
        KEY_SAMPLE,
        CLIENTS,
        COMMANDS,
        SLOW_COMMANDS
    }
}
