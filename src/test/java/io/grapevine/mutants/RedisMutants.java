package io.grapevine.mutants;

import java.util.List;

/** Mutants that find a way around the gate to the commands of Redis clients, or around what their answers wait for. */
final class RedisMutants {

    private RedisMutants() {}

    static List<Mutant> all() {
        return List.of(
                Mutant.ofTest("redis: a script goes around the gate", "redis.RedisAccessTest", "checksTheRightsForEachDatabase")
                        .edit("redis/scripts/ScriptCalls.java", "gate.admitInScript(client, request, readOnly, canMove)",
                                "java.util.Objects.requireNonNull(gate.find(request))"),
                Mutant.ofTest("redis: a message does not ask what the answers before it wait for", "redis.WriteDelayTest", "aMessageDoesNotLetAnAnswerLeaveBeforeIt")
                        .edit("redis/command/PushQueue.java", "connection.sendPushes();", "connection.channel().flush();"));
    }
}
