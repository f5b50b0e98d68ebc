/** Assembles a node from its parts, deploys its verticles, and stops it. Begin with {@link io.grapevine.app.GrapevineNode}. */
@NullMarked
package io.grapevine.app;

import org.jspecify.annotations.NullMarked;
