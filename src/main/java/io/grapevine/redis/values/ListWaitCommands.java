package io.grapevine.redis.values;

import static io.grapevine.redis.command.CommandFlag.BLOCKS;
import static io.grapevine.redis.command.CommandFlag.POPS;

import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.resp.Arguments;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.values.ListEntries.PoppedElements;
import io.grapevine.redis.values.ListEntries.Side;
import io.grapevine.redis.values.WaitingClients.Wait;
import io.grapevine.types.TypedValue;
import java.util.List;
import java.util.Set;

/** Commands that take an element from a list, and wait until there is one. For one event loop. */
public final class ListWaitCommands {

    private final ListEntries lists;
    private final WaitingClients waiting;

    public ListWaitCommands(ListEntries lists, WaitingClients waiting) {
        this.lists = lists;
        this.waiting = waiting;
    }

    public void addTo(CommandTable table) {
        table.group("list")
                .add("blpop", -3, Keys.ALL_BUT_LAST, Access.READ_WRITE, Set.of(POPS, BLOCKS),
                        "As LPOP for the first of several lists that has elements. Waits for one.",
                        (client, request, reply) -> pop(client, request, reply, true))
                .add("brpop", -3, Keys.ALL_BUT_LAST, Access.READ_WRITE, Set.of(POPS, BLOCKS),
                        "As RPOP for the first of several lists that has elements. Waits for one.",
                        (client, request, reply) -> pop(client, request, reply, false))
                .add("blmpop", -5, Keys.COUNTED_SECOND, Access.READ_WRITE, Set.of(POPS, BLOCKS), "As LMPOP. Waits until there are elements.", this::blmpop)
                .add("blmove", 6, Keys.FIRST_TWO, Access.READ_WRITE, Set.of(POPS, BLOCKS), "As LMOVE. Waits until there is an element.",
                        (client, request, reply) -> move(client, request, reply, Side.of(request, 3), Side.of(request, 4)))
                .add("brpoplpush", 4, Keys.FIRST_TWO, Access.READ_WRITE, Set.of(POPS, BLOCKS), "As RPOPLPUSH. Waits until there is an element.",
                        (client, request, reply) -> move(client, request, reply, Side.RIGHT, Side.LEFT));
    }

    private void pop(Client client, Request request, Reply reply, boolean first) throws CommandException {
        int last = request.count() - 1;
        PopRequest wanted = new PopRequest(Arguments.keys(request, 1, last), 1, first, 1);
        waiting.run(client, request, reply, wait(request, wanted.keys(), last), onWrite -> {
            PoppedElements popped = lists.popFirst(onWrite, wanted);
            return popped == null ? null : (sameClient, sameRequest, into) -> {
                into.array(2);
                into.bytes(sameRequest.copy(popped.key()));
                into.bytes(popped.elements().get(0));
            };
        });
    }

    private void blmpop(Client client, Request request, Reply reply) throws CommandException {
        PopRequest wanted = PopRequest.of(request, 2, "left", "right");
        waiting.run(client, request, reply, wait(request, wanted.keys(), 1), onWrite -> {
            PoppedElements popped = lists.popFirst(onWrite, wanted);
            return popped == null ? null : (sameClient, sameRequest, into) -> popped.write(sameRequest, into);
        });
    }

    private void move(Client client, Request request, Reply reply, Side fromSide, Side toSide) throws CommandException {
        byte[] from = request.key(1);
        byte[] to = request.key(2);
        waiting.run(client, request, reply, wait(request, List.of(from), request.count() - 1), onWrite -> {
            byte[] element = lists.move(onWrite, from, to, fromSide, toSide);
            if (element != null) {
                return (sameClient, sameRequest, into) -> into.bytes(element);
            }
            // Redis has another answer here than at the end of the time.
            return client.isExecuting() ? (sameClient, sameRequest, into) -> into.none() : null;
        });
    }

    /** @param timeout the position of the time to wait */
    private static Wait wait(Request request, List<byte[]> keys, int timeout) throws CommandException {
        return new Wait(keys, TypedValue.Type.LIST, Wait.millis(request, timeout));
    }
}
