package io.grapevine.redis.values;

import static io.grapevine.redis.command.CommandFlag.ALLOW_OOM;
import static io.grapevine.redis.command.CommandFlag.POPS;

import io.grapevine.cache.SmallHeap;
import io.grapevine.cache.WriteResult;
import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.BatchedHandler;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.PendingWrite;
import io.grapevine.redis.resp.Arguments;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.values.JsonPaths.Path;
import io.grapevine.types.DocumentBudget;
import io.grapevine.types.DocumentNode;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.Json;
import io.grapevine.types.JsonNumbers;
import io.grapevine.types.JsonWriter;
import io.grapevine.types.Write;
import io.grapevine.types.jsonpath.JsonKind;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Commands that change numbers, strings, booleans, arrays and objects where they stand in a JSON document. For one event loop. */
public final class JsonPartCommands {

    private final TypedEntries values;
    private final JsonPaths paths;

    /** Changes one value that a path has found. */
    @FunctionalInterface
    private interface Change {
        DocumentValue apply(DocumentValue document, Write write, DocumentNode node) throws CommandException;
    }

    /** Takes from a value, as it was and as it is, what the answer needs. The nodes themselves would keep each version of the document in memory. */
    @FunctionalInterface
    private interface Result<R> {
        R of(DocumentNode before, DocumentNode after);
    }

    /** What a command wants, and how the error goes on for the old spelling if there is no such value. */
    private enum WantedType {
        NUMBER(" or does not contains a number", JsonKind.NUMBER),
        STRING(" or not a string", JsonKind.TEXT),
        BOOLEAN(" or not a bool", JsonKind.TRUE, JsonKind.FALSE),
        ARRAY(" or not an array", JsonKind.ARRAY);

        private final String otherwise;
        private final List<JsonKind> kinds;

        WantedType(String otherwise, JsonKind... kinds) {
            this.otherwise = otherwise;
            this.kinds = List.of(kinds);
        }
    }

    public JsonPartCommands(TypedEntries values, JsonPaths paths) {
        this.values = values;
        this.paths = paths;
    }

    public void addTo(CommandTable table) {
        table.group("json")
                .add("json.numincrby", 4, Keys.FIRST, Access.READ_WRITE, "Adds to numbers, exactly.", (client, request, reply) -> {
                    BigDecimal amount = number(request, 3);
                    changeNumbers(client, request, reply, (document, write, node) -> document.add(write, node, amount));
                })
                .add("json.nummultby", 4, Keys.FIRST, Access.READ_WRITE, "Multiplies numbers.", (client, request, reply) -> {
                    BigDecimal factor = number(request, 3);
                    changeNumbers(client, request, reply, (document, write, node) -> document.multiply(write, node, factor));
                })
                .add("json.strappend", -3, Keys.FIRST, Access.READ_WRITE, "Appends to strings.",
                        new BatchedHandler(values.cache(), this::pendingAppend, this::strappend))
                .add("json.toggle", 3, Keys.FIRST, Access.READ_WRITE, "Changes true to false, and false to true.", this::toggle)
                .add("json.clear", -2, Keys.FIRST, Access.READ_WRITE, Set.of(ALLOW_OOM), "Empties arrays and objects, and sets numbers to 0.", this::clear)
                .add("json.arrappend", -4, Keys.FIRST, Access.READ_WRITE, "Adds elements to the end of arrays.",
                        JsonPaths.oneLongAtATime(values.cache(), this::arrappend))
                .add("json.arrinsert", -5, Keys.FIRST, Access.READ_WRITE, "Inserts elements into arrays.",
                        JsonPaths.oneLongAtATime(values.cache(), this::arrinsert))
                .add("json.arrpop", -2, Keys.FIRST, Access.READ_WRITE, Set.of(POPS), "Removes an element of arrays, and returns it.", this::arrpop)
                .add("json.arrtrim", 5, Keys.FIRST, Access.READ_WRITE, Set.of(ALLOW_OOM), "Removes the elements of arrays outside a range.", this::arrtrim);
    }

    // ---- for all of them

