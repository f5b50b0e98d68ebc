package io.grapevine.redis.server;

import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.ClientAccess;
import io.grapevine.redis.command.Command.When;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.Monitors;

/** MONITOR, which streams the commands of all clients of this node. For one event loop. */
public final class MonitorCommand {

    private final Monitors monitors;

    public MonitorCommand(SharedState shared) {
        this.monitors = shared.monitors();
    }

    public void addTo(CommandTable table) {
        table.group("server").add("monitor", 1, Keys.NONE, Access.ADMIN, When.NEVER, "Streams the commands that this node receives.", (client, request, reply) -> {
            monitors.add(client);
            reply.ok();
        });
    }

    /** Ends the connection of a monitor that has lost its right. To be called each second, because a monitor may never send another command. */
    public static void recheck(Client monitor) {
        String outdated = monitor.access().refresh();
        ClientAccess.Result result = outdated == null ? new ClientAccess.Result(null) : monitor.access().login(outdated, later -> endIfRefused(monitor, later));
        if (result != null) {
            endIfRefused(monitor, result);
        }
    }

    private static void endIfRefused(Client monitor, ClientAccess.Result login) {
        if (login.error() != null || !monitor.access().isAdmin()) {
            monitor.connection().end();
        }
    }
}
