package io.grapevine.redis.values;

import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.AtomicSteps;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.resp.Arguments;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.types.HyperLogLog;
import io.grapevine.types.HyperLogLogValue;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Commands that estimate how many different elements there are. What several nodes add at the same time is all counted. For one event loop. */
public final class HyperLogLogCommands {

    private final TypedEntries values;
    private final AtomicSteps steps;

    public HyperLogLogCommands(Entries entries, TypedEntries values) {
        this.values = values;
        this.steps = entries.steps();
    }

    public void addTo(CommandTable table) {
        table.group("hyperloglog")
                .add("pfadd", -2, Keys.FIRST, Access.READ_WRITE, "Adds elements, and returns whether the estimate may have changed.", this::pfadd)
                .add("pfcount", -2, Keys.ALL, Access.READ, "Estimates how many different elements were added to any of the keys.", this::pfcount)
                .add("pfmerge", -2, Keys.ALL, Access.STORE, "Adds the elements of several keys to the first one.", this::pfmerge);
    }

    private void pfadd(Client client, Request request, Reply reply) throws CommandException {
        List<byte[]> elements = Arguments.elements(request, 2);
        reply.flag(values.change(client, request, HyperLogLogValue.EMPTY, (value, write) -> {
            HyperLogLog sketch = value.read();
            boolean isChanged = value.isEmpty();
            for (byte[] element : elements) {
                isChanged |= sketch.add(element);
            }
            return isChanged ? value.set(write, sketch) : value;
        }).isChanged());
    }

    private void pfcount(Client client, Request request, Reply reply) throws CommandException {
        List<byte[]> keys = Entries.keys(request, 1);
        reply.number(keys.size() == 1 ? values.read(keys.get(0), HyperLogLogValue.EMPTY).count() : steps.read(() -> join(keys)).count());
    }

    private void pfmerge(Client client, Request request, Reply reply) throws CommandException {
        List<byte[]> keys = Entries.keys(request, 1);
        steps.write(() -> {
            HyperLogLog all = join(keys);
            values.change(client, keys.get(0), HyperLogLogValue.EMPTY, (value, write) -> {
                HyperLogLog sketch = value.read();
                return sketch.join(all) || value.isEmpty() ? value.set(write, sketch) : value;
            });
            return null;
        });
        reply.ok();
    }

    private HyperLogLog join(List<byte[]> keys) {
        HyperLogLog all = new HyperLogLog();
        Set<ByteBuffer> seen = new HashSet<>();
        keys.stream().filter(key -> seen.add(ByteBuffer.wrap(key)))
                .map(key -> values.read(key, HyperLogLogValue.EMPTY))
                .filter(value -> !value.isEmpty())
                .forEach(value -> all.join(value.read()));
        return all;
    }
}
