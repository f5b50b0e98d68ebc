/** The metrics of a node, for Prometheus. */
@NullMarked
package io.grapevine.ops.metrics;

import org.jspecify.annotations.NullMarked;
