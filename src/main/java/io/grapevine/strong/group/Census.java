package io.grapevine.strong.group;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one node knows about the cluster at one moment: the input of the {@link GroupRules}.
 *
 * @param own the group of this node; null if it has none
 * @param groups all groups that some reachable node is in, including {@code own}
 * @param missing the nodes that have to be present before a group can be founded, and are not
 * @param loading the nodes that are present, and have no whole state yet
 * @param damaged the nodes whose log files are damaged
 * @param isFounder whether this node has the most advanced whole state, and is not stopping
 */
public record Census(@Nullable GroupReport own, List<GroupReport> groups, List<String> missing, List<String> loading, List<String> damaged, boolean isFounder) {}
