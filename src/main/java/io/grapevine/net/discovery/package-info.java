/** Finds the numeric addresses of the seeds, and the address at which others can reach this node. */
@NullMarked
package io.grapevine.net.discovery;

import org.jspecify.annotations.NullMarked;
