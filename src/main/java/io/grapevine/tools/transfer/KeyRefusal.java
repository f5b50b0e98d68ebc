package io.grapevine.tools.transfer;

/** One key cannot be read or written. The transfer goes on with the others, and names it at its end. */
final class KeyRefusal extends Exception {

    private static final long serialVersionUID = 1L;

    KeyRefusal(String reason) {
        super(reason, null, false, false);
    }

    String reason() {
        return String.valueOf(getMessage());
    }
}
