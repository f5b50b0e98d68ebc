package io.grapevine.redis.places;

import io.grapevine.base.HashSlot;
import io.grapevine.net.replies.ServerReply;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.source.ClientCommands;
import io.grapevine.source.RedisUpstreamSettings;
import io.grapevine.source.Sources;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs a command such as DEL whose keys are at several servers: each gets its own, and the client gets the sum. For one event loop. */
final class SplitCommand {

    /** Keys that one server can take at once. */
    private record Place(int source, int slot) {}

    private final SourceCommands commands;
    private final Sources sources;
    private final Gate gate;

    SplitCommand(SourceCommands commands, Sources sources, Gate gate) {
        this.gate = gate;
        this.commands = commands;
        this.sources = sources;
    }

    /** Whether a command can be done in parts, and has to be. */
    boolean concerns(Request request, Command command) {
        if (!command.has(CommandFlag.COUNTS_KEYS)) {
            return false;
        }
        Place first = place(request, 1);
        for (int i = 2; i < request.count(); i++) {
            if (!place(request, i).equals(first)) {
                return true;
            }
        }
        return false;
    }

    private Place place(Request request, int key) {
        int source = request.prefix(key, sources.prefixes());
        return new Place(source, source == Sources.NONE ? 0 : slot(sources, source, request.copy(key)));
    }

    /** Keys with the same number are at one server. */
    static int slot(Sources sources, int source, byte[] key) {
        return sources.settings(source).server() instanceof RedisUpstreamSettings server && server.cluster() ? HashSlot.of(key, 0, key.length) : 0;
    }

    void run(Client client, Request request, Command command) throws CommandException {
        Map<Place, List<byte[]>> places = new LinkedHashMap<>();
        for (int i = 1; i < request.count(); i++) {
            places.computeIfAbsent(place(request, i), none -> new ArrayList<>()).add(request.keyBytes(i));
        }
        List<Future<ByteBuffer>> parts = new ArrayList<>();
        places.forEach((place, keys) -> {
            if (place.source != Sources.NONE) {
                ClientCommands part = new ClientCommands(SourceCommands.bytes(part(request, keys)), 1, !command.access().changes(), client.isResp3());
                parts.add(sources.run(place.source, keys, part));
            }
        });
        List<byte[]> own = places.entrySet().stream().filter(each -> each.getKey().source == Sources.NONE).flatMap(each -> each.getValue().stream()).toList();
        commands.whenDone(client, request, Future.join(parts).map(done -> done.<ByteBuffer>list()), (sameClient, sameRequest, into, replies) -> {
            long sum = 0;
            for (ByteBuffer reply : replies) {
                byte[] bytes = new byte[reply.remaining()];
                reply.duplicate().get(bytes);
                sum += number(bytes);
            }
            into.number(own.isEmpty() ? sum : sum + here(sameClient, part(sameRequest, own).in(sameRequest.database()), command));
        });
    }

    private static Request part(Request request, List<byte[]> keys) {
        List<byte[]> words = new ArrayList<>(List.of(request.copy(0)));
        words.addAll(keys);
        return Request.of(words);
    }

    /** What the command does with the keys that the nodes have. */
    private long here(Client client, Request request, Command command) throws CommandException {
        Reply reply = new Reply();
        reply.begin(false);
        gate.runPart(client, command, request, reply);
        return number(reply.take());
    }

    private static long number(byte[] bytes) throws CommandException {
        ServerReply reply = ServerReply.read(bytes);
        if (reply.kind() != ':') {
            throw new CommandException(reply.text());
        }
        return reply.number();
    }
}
