package io.grapevine.tools.trial;

import java.util.List;
import java.util.SplittableRandom;

/** Calls the functions of the {@link Libraries}: on merged keys at the node itself, and on strong keys at the leader. */
final class Functions implements Workload {

    private static final Reply NOT_FOUND = Reply.error("ERR Function not found");

    private final ClientContext client;
    private final String key;
    private long sent;

    /** @param space the beginning of its key */
    Functions(ClientContext client, String space) {
        this.client = client;
        this.key = space + "function/" + client.name();
    }

    @Override
    public boolean isFor(Form form) {
        return form == Form.REDIS;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        pipeline.add(random.nextInt(2 * Scripts.ONE_IN) == 0 ? step() : version());
    }

    private Command version() {
        String function = client.libraries().versionFunction();
        return new Command(List.of("FCALL", function, "1", key), "a version", reply -> reply.kind() == Reply.Kind.NUMBER || reply.equals(NOT_FOUND), call -> {
            Reply reply = call.reply();
            if (reply != null) {
                client.judges().libraries().onCalled(function, reply.isError() ? 0 : Long.parseLong(reply.text()), call);
            }
        });
    }

    private Command step() {
        String function = client.libraries().stepFunction();
        String own = client.name() + "." + ++sent;
        return new Command(List.of("FCALL", function, "1", key, own), own + " or gone", reply -> Scripts.fits(reply, own) || reply.equals(NOT_FOUND), call -> {
            Reply reply = call.reply();
            if (reply != null) {
                client.judges().libraries().onCalled(function, reply.isError() ? 0 : 1, call);
                Scripts.judge(client, call, own);
            }
        });
    }
}
