/** Registers the metrics of each part of a node. */
@NullMarked
package io.grapevine.app.meters;

import org.jspecify.annotations.NullMarked;