    /**
     * Changes the values of the wanted type that a path finds.
     *
     * @param added what it writes to each of them, so that too much is refused before the work
     * @return one for each value that it finds; null for those of other types
     */
    private <R> List<@Nullable R> change(Consumer<WriteResult> onWrite, byte[] key, Path path, WantedType wanted, List<Json> added, Change change,
            Result<R> result) {
        List<@Nullable R> all = new ArrayList<>();
        boolean fromBehind = wanted == WantedType.ARRAY;
        values.change(onWrite, key, DocumentValue.EMPTY, (document, write) -> {
            DocumentNode root = document.root();
            if (root == null) {
                throw new CommandException(JsonPaths.NO_KEY);
            }
            List<DocumentNode> found = new ArrayList<>(path.all(root));
            int places = (int) found.stream().filter(node -> wanted.kinds.contains(node.kind())).count();
            DocumentBudget budget = SmallHeap.documentBudget();
            for (Json value : added) {
                budget = JsonPaths.spend(budget, value, places);
            }
            if (fromBehind) {
                // Arrays in others first, before those lose them.
                Collections.reverse(found);
            }
            DocumentValue changed = document;
            boolean isFound = false;
            for (DocumentNode node : found) {
                DocumentNode before = changed.now(node);
                boolean fits = before != null && wanted.kinds.contains(before.kind());
                isFound |= fits;
                changed = before != null && fits ? change.apply(changed, write, before) : changed;
                DocumentNode after = changed.now(node);
                all.add(before != null && fits && after != null ? result.of(before, after) : null);
            }
            if (path.isOld() && !isFound) {
                throw path.missing(wanted.otherwise);
            }
            return changed;
        });
        if (fromBehind) {
            Collections.reverse(all);
        }
        return all;
    }

    /** The old spelling answers with the value that was changed last. */
    static <R> void answer(Reply reply, Path path, List<@Nullable R> all, Consumer<R> answer) {
        if (!path.isOld()) {
            reply.array(all.size());
        }
        R last = null;
        for (R one : all) {
            last = one == null ? last : one;
            if (!path.isOld()) {
                answer(reply, one, answer);
            }
        }
        if (path.isOld()) {
            answer(reply, last, answer);
        }
    }

    private static <R> void answer(Reply reply, @Nullable R one, Consumer<R> answer) {
        if (one == null) {
            reply.none();
        } else {
            answer.accept(one);
        }
    }

    // ---- numbers, strings and booleans

    private static BigDecimal number(Request request, int index) throws CommandException {
        Json value = JsonPaths.json(request, index);
        if (value.kind() != JsonKind.NUMBER) {
            throw new CommandException("ERR expected a number");
        }
        BigDecimal number = value.number();
        // A document takes the scale 0 for an integer.
        return number.scale() == 0 && !JsonNumbers.isInteger(value.text()) ? number.setScale(1, RoundingMode.UNNECESSARY) : number;
    }

    private void changeNumbers(Client client, Request request, Reply reply, Change change) throws CommandException {
        Path path = reply.isResp3() ? paths.read(request, 2).withAllAnswers() : paths.read(request, 2);
        List<byte @Nullable []> all = change(Entries.writesOf(client), request.key(1), path, WantedType.NUMBER, List.of(), change,
                (before, after) -> after.text());
        if (reply.isResp3()) {
            answer(reply, path, all, number -> {
                String text = new String(number, StandardCharsets.ISO_8859_1);
                if (text.endsWith(".0")) {
                    reply.decimal(text.substring(0, text.length() - 2));
                } else {
                    JsonReadCommands.writeNumber(number, reply);
                }
            });
        } else if (path.isOld()) {
            answer(reply, path, all, reply::bytes);
        } else {
            JsonWriter text = new JsonWriter(64);
            text.add('[');
            for (byte[] one : all) {
                text.raw(one == null ? Json.NULL.text() : one);
                text.add(',');
            }
            text.close(']');
            reply.bytes(text.bytes());
        }
    }

    private void strappend(Client client, Request request, Reply reply) throws CommandException {
        Path path = appendPath(request);
        byte[] text = appendedText(request);
        answer(reply, path, append(Entries.writesOf(client), request.key(1), path, text), reply::number);
    }

    private @Nullable PendingWrite pendingAppend(Client client, Request request) throws CommandException {
        Path path = appendPath(request);
        if (!path.path().isSingular() || JsonPaths.isLong(request)) {
            return null;
        }
        byte[] text = appendedText(request);
        byte[] key = request.key(1);
        return new PendingAppend(key, path, text, (onWrite, all) -> append(onWrite, key, path, all));
    }

    private Path appendPath(Request request) throws CommandException {
        Arguments.checkArity(request, 4, "json.strappend");
        return paths.readOrRoot(request, request.count() == 4 ? 2 : 4);
    }

    private static byte[] appendedText(Request request) throws CommandException {
        Json value = JsonPaths.json(request, request.count() - 1);
        if (value.kind() != JsonKind.TEXT) {
            throw new CommandException("WRONGTYPE expected a JSON string, in quotes");
        }
        return value.text();
    }

    private List<@Nullable Long> append(Consumer<WriteResult> onWrite, byte[] key, Path path, byte[] text) {
        return change(onWrite, key, path, WantedType.STRING, List.of(Json.string(text)), (document, write, node) -> document.append(write, node, text),
                (before, after) -> (long) after.textLength());
    }

