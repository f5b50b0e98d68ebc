package io.grapevine.tools.trial;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Adds elements to Bloom filters that all clients share, and looks for them at other nodes: what was added is there. */
final class Filters implements Workload {

    private static final int FILTERS = 4;
    /** Then it only looks. */
    private static final int MOST = 1_000;
    /** So many are looked for at every node in the end. */
    private static final int LAST = 20;

    private final ClientContext client;
    /** Those that a node has answered for. */
    private final List<OwnedKey> added = new ArrayList<>();
    private int sent;

    Filters(ClientContext client) {
        this.client = client;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        if (sent < MOST && (added.isEmpty() || random.nextBoolean())) {
            OwnedKey element = new OwnedKey(client.name() + "." + ++sent);
            pipeline.add(command(List.of("BF.ADD", filter(element), element.name()), call -> {
                if (call.reply() != null) {
                    element.onWritten(call);
                    added.add(element);
                }
            }));
        } else if (!added.isEmpty()) {
            OwnedKey element = added.get(random.nextInt(added.size()));
            pipeline.add(command(look(element), call -> {
                Reply reply = call.reply();
                if (reply != null) {
                    client.judges().seenEverywhere().onSeen(element, call, "1", reply.text(), true);
                }
            }));
        }
    }

    private static Command command(List<String> words, Consumer<Call> then) {
        return new Command(words, "0 or 1", reply -> reply.text().equals("0") || reply.text().equals("1"), then);
    }

    private String filter(OwnedKey element) {
        return client.keys().plain() + "filter/" + Math.floorMod(element.name().hashCode(), FILTERS);
    }

    private List<String> look(OwnedKey element) {
        return List.of("BF.EXISTS", filter(element), element.name());
    }

    @Override
    public List<Remaining> remaining() {
        return added.subList(Math.max(0, added.size() - LAST), added.size()).stream().filter(element -> !element.isLost())
                .map(element -> new Remaining(element, look(element), "1")).toList();
    }
}
