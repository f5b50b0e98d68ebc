package io.grapevine.cache.traffic;

import java.util.List;

/**
 * The answer of one node to a {@link TrafficQuery}. The lists of other topics are empty.
 *
 * @param keys the hot keys, or the sample of keys
 */
public record TrafficReport(String node, List<KeyRate> keys, List<ClientRate> clients, List<CommandRate> commands, List<SlowCommand> slowCommands) {}
