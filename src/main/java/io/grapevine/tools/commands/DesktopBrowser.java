package io.grapevine.tools.commands;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Shows a page in the browser of the user's desktop, if there is one. */
final class DesktopBrowser {

    private DesktopBrowser() {}

    /** Does not wait for the browser. If it cannot be started, nothing happens. */
    static void open(String url, Map<String, String> environment) {
        List<String> command = command(url, System.getProperty("os.name", ""), environment);
        if (command.isEmpty()) {
            return;
        }
        try {
            new ProcessBuilder(command).redirectInput(new File("/dev/null")).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException | RuntimeException e) {
            // The address of the page is on the screen.
        }
    }

    /** What opens the page; nothing if there is no desktop. */
    static List<String> command(String url, String system, Map<String, String> environment) {
        if (system.startsWith("Mac")) {
            // Somebody who is logged in from elsewhere would not see it.
            return environment.getOrDefault("SSH_CONNECTION", "").isEmpty() ? List.of("open", url) : List.of();
        }
        boolean hasDesktop = !environment.getOrDefault("DISPLAY", "").isEmpty() || !environment.getOrDefault("WAYLAND_DISPLAY", "").isEmpty();
        // In a session of its own, a browser that was not running yet goes on after Ctrl-C here.
        return hasDesktop ? List.of("setsid", "xdg-open", url) : List.of();
    }
}
