package io.grapevine.redis.values;

import io.grapevine.cache.RedisSupport;
import io.grapevine.cache.WriteResult;
import io.grapevine.redis.command.AtomicSteps;
import io.grapevine.redis.resp.Arguments;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.types.ListValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What several commands do with lists. Thread-safe: a client that waits is served by the thread that has pushed an element, so these methods hand their writes
 * to whoever calls them.
 */
public final class ListEntries {

    private final AtomicSteps steps;
    private final TypedEntries values;

    /** One side of a list. */
    enum Side {
        LEFT,
        RIGHT;

        static Side of(Request request, int index) throws CommandException {
            return Arguments.isFirstOf(request, index, "left", "right") ? LEFT : RIGHT;
        }
    }

    /** @param key the position of the list's key in the request */
    record PoppedElements(int key, List<byte[]> elements) {

        void write(Request request, Reply reply) throws CommandException {
            reply.array(2);
            reply.bytes(request.copy(key));
            ElementReplies.array(reply, elements);
        }
    }

    public ListEntries(Entries entries, TypedEntries values) {
        this.steps = entries.steps();
        this.values = values;
    }

    ListValue read(byte[] key) {
        return values.read(key, ListValue.EMPTY);
    }

    /**
     * Pushes elements, one after the other.
     *
     * @param always whether to make a list if there is none
     * @return how many elements there are then
     */
    int push(Consumer<WriteResult> onWrite, byte[] key, Side side, List<byte[]> elements, boolean always) {
        return values.change(onWrite, key, ListValue.EMPTY,
                (list, write) -> list.isEmpty() && !always ? list : side == Side.LEFT ? list.addFirst(write, elements) : list.addLast(write, elements)).after().size();
    }

    /** Removes elements from one side, and returns them in that order. Null if there is no list. */
    @Nullable List<byte[]> pop(Consumer<WriteResult> onWrite, byte[] key, Side side, long most) {
        List<byte[]> taken = new ArrayList<>();
        ListValue before = values.change(onWrite, key, ListValue.EMPTY, (list, write) -> {
            int count = (int) Math.min(most, list.size());
            int from = side == Side.LEFT ? 0 : list.size() - count;
            list.visit(from, from + count, taken::add);
            return count == 0 ? list : list.remove(write, from, from + count);
        }).before();
        if (side == Side.RIGHT) {
            Collections.reverse(taken);
        }
        return before.isEmpty() ? null : taken;
    }

    /** Removes elements from the first of several lists that has any. Returns null if none has. */
    @Nullable PoppedElements popFirst(Consumer<WriteResult> onWrite, PopRequest wanted) {
        return steps.write(() -> {
            for (int i = 0; i < wanted.keys().size(); i++) {
                List<byte[]> taken = pop(onWrite, wanted.keys().get(i), wanted.first() ? Side.LEFT : Side.RIGHT, wanted.count());
                if (taken != null) {
                    return new PoppedElements(wanted.firstKey() + i, taken);
                }
            }
            return null;
        });
    }

    /** Moves an element to another list, or to another place of the same one. Returns null if there is no list to take it from. */
    byte @Nullable [] move(Consumer<WriteResult> onWrite, byte[] from, byte[] to, Side fromSide, Side toSide) {
        return steps.write(() -> {
            ListValue source = read(from);
            if (source.isEmpty()) {
                return null;
            }
            int index = fromSide == Side.LEFT ? 0 : source.size() - 1;
            byte[] element = source.get(index);
            if (Arrays.equals(from, to)) {
                values.change(onWrite, from, ListValue.EMPTY, (list, write) -> {
                    ListValue rest = list.remove(write, index, index + 1);
                    return toSide == Side.LEFT ? rest.addFirst(write, List.of(element)) : rest.addLast(write, List.of(element));
                });
            } else {
                // If this is refused, nothing has changed.
                push(onWrite, to, toSide, List.of(element), true);
                pop(onWrite, from, fromSide, 1);
                RedisSupport.onMoved(values.cache(), from, to);
            }
            return element;
        });
    }
}
