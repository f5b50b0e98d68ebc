package io.grapevine.tools.trial;

/** How the text report words each guarantee. The names stay, because {@code trial --json} has no other id. */
final class GuaranteeWording {

    private GuaranteeWording() {}

    static String of(String name) {
        return switch (name) {
            case "what nodes show of a source is not older than a second" ->
                "values cached from a source are at most 1 s stale";
            case "in the end all nodes hold the same" -> "all nodes converge to the same data";
            case "no job goes to a worker that is gone" -> "no job is delivered to a disconnected worker";
            case "every node calls the newest function that was loaded" ->
                "every node runs the latest version of a Redis function";
            case "each message comes once, and those of a client in their order" ->
                "pub/sub messages arrive once, in each publisher's order";
            case "each command is answered, and nobody waits for ever" -> "every request gets a response";
            case "what has expired or was removed does not come back" -> "expired and removed values do not come back";
            case "what was answered is not undone" -> "acknowledged writes are not lost";
            case "strong keys and atomic keys change in one order for all" ->
                "strong keys and atomic keys are linearizable";
            case "each answer belongs to its command and its client" -> "every response matches its request";
            case "what was answered is seen at every node that is not late" ->
                "acknowledged writes are visible on all nodes that are in sync";
            case "a script or transaction is one step for the clients of its node" ->
                "scripts and transactions are atomic for the clients of one node";
            default -> name;
        };
    }
}
