/**
 * The commands that talk to running nodes, over HTTP like any other client. They start quickly, so this package loads nothing that a node needs: no Vert.x,
 * no Netty, no logging.
 */
@NullMarked
package io.grapevine.tools.cli;

import org.jspecify.annotations.NullMarked;
