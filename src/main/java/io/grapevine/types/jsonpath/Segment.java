package io.grapevine.types.jsonpath;

import java.util.List;

/**
 * Selects children of a node.
 *
 * @param descends whether it selects them of all nodes below, too
 */
record Segment(boolean descends, List<Selector> selectors) {}
