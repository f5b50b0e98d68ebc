package io.grapevine.redis.values;

import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.resp.Arguments;
import io.grapevine.resp.CommandException;
import io.grapevine.resp.Reply;
import io.grapevine.resp.Request;
import io.grapevine.types.SetValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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
            reply.number(sets.write(() -> sets.store(client, keys.get(0), SetValue.of(combine(operation, keys.subList(1, keys.size()))))));
        });
    }

    /** Reads one set after the other, so that not all are in memory at once. */
    private List<byte[]> combine(Operation operation, List<byte[]> keys) throws CommandException {
        CombinedSize size = new CombinedSize();
        SetValue first = sets.read(keys.get(0), SetValue.EMPTY);
        List<byte[]> result = null;
        for (byte[] key : keys.subList(1, keys.size())) {
            SetValue set = sets.read(key, SetValue.EMPTY);
            if (result == null && operation == Operation.INTERSECTION && set.size() < first.size()) {
                result = SetFilter.apply(elements(set, size), first, true);
            } else {
                List<byte[]> before = result == null ? elements(first, size) : result;
                result = operation == Operation.UNION ? union(before, elements(set, size)) : SetFilter.apply(before, set, operation == Operation.INTERSECTION);
            }
        }
        return result == null ? elements(first, size) : result;
    }

    private static List<byte[]> elements(SetValue set, CombinedSize size) throws CommandException {
        List<byte[]> elements = SetEntries.elements(set);
        for (byte[] element : elements) {
            size.add(element);
        }
        size.check();
        return elements;
    }

    /** Goes through two lists side by side. Both are in the order of their bytes, and so is the result. */
    private static List<byte[]> union(List<byte[]> first, List<byte[]> second) {
        List<byte[]> result = new ArrayList<>();
        int next = 0;
        for (byte[] element : first) {
            int order = -1;
            while (next < second.size() && (order = Arrays.compareUnsigned(element, second.get(next))) > 0) {
                result.add(second.get(next++));
            }
            next += next < second.size() && order == 0 ? 1 : 0;
            result.add(element);
        }
        result.addAll(second.subList(next, second.size()));
        return result;
    }

    private void sintercard(Client client, Request request, Reply reply) throws CommandException {
        long count = Arguments.atLeast(1, request, 1, Arguments.NO_KEYS);
        if (count > request.count() - 2) {
            throw new CommandException("ERR Number of keys can't be greater than number of args");
        }
        List<byte[]> keys = Arguments.keys(request, 2, 2 + (int) count);
        long limit = Arguments.limit(request, 2 + keys.size());
        int size = sets.readAll(() -> combine(Operation.INTERSECTION, keys)).size();
        reply.number(limit == 0 ? size : Math.min(limit, size));
    }
}
