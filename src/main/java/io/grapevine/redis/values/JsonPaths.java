package io.grapevine.redis.values;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.SmallHeap;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.types.DocumentBudget;
import io.grapevine.types.DocumentNode;
import io.grapevine.types.DocumentTree;
import io.grapevine.types.InvalidJsonException;
import io.grapevine.types.Json;
import io.grapevine.types.JsonNumbers;
import io.grapevine.types.JsonWriter;
import io.grapevine.types.jsonpath.JsonKind;
import io.grapevine.types.jsonpath.JsonPath;
import io.grapevine.types.jsonpath.JsonPathException;
import io.grapevine.types.jsonpath.Work;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The paths of JSON commands, and what they find. Keeps those that were used last. For one event loop. */
public final class JsonPaths {

    static final String NO_KEY = "ERR could not perform this operation on a key that doesn't exist";

    /** More are refused: all are read or written while other clients wait. */
    private static final int MAX_MATCHES = 100_000;
    private static final int PLACES = 256;
    private static final int MAX_KEPT_WEIGHT = 256;
    /** The most that the different paths of one command {@linkplain JsonPath#weight weigh}. */
    private static final int MAX_WEIGHT = 500_000;
    private static final Path OLD_ROOT = of(".");

    private final @Nullable Path[] kept = new Path[PLACES];

    /** A path as a client has written it. */
    static final class Path {

        private final byte[] bytes;
        private final JsonPath path;
        private final boolean isOld;

        Path(byte[] bytes, JsonPath path) {
            this(bytes, path, path.isOldSpelling());
        }

        private Path(byte[] bytes, JsonPath path, boolean isOld) {
            this.bytes = bytes;
            this.path = path;
            this.isOld = isOld;
        }

        /** The same path with one answer for each value that it finds. */
        Path withAllAnswers() {
            return isOld ? new Path(bytes, path, false) : this;
        }

        /** What the client has written; not a copy. */
        byte[] bytes() {
            return bytes;
        }

        JsonPath path() {
            return path;
        }

        /** Whether it has one answer, and not one for each value that it finds. */
        boolean isOld() {
            return isOld;
        }

        /** All values that it finds in a document. */
        List<DocumentNode> all(DocumentNode root) throws CommandException {
            return all(root, new Work());
        }

        /** @param work of all searches of the command */
        List<DocumentNode> all(DocumentNode root, Work work) throws CommandException {
            if (path.isSingular()) {
                DocumentNode found = first(root, work);
                return found == null ? List.of() : List.of(found);
            }
            try {
                return path.nodes(DocumentTree.TREE, root, MAX_MATCHES, work);
            } catch (JsonPathException e) {
                throw refused(e);
            }
        }

        @Nullable DocumentNode first(DocumentNode root, Work work) throws CommandException {
            try {
                return path.first(DocumentTree.TREE, root, work);
            } catch (JsonPathException e) {
                throw refused(e);
            }
        }

        /** @param otherwise such as {@code or not an array}; may be empty */
        CommandException missing(String otherwise) {
            return new CommandException("ERR Path '" + new String(bytes, StandardCharsets.UTF_8) + "' does not exist" + otherwise);
        }
    }

    private static CommandException refused(JsonPathException why) {
        return new CommandException("ERR " + why.getMessage());
    }

    /** Counts work of a command that takes as long as a look at so many values. */
    static void count(Work work, long values) throws CommandException {
        try {
            work.look(values);
        } catch (JsonPathException e) {
            throw refused(e);
        }
    }

    /** As {@link DocumentBudget#plus(Json, int)}, with the error for the client. */
    static DocumentBudget spend(DocumentBudget budget, Json value, int places) throws CommandException {
        try {
            return budget.plus(value, places);
        } catch (IllegalArgumentException e) {
            throw new CommandException("ERR " + e.getMessage());
        }
    }

