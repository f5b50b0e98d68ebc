package io.grapevine.tools.trial;

import java.util.SplittableRandom;

/** Asks for what only this client can have asked for. */
final class Echoes implements Workload {

    private final ClientContext client;
    private long sent;

    Echoes(ClientContext client) {
        this.client = client;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        String own = client.name() + "." + ++sent;
        pipeline.add(Command.exactly(Reply.text(own), random.nextBoolean() ? "ECHO" : "PING", own));
    }
}
