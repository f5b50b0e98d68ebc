package io.grapevine.tools.trial;

/**
 * How far a trial is.
 *
 * @param elapsedNanos since the clients began
 * @param answered commands
 * @param answering nodes
 * @param nodes in all
 */
public record TrialProgress(long elapsedNanos, long answered, int answering, int nodes, long faults) {}
