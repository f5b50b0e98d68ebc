package io.grapevine.node.atomic;

/** What the core of a node needs of the service that runs its atomic keys. Called under the node's lock. */
public interface AtomicEngine {

    AtomicView view();

    /** Ends all operations, because the node runs no more. */
    void close();
}
