package io.grapevine.tools.trial;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the messages that all clients publish, at one node. It has a thread of its own. */
final class Subscriber implements Runnable {

    private static final int RETRY_MILLIS = 200;

    private final Way way;
    private final String channel;
    private final Judges judges;
    private long subscriptionCount;
    private volatile @Nullable Connection connection;
    private volatile boolean ended;

    Subscriber(Way way, String channel, Judges judges) {
        this.way = way;
        this.channel = channel;
        this.judges = judges;
    }

    @Override
    public void run() {
        try {
            while (!ended) {
                listen();
                Thread.sleep(RETRY_MILLIS);
            }
        } catch (InterruptedException e) {
            // The trial ends.
        }
    }

    private void listen() {
        Command subscribe = Command.exactly(Reply.NOTHING, "SUBSCRIBE", channel, channel + MixedScripts.CHANNEL_SUFFIX);
        String subscription = "subscriber " + ++subscriptionCount + " at " + way.node();
        try (Connection to = way.connect()) {
            connection = to;
            // What was published while nobody listened is gone.
            Map<String, Long> last = MessagesInOrder.memory();
            to.send(List.of(subscribe), Ending.STAYS);
            while (!ended) {
                Reply push = to.read(subscribe);
                if (push.items().size() == 3 && push.items().get(0).text().equals("message")) {
                    String text = push.items().get(2).text();
                    if (push.items().get(1).text().endsWith(MixedScripts.CHANNEL_SUFFIX)) {
                        judges.sideEffects().onMessage(text, subscription);
                    } else {
                        judges.messages().onMessage(way.node(), text, last);
                    }
                }
            }
        } catch (IOException e) {
            // The node stops, or the trial ends.
        }
    }

    void end() {
        ended = true;
        Connection open = connection;
        if (open != null) {
            open.close();
        }
    }
}
