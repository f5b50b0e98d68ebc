package io.grapevine.tools.transfer;

/** Ends an import or export for a reason that another attempt would not cure. Its message is for the user. */
public final class TransferException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public TransferException(String message) {
        super(message, null, false, false);
    }
}
