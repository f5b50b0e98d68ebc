package io.grapevine.redis.places;

import io.grapevine.base.Bytes;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.values.Glob;
import io.grapevine.redis.values.KeyspaceCommands;
import io.grapevine.redis.values.ScanOptions;
import io.grapevine.source.ClientCommands;
import io.grapevine.source.SourceKeys;
import io.grapevine.source.SourceKeys.Page;
import io.grapevine.source.Sources;
import io.grapevine.store.block.KeyPrefixes;
import io.vertx.core.Future;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Commands for all keys, or for those that match a pattern, where other servers have some of them. Their answers have the keys of the servers, too; what cannot be
 * done exactly is refused. For one event loop.
 */
final class SourceKeyspace {

    /** Cursors of SCAN below this number are for the keys of other servers. Only then come those that the nodes have, whose first answer goes on past it. */
    private static final long FIRST_OF_NODES = 1L << 44;
    private static final long BEFORE_NODES = FIRST_OF_NODES - 1;
    /** A cursor says which server it belongs to. */
    private static final int MAX_SERVERS = 1_024;
    private static final byte[] MATCH = {'M', 'A', 'T', 'C', 'H'};
    private static final byte[] COUNT = {'C', 'O', 'U', 'N', 'T'};
    private static final byte[] TYPE = {'T', 'Y', 'P', 'E'};

    private final SourceCommands commands;
    private final KeyspaceCommands ofNodes;
    private final Sources sources;
    private final Gate gate;
    private final SourceKeys keys;
    private final List<byte[]> beginnings;
    /** The Redis server that has all keys of which no other source has a longer prefix; {@link Sources#NONE} if there is none. */
    private final int whole;

    /** @param ofNodes runs the commands for the keys that the nodes have */
    SourceKeyspace(SourceCommands commands, KeyspaceCommands ofNodes, Sources sources, Gate gate) {
        this.gate = gate;
        this.commands = commands;
        this.ofNodes = ofNodes;
        this.sources = sources;
        this.keys = new SourceKeys(sources);
        this.beginnings = new ArrayList<>();
        for (int i = 0; i < sources.prefixes().count(); i++) {
            beginnings.add(sources.settings(i).prefix().getBytes(StandardCharsets.UTF_8));
        }
        int all = sources.find(new byte[0]);
        this.whole = all != Sources.NONE && sources.isWritable(all) ? all : Sources.NONE;
    }

    /** Whether other servers have keys that a command without keys is about. */
    boolean concerns(Request request, Command command) {
        boolean isHere = request.database() == 0;
        return switch (command.name()) {
            case "keys" -> isHere && request.count() == 2 && places(Glob.of(request.copy(1))).isAny();
            case "scan" -> isHere && places(Glob.of(pattern(request))).isAny();
            case "dbsize", "randomkey" -> isHere && whole != Sources.NONE;
            case "flushdb" -> isHere;
            case "flushall" -> true;
            case "swapdb" -> request.count() == 3 && (request.is(1, "0") || request.is(2, "0"));
            default -> false;
        };
    }

    /** Whether a command without keys lists those of other servers, and also those of the nodes. */
    boolean listsBothKinds(Request request, Command command) {
        boolean isKeys = command.name().equals("keys");
        return (isKeys || command.name().equals("scan"))
                && concerns(request, command)
                && places(Glob.of(isKeys ? request.copy(1) : pattern(request))).hasOthers();
    }

    private static byte[] pattern(Request request) {
        byte[] pattern = {'*'};
        for (int i = 2; i + 1 < request.count(); i += 2) {
            pattern = request.is(i, "match") ? request.copy(i + 1) : pattern;
        }
        return pattern;
    }

    /**
     * Who has the keys that match a pattern.
     *
     * @param servers the numbers of Redis servers
     * @param hasOthers whether keys can match that belong to no source
     */
    private record Places(List<Integer> servers, boolean hasOthers) {

        boolean isAny() {
            return !servers.isEmpty() || !hasOthers;
        }
    }

    private Places places(Glob pattern) {
        byte[] prefix = pattern.prefix();
        int outer = sources.find(prefix);
        List<Integer> servers = new ArrayList<>();
        for (int i = 0; i < beginnings.size(); i++) {
            byte[] own = beginnings.get(i);
            if (sources.isWritable(i) && (i == outer || own.length > prefix.length && Bytes.startsWith(own, prefix))) {
                servers.add(i);
            }
        }
        return new Places(servers, outer == KeyPrefixes.NONE);
    }

    void run(Client client, Request request, Reply reply, Command command) throws CommandException {
        switch (command.name()) {
            case "keys" -> keys(client, request);
            case "scan" -> scan(client, request, reply);
            case "dbsize" -> commands.whenDone(client, request, keys.count(whole), (sameClient, sameRequest, into, count) -> into.number(count));
            case "randomkey" -> commands.whenDone(client, request, sources.runAt(whole, 0, new ClientCommands(SourceCommands.bytes(request), 1, true, client.isResp3())),
                    (sameClient, sameRequest, into, answer) -> into.replies(answer));
            case "swapdb" -> throw SourceCommands.refused("with SWAPDB, which would leave them where they are");
            default -> flush(client, request, command);
        }
    }

    // ---- KEYS and SCAN

    private static Places listed(Places places, String command) throws CommandException {
        if (places.servers.isEmpty()) {
            throw SourceCommands.refused("with '" + command + "': an HTTP service does not tell which keys it has");
        }
        return places;
    }

