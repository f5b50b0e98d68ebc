package io.grapevine.caspaxos;

import io.grapevine.atomic.Outcome;

/**
 * What an operation makes of a register, before the voters have accepted it.
 *
 * @param changed whether {@code after} differs from what was there
 */
record Step(Decision after, boolean changed, Outcome outcome) {}
