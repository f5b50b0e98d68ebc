package io.grapevine.redis.values;

import static io.grapevine.redis.command.CommandFlag.ALLOW_OOM;
import static io.grapevine.redis.command.CommandFlag.FAST;
import static io.grapevine.redis.command.CommandFlag.POPS;

import io.grapevine.base.Slice;
import io.grapevine.cache.RedisSupport;
import io.grapevine.cache.WriteBatch;
import io.grapevine.cache.WriteResult;
import io.grapevine.cache.WrittenEntry;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.BatchedHandler;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.PendingWrite;
import io.grapevine.redis.resp.Arguments;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.types.SetValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Commands for one set. For one event loop. */
final class SetCommands {

    private final SetEntries sets;
    private final ObjectPool<PendingElement> adds;

    SetCommands(SetEntries sets) {
        this.sets = sets;
        PendingElement.Kind add = new PendingElement.Kind() {
            @Override
            public boolean tryIn(WriteBatch batch, WrittenEntry result, Slice element, Slice none) {
                return batch.tryPut(result, TypedValue.Type.SET, element, null)
                        || batch.<SetValue>tryChange(result, TypedValue.Type.SET, (set, write) -> set.add(write, element.copy()));
            }

            @Override
            public long run(Consumer<WriteResult> onWrite, byte[] key, byte[] element, byte[] none) {
                return sets.values().change(onWrite, key, SetValue.EMPTY, (set, write) -> set.add(write, element)).growth();
            }
        };
        this.adds = new ObjectPool<>(all -> new PendingElement(add, all));
    }

    void addTo(CommandTable table) {
        table.group("set")
                .add("sadd", -3, Keys.FIRST, Access.WRITE, Set.of(FAST), "Adds elements.", new BatchedHandler(sets.cache(), (client, request) -> sadd(request)))
                .add("srem", -3, Keys.FIRST, Access.WRITE, Set.of(ALLOW_OOM, FAST), "Removes elements.", this::srem)
                .add("smembers", 2, Keys.FIRST, Access.READ, "Returns all elements.", (client, request, reply) ->
                        ElementReplies.set(reply, read(request)))
                .add("sismember", 3, Keys.FIRST, Access.READ, Set.of(FAST), "Returns whether there is an element.", (client, request, reply) ->
                        reply.flag(read(request).contains(request.copy(2))))
                .add("smismember", -3, Keys.FIRST, Access.READ, "Returns for several elements whether they are there.", this::smismember)
                .add("scard", 2, Keys.FIRST, Access.READ, Set.of(FAST), "Returns the number of elements.",
                        (client, request, reply) -> reply.number(read(request).size()))
                .add("smove", 4, Keys.FIRST_TWO, Access.WRITE, Set.of(ALLOW_OOM), "Moves an element to another set.", this::smove)
                .add("spop", -2, Keys.FIRST, Access.READ_WRITE, Set.of(POPS), "Removes any element, or several, and returns them.", this::spop)
                .add("srandmember", -2, Keys.FIRST, Access.READ, "Returns any element, or several.", this::srandmember)
                .add("sscan", -3, Keys.FIRST, Access.READ, "Returns some elements, and where to continue.", this::sscan);
    }

    private SetValue read(Request request) throws CommandException {
        return sets.read(request, SetValue.EMPTY);
    }

    // ---- given elements

    /** Writes an element again that is there already, so that it stays if another node removes it at the same time. */
    private PendingWrite sadd(Request request) throws CommandException {
        if (request.count() == 3) {
            return adds.take().with(request, 2).of(request);
        }
        List<byte[]> added = Arguments.elements(request, 2);
        return PendingFieldWrite.ofMany(request, (onWrite, key) -> sets.values().change(onWrite, key, SetValue.EMPTY, (set, write) -> set.addAll(write, added)).growth());
    }

    private void srem(Client client, Request request, Reply reply) throws CommandException {
        List<byte[]> removed = Arguments.elements(request, 2);
        reply.number(-sets.values().removeElements(client, request.key(1), SetValue.EMPTY, removed, (set, write) -> removeAll(set, write, removed)).growth());
    }

    private static SetValue removeAll(SetValue set, Write write, List<byte[]> removed) {
        SetValue rest = set;
        for (byte[] element : removed) {
            rest = rest.remove(write, element);
        }
        return rest;
    }

    private void smismember(Client client, Request request, Reply reply) throws CommandException {
        SetValue set = read(request);
        reply.array(request.count() - 2L);
        for (int i = 2; i < request.count(); i++) {
            reply.flag(set.contains(request.copy(i)));
        }
    }

    private void smove(Client client, Request request, Reply reply) throws CommandException {
        byte[] from = request.key(1);
        byte[] to = request.key(2);
        byte[] element = request.copy(3);
        reply.flag(sets.write(() -> {
            SetValue source = sets.read(from, SetValue.EMPTY);
            if (source.isEmpty()) {
                return false;
            }
            // This refuses another type before anything is changed.
            SetValue target = sets.read(to, SetValue.EMPTY);
            boolean isThere = source.contains(element);
            if (isThere && !Arrays.equals(from, to)) {
                // Another node may be moving the element out of the target.
                if (!target.contains(element) || RedisSupport.hasOtherWriters(sets.cache(), to)) {
                    sets.values().change(client, to, SetValue.EMPTY, (set, write) -> set.add(write, element));
                }
                sets.values().change(client, from, SetValue.EMPTY, (set, write) -> set.remove(write, element));
                RedisSupport.onMoved(sets.cache(), from, to);
            }
            return isThere;
        }));
    }

    // ---- any elements

    private void spop(Client client, Request request, Reply reply) throws CommandException {
        Arguments.checkAtMost(request, 3);
        boolean many = request.count() == 3;
        long count = many ? Arguments.atLeast(0, request, 2, Arguments.NOT_POSITIVE) : 1;
        List<byte[]> taken = new ArrayList<>();
        sets.values().change(client, request.key(1), SetValue.EMPTY, (set, write) -> {
            taken.addAll(any(set, count));
            // In their order, so that one removal after the other finds the same leaf.
            return removeAll(set, write, taken.size() > 1 ? taken.stream().sorted(Arrays::compareUnsigned).toList() : taken);
        });
        if (many) {
            ElementReplies.set(reply, taken);
        } else {
            writeOne(taken, reply);
        }
    }

    private void srandmember(Client client, Request request, Reply reply) throws CommandException {
        Arguments.checkAtMost(request, 3);
        if (request.count() == 2) {
            writeOne(any(read(request), 1), reply);
        } else {
            long count = RandomElements.count(request, 2, false);
            ElementReplies.array(reply, any(read(request), count));
        }
    }

    private static List<byte[]> any(SetValue set, long count) throws CommandException {
        return SetEntries.any(set.size(), count, set::range);
    }

    private static void writeOne(List<byte[]> elements, Reply reply) {
        reply.value(elements.isEmpty() ? null : elements.get(0));
    }

    // ---- parts

    private void sscan(Client client, Request request, Reply reply) throws CommandException {
        long cursor = ElementScan.cursor(request);
        SetValue set = read(request);
        if (set.isEmpty()) {
            ElementScan.writeEnd(reply);
            return;
        }
        ElementScan scan = ElementScan.of(request, cursor, set, sets.values().cursors());
        List<byte[]> found = new ArrayList<>();
        set.visit(scan.from(), scan.to(), element -> {
            if (scan.accepts(element)) {
                found.add(element);
            }
        });
        reply.array(2);
        reply.text(scan.next());
        ElementReplies.array(reply, found);
    }
}
