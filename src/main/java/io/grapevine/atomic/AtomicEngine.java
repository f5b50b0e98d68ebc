package io.grapevine.atomic;

/** What the core of a node needs of the service that runs its atomic keys. Called under the node's lock. */
public interface AtomicEngine {

    AtomicView view();

    /** Starts the Raft log if it sleeps, so that it takes over the registers of the previous release. */
    void onRegistersFound();

    /** Ends all operations, because the node runs no more. */
    void close();
}
