package io.grapevine.strong.sim;

/** A broken promise. It ends the run. Its message begins with the name of the rule. */
final class Violation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    Violation(String rule, String details) {
        super(rule + ": " + details);
    }
}
