/**
 * Tries a running cluster as its users do: many clients at all nodes, which hang up now and then, and judges that know only what these clients sent and got. It is
 * a client like any other, and shares only the parser of Redis replies with a node.
 */
@NullMarked
package io.grapevine.tools.trial;

import org.jspecify.annotations.NullMarked;
