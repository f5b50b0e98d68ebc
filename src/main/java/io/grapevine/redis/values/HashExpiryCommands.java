package io.grapevine.redis.values;

import static io.grapevine.redis.command.CommandFlag.ALLOW_OOM;
import static io.grapevine.redis.command.CommandFlag.POPS;
import static io.grapevine.redis.command.CommandFlag.RETURNS_VALUES;

import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command.Handler;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.resp.Arguments;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.types.HashValue;
import io.grapevine.types.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Commands for fields of hashes that expire. For one event loop. */
public final class HashExpiryCommands {

    private static final long NO_FIELD = -2;
    private static final long NO_DEADLINE = -1;
    private static final long CONDITION_FAILED = 0;
    private static final long DONE = 1;
    /** The deadline had passed already. */
    private static final long REMOVED = 2;
    /** The latest deadline in Redis, in the year 4199. */
    private static final long MAX_DEADLINE = (1L << 46) - 1;
    private static final String NOT_POSITIVE = "ERR Number of fields must be a positive integer";
    /** Some commands have these words for the same. */
    private static final String NOT_ABOVE_0 = "ERR Parameter `numFields` should be greater than 0";
    private static final int SECOND = 1_000;
    private static final Set<String> TTL_OPTIONS = Set.of("ex", "px", "exat", "pxat");

    private final TypedEntries values;

    public HashExpiryCommands(TypedEntries values) {
        this.values = values;
    }