    private void toggle(Client client, Request request, Reply reply) throws CommandException {
        Path path = paths.read(request, 2);
        List<@Nullable Boolean> all = change(Entries.writesOf(client), request.key(1), path, WantedType.BOOLEAN, List.of(),
                (document, write, node) -> document.set(write, node, node.kind() == JsonKind.TRUE ? Json.FALSE : Json.TRUE),
                        (before, after) -> after.kind() == JsonKind.TRUE);
        answer(reply, path, all, path.isOld() ? isTrue -> reply.text(isTrue.toString()) : reply::flag);
    }

    private void clear(Client client, Request request, Reply reply) throws CommandException {
        Arguments.checkArity(request, 3, "json.clear");
        Path path = paths.readOrRoot(request, 2);
        List<DocumentNode> cleared = new ArrayList<>();
        values.change(client, request, DocumentValue.EMPTY, (document, write) -> {
            DocumentNode root = document.root();
            if (root == null) {
                throw new CommandException(JsonPaths.NO_KEY);
            }
            DocumentValue rest = document;
            for (DocumentNode found : path.all(root)) {
                DocumentNode node = rest.now(found);
                DocumentValue before = rest;
                if (node != null && node.size() > 0) {
                    rest = rest.clear(write, node);
                } else if (node != null && node.kind() == JsonKind.NUMBER && !node.isSame(Json.ZERO)) {
                    rest = rest.set(write, node, Json.ZERO);
                }
                if (rest != before) {
                    cleared.add(found);
                }
            }
            return rest;
        });
        reply.number(cleared.size());
    }

    // ---- arrays

    private static List<Json> elements(Request request, int from) throws CommandException {
        Arguments.checkCount(request.count() - from, "elements");
        List<Json> elements = new ArrayList<>(request.count() - from);
        DocumentBudget budget = SmallHeap.documentBudget();
        for (int i = from; i < request.count(); i++) {
            Json element = JsonPaths.json(request, i);
            budget = JsonPaths.spend(budget, element, 1);
            elements.add(element);
        }
        return elements;
    }

    private void changeArrays(Client client, Request request, Reply reply, List<Json> added, Change change) throws CommandException {
        Path path = paths.read(request, 2);
        answer(reply, path, change(Entries.writesOf(client), request.key(1), path, WantedType.ARRAY, added, change, (before, after) -> (long) after.size()),
                reply::number);
    }

    private void arrappend(Client client, Request request, Reply reply) throws CommandException {
        List<Json> elements = elements(request, 3);
        changeArrays(client, request, reply, elements, (document, write, array) -> document.insert(write, array, array.size(), elements));
    }

    private void arrinsert(Client client, Request request, Reply reply) throws CommandException {
        long index = request.integer(3);
        List<Json> elements = elements(request, 4);
        changeArrays(client, request, reply, elements, (document, write, array) -> {
            long at = index < 0 ? array.size() + index : index;
            if (at < 0 || at > array.size()) {
                throw new CommandException("ERR index out of bounds");
            }
            return document.insert(write, array, (int) at, elements);
        });
    }

    private void arrpop(Client client, Request request, Reply reply) throws CommandException {
        Arguments.checkArity(request, 4, "json.arrpop");
        Path path = paths.readOrRoot(request, 2);
        long index = request.count() > 3 ? request.integer(3) : -1;
        answer(reply, path, change(Entries.writesOf(client), request.key(1), path, WantedType.ARRAY, List.of(), (document, write, array) -> {
            DocumentNode popped = popped(array, index);
            return popped == null ? document : document.remove(write, popped);
        }, (before, after) -> {
            // An empty array answers with nothing, also if it comes last in the old spelling.
            DocumentNode popped = popped(before, index);
            return popped == null ? new byte[0] : popped.json();
        }), json -> reply.value(json.length == 0 ? null : json));
    }

    /** An index beyond one of the ends stands for the element there. */
    private static @Nullable DocumentNode popped(DocumentNode array, long index) {
        long size = array.size();
        return array.element((int) Math.min(size - 1, Math.max(0, index < 0 ? size + index : index)));
    }

    private void arrtrim(Client client, Request request, Reply reply) throws CommandException {
        long start = request.integer(3);
        long stop = request.integer(4);
        changeArrays(client, request, reply, List.of(), (document, write, array) -> {
            long size = array.size();
            long first = Math.max(0, start < 0 ? size + start : start);
            long last = Math.min(size - 1, stop < 0 ? size + stop : stop);
            if (first > last) {
                return document.clear(write, array);
            }
            return document.remove(write, array, (int) last + 1, (int) size).remove(write, array, 0, (int) first);
        });
    }
}
