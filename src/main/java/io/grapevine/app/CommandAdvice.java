package io.grapevine.app;

import io.grapevine.node.NodeEvent;

/** On a node without an HTTP port, adds an alternative to the log events that advise {@code grapevine recover}. */
final class CommandAdvice {

    private static final String WITHOUT_PORT = " Commands need an HTTP port, which this node lacks. If it has a disk,"
            + " restart it with http.enabled. Otherwise stop all nodes and start them again, which empties the cluster";

    private CommandAdvice() {}

    static NodeEvent withoutPort(NodeEvent event) {
        String text = event.text();
        return text.contains("'grapevine recover")
                ? new NodeEvent(event.level(), event.kind(), text + (text.endsWith(".") ? "" : ".") + WITHOUT_PORT)
                : event;
    }
}
