package io.grapevine.tools.transfer;

/** What a transfer does with the keys that the destination has already. */
public enum OtherKeys {
    /** It does not begin if there are any. */
    REFUSE,
    /** It overwrites those that the source has too, and leaves the others alone. */
    KEEP,
    /** It overwrites those that the source has too, and removes the others. */
    REMOVE;

    void check(Side destination, long keyCount, boolean isSourceEmpty) {
        if (this == REMOVE && keyCount > 0 && isSourceEmpty) {
            throw new TransferException("the source has no keys, so --replace would only delete " + Words.count(keyCount, "key") + " at " + destination
                    + ". Check the source and its database. To empty the destination, use FLUSHDB");
        } else if (this == REFUSE && keyCount > 0) {
            throw new TransferException(destination + " has " + Words.count(keyCount, "key") + " already. Both --merge and --replace overwrite those that the source has"
                    + " too; --merge keeps the others, and --replace removes them");
        }
    }

    /** The option for a second attempt. It never deletes keys that the first attempt had to keep. */
    String retryOption() {
        return this == KEEP ? "--merge" : "--replace";
    }

    String retryHint() {
        return "The copy is incomplete; run it again with " + retryOption() + " to finish it";
    }
}
