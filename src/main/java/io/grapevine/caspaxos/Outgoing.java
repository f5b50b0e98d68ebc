package io.grapevine.caspaxos;

/** A message to send to a node. */
record Outgoing(Voter to, AtomicMessage message) {}
