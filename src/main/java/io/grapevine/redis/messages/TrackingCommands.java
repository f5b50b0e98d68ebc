package io.grapevine.redis.messages;

import io.grapevine.access.Right;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command.When;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.messages.ClientTracking.Mode;
import io.grapevine.redis.resp.Arguments;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands of clients that keep copies of values, and want to hear when these change. For one event loop. */
public final class TrackingCommands {

    private static final byte[] EVERY_KEY = {};

    private final Tracking tracking;

    public TrackingCommands(Tracking tracking) {
        this.tracking = tracking;
    }

    public void addTo(CommandTable table) {
        table.group("connection")
                .add("client|tracking", -3, Keys.NONE, Access.SOME, When.AT_ONCE, "Switches invalidation messages on or off.", this::track)
                .add("client|caching", 3, Keys.NONE, Access.SOME, When.AT_ONCE, "Says whether the next command counts for OPTIN and OPTOUT.", this::cache)
                .add("client|trackinginfo", 2, Keys.NONE, Access.SOME, "Describes the tracking of this connection.", this::info)
                .add("client|getredir", 2, Keys.NONE, Access.SOME, "Returns which client gets the invalidations of this one.", (client, request, reply) -> {
                    ClientTracking present = ClientTracking.of(client);
                    reply.number(present == null ? -1 : present.redirect());
                });
    }

    private void track(Client client, Request request, Reply reply) throws CommandException {
        boolean on = Arguments.isFirstOf(request, 2, "on", "off");
        boolean broadcast = false;
        boolean optIn = false;
        boolean optOut = false;
        boolean noLoop = false;
        long redirect = 0;
        List<byte[]> prefixes = new ArrayList<>();
        for (int i = 3; i < request.count(); i++) {
            boolean more = i + 1 < request.count();
            if (request.is(i, "bcast")) {
                broadcast = true;
            } else if (request.is(i, "optin")) {
                optIn = true;
            } else if (request.is(i, "optout")) {
                optOut = true;
            } else if (request.is(i, "noloop")) {
                noLoop = true;
            } else if (request.is(i, "redirect") && more) {
                redirect = request.integer(++i);
                checkRedirect(client, redirect);
            } else if (request.is(i, "prefix") && more) {
                prefixes.add(request.copy(++i));
            } else {
                throw CommandException.syntax();
            }
        }
        if (!on) {
            tracking.stop(client);
        } else {
            start(client, mode(broadcast, optIn, optOut, prefixes), noLoop, redirect, prefixes);
        }
        reply.ok();
    }

    private static Mode mode(boolean broadcast, boolean optIn, boolean optOut, List<byte[]> prefixes) throws CommandException {
        if (!broadcast && !prefixes.isEmpty()) {
            throw new CommandException("ERR PREFIX option requires BCAST mode to be enabled");
        }
        if (broadcast && (optIn || optOut)) {
            throw new CommandException("ERR OPTIN and OPTOUT are not compatible with BCAST");
        }
        if (optIn && optOut) {
            throw new CommandException("ERR You can't specify both OPTIN mode and OPTOUT mode");
        }
        return broadcast ? Mode.BROADCAST : optIn ? Mode.OPT_IN : optOut ? Mode.OPT_OUT : Mode.ALL;
    }

    private void checkRedirect(Client client, long id) throws CommandException {
        Client target = tracking.client(id);
        if (target == null) {
            throw new CommandException("ERR The client ID you want redirect to does not exist");
        }
        if (!client.access().isAdmin() && !target.access().identity().equals(client.access().identity())) {
            throw new CommandException("NOPERM REDIRECT to the connection of another token needs the right 'admin'");
        }
    }

    private void start(Client client, Mode mode, boolean noLoop, long redirect, List<byte[]> prefixes) throws CommandException {
        ClientTracking present = ClientTracking.of(client);
        boolean fromOrToBroadcast = present != null && (present.mode() == Mode.BROADCAST) != (mode == Mode.BROADCAST);
        if (fromOrToBroadcast || present != null && present.mode() != mode && present.mode() != Mode.ALL && mode != Mode.ALL) {
            throw new CommandException("ERR You can't switch " + (fromOrToBroadcast ? "BCAST" : "OPTIN/OPTOUT")
                    + " mode on/off before disabling tracking for this client, and then re-enabling it with a different mode.");
        }
        List<byte[]> known = present == null ? List.of() : present.prefixes();
        List<byte[]> fresh = mode == Mode.BROADCAST ? checkPrefixes(client, known, prefixes) : List.of();
        tracking.reservePrefixes(fresh);
        ClientTracking wanted = present == null ? new ClientTracking(tracking, client, mode) : present;
        wanted.set(mode, noLoop, redirect);
        wanted.addPrefixes(fresh);
        tracking.start(wanted);
        client.setTracking(wanted);
    }

    /** Returns the prefixes that are new. The right to list keys is needed, because the client hears of keys that it has never read. */
    private static List<byte[]> checkPrefixes(Client client, List<byte[]> known, List<byte[]> prefixes) throws CommandException {
        List<byte[]> fresh = new ArrayList<>();
        boolean everyKey = prefixes.isEmpty();
        for (byte[] prefix : everyKey ? List.of(EVERY_KEY) : prefixes) {
            if (known.stream().anyMatch(one -> Arrays.equals(one, prefix))) {
                continue;
            }
            if (!everyKey) {
                checkOverlap(prefix, ClientTracking.overlapping(known, prefix), "an existing prefix");
            }
            client.access().checkList(Right.ALL_DATABASES, prefix, "client|tracking");
            fresh.add(prefix);
        }
        for (int i = 0; i < fresh.size(); i++) {
            checkOverlap(fresh.get(i), ClientTracking.overlapping(fresh.subList(i + 1, fresh.size()), fresh.get(i)), "another provided prefix");
        }
        return fresh;
    }

    private static void checkOverlap(byte[] prefix, byte @Nullable [] other, String what) throws CommandException {
        if (other != null) {
            throw new CommandException("ERR Prefix '" + text(prefix) + "' overlaps with " + what + " '" + text(other)
                    + "'. Prefixes for a single client must not overlap.");
        }
    }

    private static String text(byte[] prefix) {
        return new String(prefix, StandardCharsets.UTF_8);
    }

    private void cache(Client client, Request request, Reply reply) throws CommandException {
        ClientTracking present = ClientTracking.of(client);
        boolean yes = Arguments.isFirstOf(request, 2, "yes", "no");
        if (present == null) {
            throw new CommandException("ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT mode enabled");
        }
        if (present.mode() != (yes ? Mode.OPT_IN : Mode.OPT_OUT)) {
            throw new CommandException("ERR CLIENT CACHING " + (yes ? "YES is only valid when tracking is enabled in OPTIN mode."
                    : "NO is only valid when tracking is enabled in OPTOUT mode."));
        }
        present.setCaching(yes);
        reply.ok();
    }

    private void info(Client client, Request request, Reply reply) {
        ClientTracking present = ClientTracking.of(client);
        reply.map(3);
        reply.text("flags");
        List<String> flags = present == null ? List.of("off") : present.flags();
        reply.set(flags.size());
        flags.forEach(reply::text);
        reply.field("redirect", present == null ? -1 : present.redirect());
        reply.text("prefixes");
        List<byte[]> prefixes = present == null ? List.of() : present.prefixes();
        reply.bulkStrings(prefixes);
    }
}
