package io.grapevine.strong.wire;

/** What has become of a request. */
public enum Outcome {
    /** It has run once, and its effects are committed. */
    DONE,
    /** It has changed nothing, and never will. */
    NOT_RUN,
    /** It may have run or not. */
    UNKNOWN,
    /** The leader could not decode it. It has changed nothing, and sending it again would not help. */
    MALFORMED
}