    private void keys(Client client, Request request) throws CommandException {
        byte[] text = request.copy(1);
        Glob pattern = Glob.of(text);
        client.access().checkList(request.database(), pattern.prefix(), "keys");
        Places places = listed(places(pattern), "keys");
        List<Future<List<byte[]>>> parts = places.servers.stream().map(source -> keys.keys(source, patternAt(source, pattern, text))).toList();
        commands.whenDone(client, request, Future.join(parts).map(done -> done.<List<byte[]>>list()), (sameClient, sameRequest, into, lists) -> {
            List<byte[]> found = lists.stream().flatMap(List::stream).filter(key -> pattern.accepts(key, 0, key.length)).toList();
            if (found.stream().mapToLong(key -> key.length).sum() > Reply.MAX_BYTES) {
                throw new CommandException(KeyspaceCommands.TOO_MANY_KEYS);
            }
            if (places.hasOthers) {
                ofNodes.keys(sameClient, sameRequest, into, pattern, found);
            } else {
                KeyspaceCommands.write(into, found, List.of());
            }
        });
    }

    /** A server can have many other keys, so it is asked for those with the prefix at most. */
    private byte[] patternAt(int source, Glob pattern, byte[] text) {
        byte[] own = beginnings.get(source);
        if (Bytes.startsWith(pattern.prefix(), own)) {
            return text;
        }
        ByteArrayOutputStream escaped = new ByteArrayOutputStream();
        for (byte letter : own) {
            if ("*?[]\\".indexOf(letter) >= 0) {
                escaped.write('\\');
            }
            escaped.write(letter);
        }
        escaped.write('*');
        return escaped.toByteArray();
    }

    /** One of the servers that a scan goes through. */
    private record Server(int source, int primary) {}

    private void scan(Client client, Request request, Reply reply) throws CommandException {
        ScanOptions options = ScanOptions.readAny(request);
        client.access().checkList(request.database(), options.pattern().prefix(), "scan");
        Places places = listed(places(options.pattern()), "scan");
        if (places.hasOthers && options.cursor() >= BEFORE_NODES) {
            ScanOptions rest = ScanOptions.read(request);
            ofNodes.scan(client, request, reply, options.cursor() == BEFORE_NODES ? rest.from(0) : rest, FIRST_OF_NODES);
            return;
        }
        Request own = request.detached();
        Future<Page> page = servers(places).compose(servers -> scan(own, options, places, servers));
        commands.whenDone(client, own, page, (sameClient, sameRequest, into, found) -> {
            into.array(2);
            into.text(found.cursor());
            KeyspaceCommands.write(into, found.keys().stream().filter(key -> options.pattern().accepts(key, 0, key.length)).toList(), List.of());
        });
    }

    private Future<List<Server>> servers(Places places) {
        return Future.join(places.servers.stream().map(sources::countPrimaries).toList()).map(done -> {
            List<Integer> counts = done.list();
            List<Server> all = new ArrayList<>();
            for (int i = 0; i < counts.size(); i++) {
                for (int primary = 0; primary < counts.get(i); primary++) {
                    all.add(new Server(places.servers.get(i), primary));
                }
            }
            return all;
        });
    }

    private Future<Page> scan(Request request, ScanOptions options, Places places, List<Server> servers) {
        if (servers.size() == 1 && !places.hasOthers) {
            return ask(request, options, servers.get(0), options.cursor());
        }
        int at = (int) (options.cursor() % MAX_SERVERS);
        String next = at + 1 < servers.size() ? Integer.toString(at + 1) : places.hasOthers ? Long.toString(BEFORE_NODES) : "0";
        if (at >= servers.size()) {
            return Future.succeededFuture(new Page(next, List.of()));
        }
        return ask(request, options, servers.get(at), options.cursor() / MAX_SERVERS).compose(page -> {
            long cursor = Long.parseUnsignedLong(page.cursor());
            if (cursor < 0 || cursor >= BEFORE_NODES / MAX_SERVERS) {
                return Future.failedFuture(SourceCommands.refused("with such a pattern, because the server has long cursors; allowed: MATCH "
                        + sources.settings(servers.get(at).source).prefix() + "*"));
            }
            return Future.succeededFuture(new Page(cursor == 0 ? next : Long.toString(cursor * MAX_SERVERS + at), page.keys()));
        });
    }

    private Future<Page> ask(Request request, ScanOptions options, Server server, long cursor) {
        byte[] text = pattern(request);
        List<byte[]> words = new ArrayList<>(List.of(MATCH, patternAt(server.source, options.pattern(), text), COUNT, Long.toString(options.count()).getBytes(StandardCharsets.US_ASCII)));
        String type = options.type();
        if (type != null) {
            words.addAll(List.of(TYPE, type.getBytes(StandardCharsets.UTF_8)));
        }
        return keys.scan(server.source, server.primary, Long.toString(cursor), words);
    }

    // ---- FLUSHDB and FLUSHALL

    /** HTTP services keep what they have, and nodes read it again. */
    private void flush(Client client, Request request, Command command) throws CommandException {
        KeyspaceCommands.checkFlush(request);
        List<Future<Void>> parts = new ArrayList<>();
        for (int i = 0; i < beginnings.size(); i++) {
            String prefix = sources.settings(i).prefix();
            if (!sources.isWritable(i)) {
                parts.add(sources.refreshAll(i, prefix));
            } else if (i != whole) {
                throw SourceCommands.refused("with '" + command.name() + "': that server can have other keys than those that begin with '" + prefix
                        + "'; allowed: SCAN with MATCH, and DEL");
            }
        }
        if (whole != Sources.NONE) {
            parts.add(keys.removeAll(whole));
        }
        commands.whenDone(client, request, Future.join(parts), (sameClient, sameRequest, into, done) -> gate.runPart(sameClient, command, sameRequest, into));
    }
}
