package io.grapevine.tools.commands;

import io.grapevine.tools.sim.Scenario;

/** A simulation run that was requested. */
record SeedRun(long seed, Scenario scenario) {}
