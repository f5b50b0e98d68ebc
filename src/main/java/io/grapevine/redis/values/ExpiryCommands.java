package io.grapevine.redis.values;

import static io.grapevine.redis.command.CommandFlag.ALLOW_OOM;
import static io.grapevine.redis.command.CommandFlag.FAST;
import static io.grapevine.redis.command.CommandFlag.LEADER_CLOCK;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.EntryReader;
import io.grapevine.cache.WriteOptions;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import java.util.Set;
import java.util.TreeSet;

/** Commands that read and change when entries expire. For one event loop. */
public final class ExpiryCommands {

    private static final long NO_KEY = -2;
    private static final long NO_TTL = -1;

    private final Entries entries;
    private final ByteKeyCache cache;

    public ExpiryCommands(Entries entries) {
        this.entries = entries;
        this.cache = entries.cache();
    }

    public void addTo(CommandTable table) {
        table.group("generic")
                .add("expire", -3, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM, FAST), "Sets a ttl in seconds.", (client, request, reply) ->
                        expire(client, request, reply, true, false, "expire"))
                .add("pexpire", -3, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM, FAST), "Sets a ttl in milliseconds.", (client, request, reply) ->
                        expire(client, request, reply, false, false, "pexpire"))
                .add("expireat", -3, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM), "Sets when an entry expires, in Unix seconds.", (client, request, reply) ->
                        expire(client, request, reply, true, true, "expireat"))
                .add("pexpireat", -3, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM), "Sets when an entry expires, in Unix milliseconds.",
                        (client, request, reply) -> expire(client, request, reply, false, true, "pexpireat"))
                .add("persist", 2, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM), "Removes the ttl.", this::persist)
                .add("ttl", 2, Keys.FIRST, Access.READ, Set.of(LEADER_CLOCK, FAST), "Returns the seconds that an entry has left.", (client, request, reply) ->
                        reply.number(seconds(leftMillis(request))))
                .add("pttl", 2, Keys.FIRST, Access.READ, Set.of(LEADER_CLOCK, FAST), "Returns the milliseconds that an entry has left.",
                        (client, request, reply) -> reply.number(leftMillis(request)))
                .add("expiretime", 2, Keys.FIRST, Access.READ, Set.of(LEADER_CLOCK), "Returns when an entry expires, in Unix seconds.",
                        (client, request, reply) -> reply.number(seconds(unixMillis(request))))
                .add("pexpiretime", 2, Keys.FIRST, Access.READ, Set.of(LEADER_CLOCK), "Returns when an entry expires, in Unix milliseconds.",
                        (client, request, reply) -> reply.number(unixMillis(request)));
    }

    // ---- reading

    private long leftMillis(Request request) throws CommandException {
        CacheEntry entry = entries.look(request.key(1));
        return entry == null ? NO_KEY : entry.expires() ? Expiry.rounded(entry.ttlNanos()) : NO_TTL;
    }

    private long unixMillis(Request request) throws CommandException {
        CacheEntry entry = entries.look(request.key(1));
        return entry == null ? NO_KEY : unixMillis(entry);
    }

    private static long unixMillis(CacheEntry entry) {
        return entry.expires() ? entry.expiresAtMillis() : NO_TTL;
    }

    private static long seconds(long millis) {
        return millis < 0 ? millis : millis / 1_000 + (millis % 1_000 >= 500 ? 1 : 0);
    }

    // ---- writing

    private void expire(Client client, Request request, Reply reply, boolean inSeconds, boolean absolute, String command) throws CommandException {
        Set<String> conditions = conditions(request);
        Expiry expiry = Expiry.of(request.integer(2), inSeconds, absolute, command);
        byte[] key = request.key(1);
        reply.flag(entries.update(() -> {
            CacheEntry entry = entries.shown(key);
            boolean holds = entry != null && holds(conditions, unixMillis(entry), expiry.unixMillis(cache));
            // Another node may have taken a write of the key that has not arrived here.
            if (holds || entry == null && conditions.isEmpty()) {
                entries.touch(client, key, expiry.ttlNanos(cache));
            }
            return holds;
        }));
    }

    private static Set<String> conditions(Request request) throws CommandException {
        Set<String> conditions = new TreeSet<>();
        for (int i = 3; i < request.count(); i++) {
            String condition = null;
            for (String known : Set.of("nx", "xx", "gt", "lt")) {
                condition = request.is(i, known) ? known : condition;
            }
            if (condition == null) {
                throw new CommandException("ERR Unsupported option " + request.text(i, 128));
            }
            conditions.add(condition);
        }
        if (conditions.contains("nx") && conditions.size() > 1) {
            throw new CommandException("ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (conditions.contains("gt") && conditions.contains("lt")) {
            throw new CommandException("ERR GT and LT options at the same time are not compatible");
        }
        return conditions;
    }

    /** An entry without a ttl counts as one that expires last. */
    private static boolean holds(Set<String> conditions, long present, long wanted) {
        boolean expires = present != NO_TTL;
        return (!conditions.contains("nx") || !expires)
                && (!conditions.contains("xx") || expires)
                && (!conditions.contains("gt") || expires && wanted > present)
                && (!conditions.contains("lt") || !expires || wanted < present);
    }

    private void persist(Client client, Request request, Reply reply) throws CommandException {
        byte[] key = request.key(1);
        reply.flag(entries.update(() -> {
            CacheEntry entry = entries.shown(key);
            boolean expires = entry != null && EntryReader.hasExpiringPart(entry);
            if (expires) {
                entries.touch(client, key, WriteOptions.FOREVER);
            }
            return expires;
        }));
    }
}
