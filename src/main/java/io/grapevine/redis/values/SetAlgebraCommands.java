package io.grapevine.redis.values;

import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.resp.Arguments;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.resp.WorkingMemory;
import io.grapevine.types.SetValue;
import io.grapevine.types.TypedValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Intersections, unions and differences of sets. For one event loop. */
final class SetAlgebraCommands {

    private final SetEntries sets;

    private enum Operation {
        INTERSECTION,
        UNION,
        DIFFERENCE
    }

    SetAlgebraCommands(SetEntries sets) {
        this.sets = sets;
    }

    void addTo(CommandTable table) {
        CommandTable.Group group = table.group("set");
        add(group, "sinter", Operation.INTERSECTION, "the elements that all sets have.");
        add(group, "sunion", Operation.UNION, "the elements that any of the sets has.");
        add(group, "sdiff", Operation.DIFFERENCE, "the elements that only the first set has.");
        group.add("sintercard", -3, Keys.COUNTED, Access.READ, "Counts the elements that all sets have.", this::sintercard);
    }

    private void add(CommandTable.Group group, String name, Operation operation, String summary) {
        group.add(name, -2, Keys.ALL, Access.READ, "Returns " + summary, (client, request, reply) -> {
            List<byte[]> keys = Arguments.keys(request, 1, request.count());
            ElementReplies.set(reply, sets.readAll(() -> combine(operation, keys)));
        });
        group.add(name + "store", -3, Keys.ALL, Access.STORE, "Stores " + summary, (client, request, reply) -> {
            List<byte[]> keys = Arguments.keys(request, 1, request.count());
            reply.number(sets.write(() -> {
                List<byte[]> result = combine(operation, keys.subList(1, keys.size()));
                return sets.store(client, keys.get(0), SetValue.of(sets.toStore(result, element -> element.length)));
            }));
        });
    }

    /** Returns the elements in the order of their bytes. The time grows with the elements of all different sets together. */
    private List<byte[]> combine(Operation operation, List<byte[]> keys) throws CommandException {
        CombinedSize size = new CombinedSize(sets.memory(), 2 * WorkingMemory.LISTED_BYTES);
        if (operation == Operation.UNION) {
            List<byte[]> all = new ArrayList<>();
            for (byte[] key : keys) {
                all.addAll(elements(sets.read(key, SetValue.EMPTY), size));
            }
            return sortedWithoutRepeats(all);
        }
        SetValue first = sets.read(keys.get(0), SetValue.EMPTY);
        List<byte[]> result = null;
        // Those of sets that are so small that it would be a waste to go through the result for each.
        List<byte[]> subtracted = new ArrayList<>();
        Set<ByteBuffer> seen = new HashSet<>();
        for (byte[] key : keys.subList(1, keys.size())) {
            if (!seen.add(ByteBuffer.wrap(key))) {
                continue;
            }
            SetValue set = sets.read(key, SetValue.EMPTY);
            if (result == null && operation == Operation.INTERSECTION && set.size() < first.size()) {
                result = SetFilter.apply(elements(set, size), first, true);
                continue;
            }
            result = result == null ? elements(first, size) : result;
            if (operation == Operation.DIFFERENCE && set.size() < result.size() / SetFilter.MUCH_LARGER) {
                set.visit(0, set.size(), subtracted::add);
                if (subtracted.size() >= result.size() / SetFilter.MUCH_LARGER) {
                    result = subtract(result, subtracted);
                }
            } else {
                result = SetFilter.apply(result, set, operation == Operation.INTERSECTION);
            }
        }
        return result == null ? elements(first, size) : subtract(result, subtracted);
    }

    /** Returns the elements that are not among the others, and empties these. */
    private static List<byte[]> subtract(List<byte[]> elements, List<byte[]> others) {
        List<byte[]> left = others.isEmpty() ? elements : SetFilter.apply(elements, SetValue.of(others), false);
        others.clear();
        return left;
    }

    private static List<byte[]> elements(SetValue set, CombinedSize size) throws CommandException {
        size.beforeReading(set);
        List<byte[]> elements = SetEntries.elements(set);
        for (byte[] element : elements) {
            size.add(element);
        }
        size.check();
        return elements;
    }

    /** The sort only has to merge, because the elements of each set are in order. */
    private static List<byte[]> sortedWithoutRepeats(List<byte[]> all) {
        all.sort(Arrays::compareUnsigned);
        List<byte[]> result = new ArrayList<>();
        for (byte[] element : all) {
            if (result.isEmpty() || !Arrays.equals(result.get(result.size() - 1), element)) {
                result.add(element);
            }
        }
        return result;
    }

    private void sintercard(Client client, Request request, Reply reply) throws CommandException {
        long count = Arguments.atLeast(1, request, 1, Arguments.NO_KEYS);
        if (count > request.count() - 2) {
            throw new CommandException("ERR Number of keys can't be greater than number of args");
        }
        List<byte[]> keys = Arguments.keys(request, 2, 2 + (int) count);
        long limit = Arguments.limit(request, 2 + keys.size());
        if (limit == 0) {
            reply.number(sets.readAll(() -> combine(Operation.INTERSECTION, keys)).size());
            return;
        }
        List<TypedValue> all = sets.readAll(() -> keys.stream().<TypedValue>map(key -> sets.read(key, SetValue.EMPTY)).toList());
        reply.number(Intersections.count(all, limit, new CombinedSize(sets.memory(), 0)));
    }
}