    public void addTo(CommandTable table) {
        table.group("hash")
                .add("hexpire", -6, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM), "Sets how many seconds fields have left.", expire(SECOND, false))
                .add("hpexpire", -6, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM), "Sets how many milliseconds fields have left.", expire(1, false))
                .add("hexpireat", -6, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM), "Sets when fields expire, in Unix seconds.", expire(SECOND, true))
                .add("hpexpireat", -6, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM), "Sets when fields expire, in Unix milliseconds.", expire(1, true))
                .add("hpersist", -5, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM), "Lets fields stay.", this::hpersist)
                .add("httl", -5, Keys.FIRST, Access.READ, "Returns how many seconds fields have left.", (client, request, reply) ->
                        deadlines(request, reply, SECOND, values.nowMillis()))
                .add("hpttl", -5, Keys.FIRST, Access.READ, "Returns how many milliseconds fields have left.", (client, request, reply) ->
                        deadlines(request, reply, 1, values.nowMillis()))
                .add("hexpiretime", -5, Keys.FIRST, Access.READ, "Returns when fields expire, in Unix seconds.", (client, request, reply) ->
                        deadlines(request, reply, SECOND, 0))
                .add("hpexpiretime", -5, Keys.FIRST, Access.READ, "Returns when fields expire, in Unix milliseconds.", (client, request, reply) ->
                        deadlines(request, reply, 1, 0))
                .add("hgetex", -5, Keys.FIRST, Access.READ_WRITE, Set.of(RETURNS_VALUES, ALLOW_OOM), "Returns fields, and sets when they expire.", this::hgetex)
                .add("hsetex", -6, Keys.FIRST, Access.WRITE, "Sets fields, and when they expire.", this::hsetex)
                .add("hgetdel", -5, Keys.FIRST, Access.READ_WRITE, Set.of(POPS), "Returns fields, and removes them.", this::hgetdel);
    }

    /**
     * Reads the end of a command: the word FIELDS, a number, and so many fields.
     *
     * @param parts how many arguments each field has
     * @param notPositive the error if the number is below 1
     */
    private static List<byte[]> fields(Request request, int index, int parts, String notPositive) throws CommandException {
        if (index + 1 >= request.count() || !request.is(index, "fields")) {
            throw new CommandException("ERR Mandatory argument FIELDS is missing or not at the right position");
        }
        long count = Arguments.atLeast(1, request, index + 1, notPositive);
        int given = request.count() - index - 2;
        if (given % parts != 0 || count != given / parts) {
            throw new CommandException("ERR The `numfields` parameter must match the number of arguments");
        }
        for (int i = index + 2; i < request.count(); i += parts) {
            HashCommands.field(request, i);
        }
        return Arguments.elements(request, index + 2);
    }

    /** Changes the fields one by one, and answers with what became of each. */
    private void changeEach(Client client, Request request, Reply reply, List<byte[]> fields, FieldChange change) throws CommandException {
        List<Long> results = new ArrayList<>();
        values.change(client, request, HashValue.EMPTY, (hash, write) -> {
            HashValue after = hash;
            for (byte[] field : fields) {
                after = after.contains(field) ? change.apply(after, write, field, results) : missing(after, results);
            }
            return after;
        });
        reply.array(results.size());
        results.forEach(reply::number);
    }

    /** Changes a field that is there, and adds a result to the list. */
    private interface FieldChange {
        HashValue apply(HashValue hash, Write write, byte[] field, List<Long> results);
    }

    private static HashValue missing(HashValue hash, List<Long> results) {
        results.add(NO_FIELD);
        return hash;
    }

    // ---- HEXPIRE

    private Handler expire(int unitMillis, boolean absolute) {
        return (client, request, reply) -> {
            long now = values.nowMillis();
            // A TTL of 0 removes the fields, whatever the clocks say.
            long doubtMillis = request.integer(2) == 0 ? 0 : values.cache().clockDoubtMillis();
            long deadline = deadline(request, unitMillis, absolute ? 0 : now + doubtMillis);
            String condition = condition(request);
            List<byte[]> fields = fields(request, condition.isEmpty() ? 3 : 4, 1, NOT_ABOVE_0);
            changeEach(client, request, reply, fields, (hash, write, field, results) -> {
                boolean holds = holds(condition, hash.deadline(field), deadline);
                results.add(!holds ? CONDITION_FAILED : deadline > now ? DONE : REMOVED);
                return holds ? expire(hash, write, field, deadline, now) : hash;
            });
        };
    }

    private static HashValue expire(HashValue hash, Write write, byte[] field, long deadline, long now) {
        return deadline > now ? hash.expire(write, field, deadline) : hash.remove(write, field);
    }

    private static long deadline(Request request, int unitMillis, long from) throws CommandException {
        long time = request.integer(2);
        if (time < 0) {
            throw new CommandException("ERR invalid expire time, must be >= 0");
        }
        if (time > (MAX_DEADLINE - from) / unitMillis) {
            throw new CommandException("ERR invalid expire time in '" + request.keyword(0) + "' command");
        }
        return time * unitMillis + from;
    }

    private static String condition(Request request) {
        for (String known : List.of("nx", "xx", "gt", "lt")) {
            if (request.is(3, known)) {
                return known;
            }
        }
        return "";
    }

    /** A field without a deadline counts as one that expires last. */
    private static boolean holds(String condition, long present, long wanted) {
        return switch (condition) {
            case "nx" -> present == HashValue.NEVER;
            case "xx" -> present != HashValue.NEVER;
            case "gt" -> wanted > present;
            case "lt" -> wanted < present;
            default -> true;
        };
    }

    private void hpersist(Client client, Request request, Reply reply) throws CommandException {
        changeEach(client, request, reply, fields(request, 2, 1, NOT_POSITIVE), (hash, write, field, results) -> {
            results.add(hash.deadline(field) == HashValue.NEVER ? NO_DEADLINE : DONE);
            return hash.expire(write, field, HashValue.NEVER);
        });
    }

    // ---- HTTL

    /** @param from what is subtracted from a deadline */
    private void deadlines(Request request, Reply reply, int unitMillis, long from) throws CommandException {
        List<byte[]> fields = fields(request, 2, 1, NOT_POSITIVE);
        HashValue hash = values.read(request, HashValue.EMPTY);
        ToLongFunction<byte[]> time = field -> {
            long deadline = hash.deadline(field);
            return !hash.contains(field) ? NO_FIELD : deadline == HashValue.NEVER ? NO_DEADLINE : Math.max(0, deadline - from + unitMillis - 1) / unitMillis;
        };
        reply.array(fields.size());
        fields.forEach(field -> reply.number(time.applyAsLong(field)));
    }

    // ---- commands that also read or write the fields

    /**
     * The options before FIELDS.
     *
     * @param deadline null if the fields keep theirs; {@link HashValue#NEVER} to let them stay
     * @param condition {@code fnx}, {@code fxx} or empty
     */
    private record Options(@Nullable Long deadline, String condition, int end) {}

    /** @param persist the option that takes no time */
    private Options options(Request request, String command, String persist, boolean hasConditions) throws CommandException {
        Long deadline = null;
        String condition = "";
        boolean timed = false;
        int i = 2;
        for (; i < request.count() && !request.is(i, "fields"); i++) {
            String option = request.keyword(i, 8);
            boolean isCondition = hasConditions && (option.equals("fnx") || option.equals("fxx"));
            boolean takesTime = TTL_OPTIONS.contains(option) && i + 1 < request.count();
            if (isCondition ? !condition.isEmpty() : timed || !takesTime && !option.equals(persist)) {
                throw CommandException.syntax();
            }
            if (isCondition) {
                condition = option;
            } else {
                timed = true;
                deadline = takesTime
                        ? (Long) Expiry.of(request, ++i, option, command).fieldDeadline(values.cache())
                        : HashValue.NEVER;
            }
        }
        return new Options(deadline, condition, i);
    }

    private void hgetex(Client client, Request request, Reply reply) throws CommandException {
        Options options = options(request, "hgetex", "persist", false);
        Long deadline = options.deadline;
        long now = values.nowMillis();
        take(client, request, reply, fields(request, options.end, 1, NOT_POSITIVE), (hash, write, field) ->
                deadline == null ? hash : expire(hash, write, field, deadline, now));
    }

    private void hgetdel(Client client, Request request, Reply reply) throws CommandException {
        take(client, request, reply, fields(request, 2, 1, NOT_POSITIVE), HashValue::remove);
    }

    private interface Taking {
        HashValue apply(HashValue hash, Write write, byte[] field);
    }

    /** Answers with the values of fields, and does something with those that are there. */
    private void take(Client client, Request request, Reply reply, List<byte[]> fields, Taking taking) throws CommandException {
        List<byte @Nullable []> found = new ArrayList<>();
        values.change(client, request, HashValue.EMPTY, (hash, write) -> {
            HashValue after = hash;
            long bytes = 0;
            for (byte[] field : fields) {
                byte[] value = after.get(field);
                found.add(value);
                bytes += value == null ? 0 : value.length;
                ElementReplies.check(bytes);
                after = value == null ? after : taking.apply(after, write, field);
            }
            return after;
        });
        reply.array(found.size());
        found.forEach(reply::value);
    }

    private void hsetex(Client client, Request request, Reply reply) throws CommandException {
        Options options = options(request, "hsetex", "keepttl", true);
        List<byte[]> pairs = fields(request, options.end, 2, NOT_ABOVE_0);
        Long deadline = options.deadline;
        long now = values.nowMillis();
        reply.flag(values.change(client, request, HashValue.EMPTY, (hash, write) -> {
            boolean wanted = options.condition.equals("fxx");
            for (int i = 0; i < pairs.size() && !options.condition.isEmpty(); i += 2) {
                if (hash.contains(pairs.get(i)) != wanted) {
                    return hash;
                }
            }
            HashValue after = hash;
            for (int i = 0; i < pairs.size(); i += 2) {
                byte[] field = pairs.get(i);
                // KEEPTTL, the only option without a time.
                boolean keeps = deadline != null && deadline == HashValue.NEVER;
                long until = keeps ? after.deadline(field) : deadline == null ? HashValue.NEVER : deadline;
                after = expire(after.put(write, field, pairs.get(i + 1)), write, field, until, now);
            }
            return after;
        }).isChanged());
    }
}