    /** As {@link JsonWriter#answer}, with the error for the client. */
    static byte[] answer(JsonWriter.Body<CommandException> body) throws CommandException {
        try {
            return JsonWriter.answer(Reply.MAX_BYTES, body);
        } catch (IllegalArgumentException e) {
            throw new CommandException("ERR " + e.getMessage());
        }
    }

    /** Refuses an answer with several texts, before any of them takes memory, if they are too long together. */
    static void checkAnswer(JsonWriter.Body<CommandException> body) throws CommandException {
        try {
            JsonWriter.check(Reply.MAX_BYTES, body);
        } catch (IllegalArgumentException e) {
            throw new CommandException("ERR " + e.getMessage());
        }
    }

    private static Path of(String text) {
        try {
            return new Path(text.getBytes(StandardCharsets.UTF_8), JsonPath.parseForRedis(text));
        } catch (JsonPathException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Reads an argument that may be missing: then it is the whole document, as one answer. */
    Path readOrRoot(Request request, int index) throws CommandException {
        return index < request.count() ? read(request, index) : OLD_ROOT;
    }

    Path read(Request request, int index) throws CommandException {
        byte[] bytes = request.copy(index);
        int place = Arrays.hashCode(bytes) * 0x9e3779b9 >>> Integer.SIZE - 8;
        Path known = kept[place];
        if (known != null && Arrays.equals(known.bytes, bytes)) {
            return known;
        }
        try {
            Path path = new Path(bytes, JsonPath.parseForRedis(new String(bytes, StandardCharsets.UTF_8)));
            kept[place] = path.path.weight() > MAX_KEPT_WEIGHT ? known : path;
            return path;
        } catch (JsonPathException e) {
            throw refused(e);
        }
    }

    /** Reads the arguments at these indexes. */
    List<Path> read(Request request, List<Integer> indexes) throws CommandException {
        List<Path> all = new ArrayList<>(indexes.size());
        Set<Path> different = new HashSet<>();
        int weight = 0;
        for (int index : indexes) {
            Path path = read(request, index);
            weight += different.add(path) ? path.path.weight() : 0;
            if (weight > MAX_WEIGHT) {
                throw new CommandException("ERR the paths of the command are too long together; allowed: at most " + MAX_WEIGHT
                        + " characters, fewer with regular expressions");
            }
            all.add(path);
        }
        return all;
    }

    static boolean isLong(Request request) {
        return request.totalLength() > Json.LONG_TEXT_BYTES;
    }

    /** Runs a command with {@linkplain Json#LONG_TEXT_BYTES long texts} under the node's lock from its start. */
    static Command.Handler oneLongAtATime(ByteKeyCache cache, Command.Handler handler) {
        return (client, request, reply) -> {
            if (!isLong(request)) {
                handler.run(client, request, reply);
                return;
            }
            CommandException refusal = cache.<@Nullable CommandException>atomically(() -> {
                try {
                    handler.run(client, request, reply);
                    return null;
                } catch (CommandException e) {
                    return e;
                }
            });
            if (refusal != null) {
                throw refusal;
            }
        };
    }

    /** Reads a JSON value that a client has sent. */
    static Json json(Request request, int index) throws CommandException {
        try {
            return Json.read(request.copy(index), SmallHeap.maxJsonValues());
        } catch (InvalidJsonException e) {
            throw new CommandException("ERR " + e.getMessage());
        }
    }

    /** The name that Redis has for the type of a value. */
    static String typeName(DocumentNode node) {
        return switch (node.kind()) {
            case TRUE, FALSE -> "boolean";
            case NUMBER -> JsonNumbers.isInteger(node.text()) ? "integer" : "number";
            case TEXT -> "string";
            default -> node.kind().name().toLowerCase(Locale.ROOT);
        };
    }

    /** The error for a value that a command cannot use. */
    static CommandException wrongType(JsonKind wanted, DocumentNode found) {
        String name = wanted == JsonKind.TEXT ? "string" : wanted.name().toLowerCase(Locale.ROOT);
        return new CommandException("WRONGTYPE wrong type of path value - expected " + name + " but found " + typeName(found));
    }
}
