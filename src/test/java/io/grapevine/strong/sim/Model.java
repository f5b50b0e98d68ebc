package io.grapevine.strong.sim;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of a group of keys in a single Redis server, and what commands do to it. Immutable. Beside commands of Redis, it knows these, which
 * {@link WireCommands} turns into scripts and transactions:
 *
 * <pre>
 * CAS key old new        sets the key if its value is still the old one; it may also abort without a reason
 * TRANSFER from to n     decrements one key and increments the other, and returns both
 * LOCK key token ttl     SET NX PX
 * EXTEND key token ttl   PEXPIRE if the key has the token
 * UNLOCK key token       DEL if the key has the token
 * </pre>
 *
 * @param values a string is a list of one element
 * @param expiryNanos the earliest true time at which the group's lock may expire
 */
record Model(Map<String, List<String>> values, long expiryNanos) {

    static final String NIL = "nil";
    static final Model EMPTY = new Model(Map.of(), Long.MAX_VALUE);

    private static final String OK = "+OK";
    private static final Set<String> READS = Set.of("GET", "MGET", "LLEN", "LRANGE");

    private record Step(Model next, String reply) {}

    static boolean isRead(Operation operation) {
        return READS.contains(operation.name());
    }

    /** The command without what makes no difference to the keys. */
    static List<String> effectOf(Operation operation) {
        List<String> words = operation.command;
        return switch (operation.name()) {
            case "BLPOP" -> List.of("LPOP", words.get(1));
            case "LMOVE", "BLMOVE" -> List.of("LMOVE", words.get(1), words.get(2));
            default -> words;
        };
    }

    /** The states that can follow this one if the operation takes effect now. None if its reply does not fit. */
    List<Model> after(Operation operation) {
        boolean isKnown = operation.outcome() == Operation.Outcome.DONE;
        if (operation.name().equals("CAS") && NIL.equals(operation.reply)) {
            return List.of(this);
        }
        List<Model> states = new ArrayList<>(2);
        boolean mayHaveExpired = expiryNanos != Long.MAX_VALUE && (!isKnown || operation.endNanos >= expiryNanos);
        for (Model before : mayHaveExpired ? List.of(this, EMPTY) : List.of(this)) {
            Step step = before.apply(operation.command, operation.startNanos);
            if (!isKnown || step.reply.equals(operation.reply)) {
                states.add(step.next);
            }
        }
        return states;
    }

    private Step apply(List<String> words, long startNanos) {
        String key = words.get(1);
        String value = string(key);
        return switch (words.get(0)) {
            case "GET" -> new Step(this, text(value));
            case "MGET" -> new Step(this, List.of(text(value), text(string(words.get(2)))).toString());
            case "SET" -> new Step(with(key, words.get(2)), OK);
            case "SETNX" -> value == null ? new Step(with(key, words.get(2)), ":1") : new Step(this, ":0");
            case "DEL" -> new Step(with(key, List.of()), value == null ? ":0" : ":1");
            case "CAS" -> text(value).equals(words.get(2)) ? new Step(with(key, words.get(3)), "[+OK]") : new Step(this, NIL);
            case "INCR" -> new Step(add(key, 1), ":" + (number(key) + 1));
            case "TRANSFER" -> transfer(key, words.get(2), Long.parseLong(words.get(3)));
            case "LOCK" -> value == null ? new Step(with(key, words.get(2)).expiring(startNanos, words.get(3)), OK) : new Step(this, NIL);
            case "EXTEND" -> words.get(2).equals(value) ? new Step(expiring(startNanos, words.get(3)), ":1") : new Step(this, ":0");
            case "UNLOCK" -> words.get(2).equals(value) ? new Step(EMPTY, ":1") : new Step(this, ":0");
            default -> applyToList(words, key, list(key));
        };
    }

    private Step applyToList(List<String> words, String key, List<String> list) {
        String head = list.isEmpty() ? NIL : list.get(0);
        return switch (words.get(0)) {
            case "LLEN" -> new Step(this, ":" + list.size());
            case "LRANGE" -> new Step(this, list.toString());
            case "RPUSH" -> new Step(append(key, words.subList(2, words.size())), ":" + (list.size() + words.size() - 2));
            case "LPOP" -> new Step(pop(key), head);
            case "BLPOP" -> new Step(pop(key), list.isEmpty() ? NIL : List.of(key, head).toString());
            case "LMOVE", "BLMOVE" -> new Step(list.isEmpty() ? this : pop(key).append(words.get(2), List.of(head)), head);
            default -> throw new IllegalArgumentException("the model does not know " + words);
        };
    }

    private Step transfer(String from, String to, long amount) {
        Model next = add(from, -amount).add(to, amount);
        return new Step(next, List.of(":" + next.number(from), ":" + next.number(to)).toString());
    }

    /** A ttl starts no earlier than its command, and runs no faster than the fastest clock. It has a resolution of a millisecond. */
    private Model expiring(long startNanos, String ttlMillis) {
        return new Model(values, startNanos + (long) ((Long.parseLong(ttlMillis) - 1) * Simulator.MILLI / (1 + MachineClock.MAX_DRIFT)));
    }

    private Model add(String key, long amount) {
        return with(key, Long.toString(number(key) + amount));
    }

    private Model pop(String key) {
        List<String> list = list(key);
        return list.isEmpty() ? this : with(key, List.copyOf(list.subList(1, list.size())));
    }

    private Model append(String key, List<String> elements) {
        List<String> longer = new ArrayList<>(list(key));
        longer.addAll(elements);
        return with(key, longer);
    }

    private Model with(String key, String value) {
        return with(key, List.of(value));
    }

    private Model with(String key, List<String> value) {
        Map<String, List<String>> changed = new HashMap<>(values);
        changed.compute(key, (same, old) -> value.isEmpty() ? null : value);
        return new Model(changed, expiryNanos);
    }

    List<String> list(String key) {
        return values.getOrDefault(key, List.of());
    }

    private @Nullable String string(String key) {
        return list(key).isEmpty() ? null : list(key).get(0);
    }

    private long number(String key) {
        String value = string(key);
        return value == null ? 0 : Long.parseLong(value);
    }

    private static String text(@Nullable String value) {
        return value == null ? NIL : value;
    }

    @Override
    public String toString() {
        return values.keySet().stream().sorted().map(key -> key + "=" + list(key)).collect(Collectors.joining(" ", "{", "}"))
                + (expiryNanos == Long.MAX_VALUE ? "" : ", not expiring before " + Trace.seconds(expiryNanos));
    }
}
