/** Connections between two nodes that stay, and carry many questions and answers at once. */
@NullMarked
package io.grapevine.net.link;

import org.jspecify.annotations.NullMarked;
