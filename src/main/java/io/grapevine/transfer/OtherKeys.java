package io.grapevine.transfer;

/** What a transfer does with the keys that the destination has already. */
public enum OtherKeys {
    /** It does not begin if there are any. */
    REFUSE,
    /** It overwrites those that the source has too, and leaves the others alone. */
    KEEP,
    /** It overwrites those that the source has too, and removes the others. */
    REMOVE;

    void check(Side destination, long keyCount) {
        if (this == REFUSE && keyCount > 0) {
            throw new TransferException(destination + " has " + Words.count(keyCount, "key") + " already. Both --merge and --replace overwrite those that the source has"
                    + " too; --merge keeps the others, and --replace removes them");
        }
    }
}
