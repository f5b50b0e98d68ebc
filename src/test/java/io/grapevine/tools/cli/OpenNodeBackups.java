package io.grapevine.tools.cli;

import io.grapevine.tools.trial.Backups;
import java.nio.file.Path;
import java.util.List;

/** Gives the backups of {@code grapevine trial --restore} to tests in other packages, for nodes without tokens and TLS. */
public final class OpenNodeBackups {

    private static final int TIMEOUT_MILLIS = 10_000;

    private OpenNodeBackups() {}

    public static Backups in(Path file) {
        return new TrialBackups(new ClusterClient(List.of(), "", null, TIMEOUT_MILLIS), file);
    }
}
