package io.grapevine.tools.commands;

/** How the text report words each invariant. The names stay, because {@code simulate --json} has no other id. */
final class InvariantWording {

    private InvariantWording() {}

    static String of(String name) {
        return switch (name) {
            case "a key shows one entry" -> "a key has at most one live entry";
            case "a key that nobody removed never blinks out" -> "a key that was not removed is never missing";
            case "a node comes to an end" -> "a node does not send endlessly";
            case "a number is a write" -> "every sequence number belongs to a write";
            case "a payload crosses the wire about once" -> "a value is sent no more often than --max-copies allows";
            case "a put is a dot" -> "every put creates a version";
            case "a put ranks above all that its node had heard of" -> "a put wins over all writes that its node knew";
            case "a remove is born dead" -> "a removal never becomes a live entry";
            case "a touch comes with its ttl" -> "a touch is replicated with its TTL";
            case "a write is everywhere in time" -> "a write reaches all nodes within --max-spread";
            case "an entry is whole" -> "an entry equals what was written";
            case "an idle node is quiet" -> "an idle node sends no more than --max-idle";
            case "bookkeeping is a line per process start" -> "metadata grows only with the number of process starts";
            case "dot states only move forward" -> "a version never returns to an earlier state";
            case "no dot is issued twice" -> "write ids are unique";
            case "no process is ready while it lacks what a ready one had" ->
                "a node is ready only when it has the cluster's data";
            case "nothing is given up but for what ended it" ->
                "a value is dropped only if it was removed, replaced, evicted or has expired";
            case "nothing is gone before its ttl" -> "no entry expires early";
            case "nothing is shown after its ttl" -> "no entry expires late";
            case "nothing is shown that nobody wrote" -> "reads return only values that were written";
            case "nothing that ended is shown again" -> "removed, replaced and expired values do not come back";
            case "what has settled stays so" -> "converged nodes stay converged";
            case "what is local stays where it was written" -> "local entries are not replicated";
            case "what is none of ours is dropped and counted" ->
                "corrupt and foreign datagrams are dropped and counted";
            default -> name;
        };
    }
}
