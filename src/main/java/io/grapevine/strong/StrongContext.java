package io.grapevine.strong;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The parts that last as long as the {@link StrongService}, for those that come and go with a group or a term. */
record StrongContext(NodeDriver driver, StrongSettings settings, RandomGenerator random, AwakeClock clock, StrongState state, Mailbox mailbox, Peers peers,
        Hooks hooks) {

    /** What the parts ask of the service. */
    interface Hooks {

        /** Null until the Redis port is there. */
        @Nullable CommandRunner runner();

        KeyImport keyImport();

        /** Null without {@code redis.atomic}. */
        @Nullable SharedKeys sharedKeys();

        void send(Origin to, Answer answer);

        /** Asks for another look at the group, because something has changed. */
        void review();
    }

    OrMap map() {
        return driver.map();
    }

    /** The time of the present call of the node. */
    Now now() {
        return driver.call((node, now) -> now);
    }

    void report(NodeEvent.Level level, String kind, String text) {
        driver.report(new NodeEvent(level, kind, text));
    }
}
