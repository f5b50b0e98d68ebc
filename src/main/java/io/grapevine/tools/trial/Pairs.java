package io.grapevine.tools.trial;

import java.util.List;
import java.util.SplittableRandom;

/** Writes two keys in one transaction, and reads both in another one at the same node: they are equal. */
final class Pairs implements Workload {

    private static final int PAIRS = 3;

    private final ClientContext client;
    private long sent;

    Pairs(ClientContext client) {
        this.client = client;
    }

    @Override
    public boolean isFor(Form form) {
        return form == Form.REDIS;
    }

    @Override
    public void addTo(Pipeline pipeline, SplittableRandom random) {
        String key = client.keys().plain() + "pair/" + pipeline.node().name() + "/" + random.nextInt(PAIRS);
        String one = key + "/one";
        String two = key + "/two";
        Reply queued = Reply.text("QUEUED");
        pipeline.add(Command.exactly(Reply.OK, "MULTI"));
        if (random.nextBoolean()) {
            String value = one + "=" + client.name() + "." + ++sent;
            pipeline.add(Command.exactly(queued, "SET", one, value));
            pipeline.add(Command.exactly(queued, "SET", two, value));
            pipeline.add(Command.exactly(Reply.list(List.of(Reply.OK, Reply.OK)), "EXEC"));
        } else {
            pipeline.add(Command.exactly(queued, "GET", one));
            pipeline.add(Command.exactly(queued, "GET", two));
            pipeline.add(new Command(List.of("EXEC"), "two values of " + one, reply -> reply.items().size() == 2 && reply.items().stream().allMatch(
                    item -> item.equals(Reply.NOTHING) || item.text().startsWith(one + "=")), call -> {
                        Reply reply = call.reply();
                        if (reply != null) {
                            judge(call, reply.items(), reply.items() + " for " + one + " and " + two);
                        }
                    }));
        }
    }

    private void judge(Call call, List<Reply> values, String saw) {
        boolean areEqual = values.get(0).equals(values.get(1));
        if (!areEqual && values.contains(Reply.NOTHING)) {
            client.judges().wholeSteps().onOneMissing(call, saw);
        } else {
            client.judges().wholeSteps().onSeen(call, areEqual, saw);
        }
    }
}
