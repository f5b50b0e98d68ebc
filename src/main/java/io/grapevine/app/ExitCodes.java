package io.grapevine.app;

/** How the process of a node ends. */
public final class ExitCodes {

    public static final int OK = 0;
    /** The node could not start or continue, although command line and config are valid. */
    public static final int FAILED = 1;
    /** The command line or the config is wrong, or does not suit the node's files. */
    public static final int REFUSED = 2;

    private ExitCodes() {}
}
