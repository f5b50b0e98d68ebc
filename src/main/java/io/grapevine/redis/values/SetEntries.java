package io.grapevine.redis.values;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.WriteOptions;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.resp.UncheckedCommandException;
import io.grapevine.redis.resp.WorkingMemory;
import io.grapevine.types.ScoredMember;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.TypedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;

/** Reads and writes sets and sorted sets for commands, also several in one step. For one event loop. */
public final class SetEntries {

    private final Entries entries;
    private final TypedEntries values;

    /** A part of a command that uses several keys. */
    @FunctionalInterface
    interface Step<T> {
        T run() throws CommandException;
    }

    public SetEntries(Entries entries, TypedEntries values) {
        this.entries = entries;
        this.values = values;
    }

    ByteKeyCache cache() {
        return entries.cache();
    }

    /** Adds all commands for sets and sorted sets. */
    public void addTo(CommandTable table, WaitingClients waiting) {
        new SetCommands(this).addTo(table);
        new SetAlgebraCommands(this).addTo(table);
        new SortedSetCommands(this, waiting).addTo(table);
        new SortedSetRangeCommands(this).addTo(table);
        new SortedSetAlgebraCommands(this).addTo(table);
        new GeoCommands(this).addTo(table);
    }

    /** The value of the key that is the first argument. */
    <V extends TypedValue> V read(Request request, V empty) throws CommandException {
        return values.read(request, empty);
    }

    <V extends TypedValue> V read(byte[] key, V empty) {
        return values.read(key, empty);
    }

    /** The set or the sorted set of a key. */
    TypedValue readEither(byte[] key) {
        var entry = entries.look(key);
        return entry != null && entry.type() == TypedValue.Type.SET ? read(key, SetValue.EMPTY) : read(key, SortedSetValue.EMPTY);
    }

    /** The elements of a set or the members of a sorted set, in the order of their bytes. Elements of sets have a score of 1. */
    static List<ScoredMember> members(TypedValue set, CombinedSize size) throws CommandException {
        size.beforeReading(set);
        return set instanceof SortedSetValue sorted ? sorted.lexicalRange(0, set.size())
                : elements((SetValue) set).stream().map(element -> new ScoredMember(element, 1)).toList();
    }

    static List<byte[]> elements(SetValue set) {
        return set.range(0, set.size());
    }

    /**
     * Chooses any elements of a value.
     *
     * @param count as in {@link RandomElements#choose}
     * @param range returns the elements from one index to another, which is not included
     */
    static <T> List<T> any(int size, long count, BiFunction<Integer, Integer, List<T>> range) throws CommandException {
        int[] chosen = size == 0 || count == 0 ? new int[0] : RandomElements.choose(size, count);
        boolean most = chosen.length > size / 8;
        List<T> all = most ? range.apply(0, size) : List.of();
        List<T> found = new ArrayList<>(chosen.length);
        for (int index : chosen) {
            found.add(most ? all.get(index) : range.apply(index, index + 1).get(0));
        }
        return found;
    }

    /** What changes one key. */
    TypedEntries values() {
        return values;
    }

    // ---- several keys

    /** Reads several keys, none of them in the middle of a step that writes. */
    <T> T readAll(Step<T> step) {
        return entries.steps().read(() -> run(step));
    }

    /** Runs a command that writes several keys, as one step for all others. */
    <T> T write(Step<T> step) {
        return entries.steps().write(() -> run(step));
    }

    private static <T> T run(Step<T> step) {
        try {
            return step.run();
        } catch (CommandException e) {
            throw new UncheckedCommandException(e);
        }
    }

    /** The memory for a command that begins now. */
    WorkingMemory memory() {
        return WorkingMemory.beside(cache());
    }

    /** Returns the elements, or refuses the command if there is no memory to build a value of them. */
    <T> List<T> toStore(List<T> elements, ToIntFunction<T> length) throws CommandException {
        // Their bytes are in the list, in the value that is built, and in its copy for the key.
        memory().add(elements.size(), WorkingMemory.LISTED_BYTES + WorkingMemory.STORED_BYTES, 3 * elements.stream().mapToLong(length::applyAsInt).sum());
        return elements;
    }

    /** Puts a value in the place of whatever the key has, for a part of {@link #write}. Returns how many elements it has. */
    int store(Client client, byte[] key, TypedValue value) {
        values.replace(client, key, value, WriteOptions.FOREVER);
        return value.size();
    }
}
