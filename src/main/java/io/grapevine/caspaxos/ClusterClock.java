package io.grapevine.caspaxos;

import io.grapevine.base.Now;

/** The cluster's hybrid logical clock. */
@FunctionalInterface
interface ClusterClock {

    /** Issues a timestamp above all that this node has issued or heard of. */
    long tick(Now now);
}
