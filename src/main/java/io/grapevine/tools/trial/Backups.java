package io.grapevine.tools.trial;

import java.io.IOException;

/** Backs up and restores the cluster as its operator would. The command line implements it, because a trial cannot read backups. For one thread. */
public interface Backups {

    /** Takes a backup through the node at this URL. It replaces the one before. */
    void save(String url) throws IOException;

    /** Makes the keys with this prefix equal to those of the backup: creates, overwrites and deletes. */
    void restore(String url, String prefix) throws IOException;
}
