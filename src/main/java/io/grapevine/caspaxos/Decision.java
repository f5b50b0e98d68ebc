package io.grapevine.caspaxos;

/** What voters decide on: the next content of a register, or the next set of voters. */
sealed interface Decision permits Register, VoterSet {}
