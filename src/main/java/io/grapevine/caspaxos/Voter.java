package io.grapevine.caspaxos;

import io.grapevine.base.Origin;

/**
 * A node that votes, from its start to its end. A restarted node is another voter, because it has forgotten its promises.
 *
 * @param name the name of the node, which stays the same when it restarts
 */
record Voter(String name, Origin origin) {}
