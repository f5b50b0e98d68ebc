package io.grapevine.types.jsonpath;

import java.util.List;

/**
 * A node that a path has found.
 *
 * @param steps from the root to the node; empty for the root
 */
public record Match<N>(N node, List<Step> steps) {}
