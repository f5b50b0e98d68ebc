package io.grapevine.redis.command;

import io.grapevine.redis.resp.ByteName;
import io.grapevine.redis.resp.CommandException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What one client has subscribed to. Its event loop changes it; others read only the numbers, for {@code CLIENT LIST}. */
public final class ClientSubscriptions {

    private static final int MAX_NAMES = 65_536;
    /** The memory for all subscriptions of a client, and what each takes beside its name. Past it, further ones are refused. */
    private static final int MAX_BYTES = 24 << 20;
    private static final int SUBSCRIPTION_BYTES = 256;

    private final Map<ChannelKind, Set<ByteName>> names = new EnumMap<>(ChannelKind.class);
    private long heldBytes;

    long heldBytes() {
        return heldBytes;
    }

    /** The names of each kind. A kind without names is not there. */
    private Set<ByteName> of(ChannelKind kind) {
        return names.getOrDefault(kind, Set.of());
    }

    boolean includes(ChannelKind kind, ByteName name) {
        return of(kind).contains(name);
    }

    public int count(ChannelKind kind) {
        return of(kind).size();
    }

    /** The number that clients are told after they have changed a subscription of this kind. */
    public int countBeside(ChannelKind kind) {
        return kind == ChannelKind.SHARD ? count(kind) : count(ChannelKind.CHANNEL) + count(ChannelKind.PATTERN);
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    public List<ByteName> all(ChannelKind kind) {
        return new ArrayList<>(of(kind));
    }

    /** Returns false if it is there already. */
    public boolean add(ChannelKind kind, ByteName name) throws CommandException {
        if (of(kind).size() >= MAX_NAMES && !includes(kind, name)) {
            throw new CommandException("ERR too many subscriptions; allowed: " + MAX_NAMES + " with each command");
        }
        if (heldBytes > MAX_BYTES && !includes(kind, name)) {
            throw new CommandException("ERR the subscriptions take too much memory; allowed: " + MAX_BYTES + " bytes for each client");
        }
        boolean isNew = names.computeIfAbsent(kind, absent -> new LinkedHashSet<>()).add(name);
        heldBytes += isNew ? SUBSCRIPTION_BYTES + name.bytes().length : 0;
        return isNew;
    }

    public boolean remove(ChannelKind kind, ByteName name) {
        Set<ByteName> all = names.get(kind);
        if (all == null || !all.remove(name)) {
            return false;
        }
        heldBytes -= SUBSCRIPTION_BYTES + name.bytes().length;
        if (all.isEmpty()) {
            names.remove(kind);
        }
        return true;
    }

    /** Refuses commands that cannot run while the client is subscribed. */
    static void check(Client client, Command command) throws CommandException {
        if (!client.isResp3() && !client.subscriptions().isEmpty() && !command.has(CommandFlag.WHILE_SUBSCRIBED)) {
            throw new CommandException("ERR Can't execute '" + command.name().replace('|', ' ')
                    + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context");
        }
    }
}
