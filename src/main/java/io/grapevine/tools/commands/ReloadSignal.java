package io.grapevine.tools.commands;

import org.jspecify.annotations.Nullable;

/** Makes SIGHUP reload the configs instead of ending the process. Signals belong to the whole process, so this is static. Thread-safe. */
final class ReloadSignal {

    private static @Nullable Runnable reload;
    /** Whether a signal came while the nodes were starting. They may have read their files before it. */
    private static boolean isPending;

    private ReloadSignal() {}

    /** Catches the signal from now on. */
    static void install() {
        try {
            Signals.handle("HUP", ReloadSignal::onSignal);
        } catch (ReflectiveOperationException e) {
            // Windows has no SIGHUP. 'grapevine reload' works there, too.
        }
    }

    /** Sets what the signal does, once the nodes have started. */
    static synchronized void setAction(Runnable action) {
        reload = action;
        if (isPending) {
            onSignal();
        }
    }

    private static synchronized void onSignal() {
        isPending = reload == null;
        if (reload != null) {
            reload.run();
        }
    }
}
