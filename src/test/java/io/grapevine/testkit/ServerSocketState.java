package io.grapevine.testkit;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What Linux shows of the server's end of a local connection. All fields are 0 until the server has that socket.
 *
 * @param unsentBytes written by the server, and not yet acknowledged by the client
 * @param receivedBytes not yet read by the server
 * @param timer the kind of the running timer; 2 is keep-alive
 * @param timerTicks until that timer fires, at 100 ticks a second
 */
public record ServerSocketState(int unsentBytes, int receivedBytes, int timer, int timerTicks) {

    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));

    public static ServerSocketState of(Socket client) throws IOException {
        Pattern row = Pattern.compile(
                ":%04X \\w+:%04X \\w+ (\\w+):(\\w+) (\\w+):(\\w+) ".formatted(client.getPort(), client.getLocalPort()));
        for (Path table : TABLES) {
            Matcher found = row.matcher(Files.exists(table) ? Files.readString(table) : "");
            if (found.find()) {
                return new ServerSocketState(hex(found, 1), hex(found, 2), hex(found, 3), hex(found, 4));
            }
        }
        return new ServerSocketState(0, 0, 0, 0);
    }

    private static int hex(Matcher found, int group) {
        return Integer.parseInt(found.group(group), 16);
    }
}
