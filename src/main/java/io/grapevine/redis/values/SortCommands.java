package io.grapevine.redis.values;

import static io.grapevine.redis.command.CommandFlag.DANGEROUS;
import static io.grapevine.redis.command.CommandFlag.LEADER_ONLY;
import static io.grapevine.redis.command.CommandFlag.PATTERN_OPTIONS;
import static io.grapevine.redis.command.CommandFlag.RETURNS_VALUES;
import static io.grapevine.redis.command.CommandFlag.STORE_OPTION;

import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.CommandTable;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Doubles;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.redis.resp.TypedErrors;
import io.grapevine.redis.resp.UncheckedCommandException;
import io.grapevine.redis.resp.WorkingMemory;
import io.grapevine.types.ListValue;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.TypedValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** SORT and SORT_RO. For one event loop. */
public final class SortCommands {

    /** How many elements and values one command may look at. It takes up to a second, in which other clients of the event loop wait. */
    private static final int MAX_VALUES = 1_000_000;
    private static final byte[] NOTHING = {};

    private final Entries entries;
    private final SetEntries sets;

    /** An element, and by what it is sorted: a number or a text. */
    private static final class Item {

        static final Comparator<Item> BY_NUMBER = Comparator.<Item>comparingDouble(item -> item.number).thenComparing(item -> item.element, Arrays::compareUnsigned);
        static final Comparator<Item> BY_TEXT = Comparator.comparing(item -> item.text, Comparator.nullsFirst(Arrays::compareUnsigned));

        final byte[] element;
        double number;
        byte @Nullable [] text;

        Item(byte[] element) {
            this.element = element;
        }
    }

    private static final class Options {
        boolean descending;
        boolean alphabetic;
        long start;
        long count = -1;
        /** The position of the key to store the result in; 0 to return it. */
        int storeAt;
        @Nullable SortPattern by;
        final List<SortPattern> get = new ArrayList<>();
    }

    public SortCommands(Entries entries, SetEntries sets) {
        this.entries = entries;
        this.sets = sets;
    }

    public void addTo(CommandTable table) {
        table.group("generic")
                .add("sort", -2, Keys.FIRST, Access.COPY, Set.of(RETURNS_VALUES, STORE_OPTION, PATTERN_OPTIONS, DANGEROUS),
                        "Sorts the elements of a list or a set, and may store them.",
                        (client, request, reply) -> sort(client, request, reply, true))
                .add("sort_ro", -2, Keys.FIRST, Access.READ, Set.of(PATTERN_OPTIONS, LEADER_ONLY, DANGEROUS), "Sorts the elements of a list or a set.",
                        (client, request, reply) -> sort(client, request, reply, false));
    }

    private static Options options(Client client, Request request, boolean mayStore) throws CommandException {
        Options options = new Options();
        for (int i = 2; i < request.count(); i++) {
            int more = request.count() - 1 - i;
            if (request.is(i, "asc") || request.is(i, "desc")) {
                options.descending = request.is(i, "desc");
            } else if (request.is(i, "alpha")) {
                options.alphabetic = true;
            } else if (request.is(i, "limit") && more >= 2) {
                options.start = request.integer(++i);
                options.count = request.integer(++i);
            } else if (request.is(i, "store") && more >= 1 && mayStore) {
                options.storeAt = ++i;
                client.access().checkWrite(request.database(), request.keyBytes(i), "sort");
            } else if (request.is(i, "by") && more >= 1) {
                options.by = pattern(client, request, ++i);
            } else if (request.is(i, "get") && more >= 1) {
                options.get.add(pattern(client, request, ++i));
            } else {
                throw CommandException.syntax();
            }
        }
        return options;
    }

    /** The client has to be allowed to read all keys that the pattern can name. */
    private static SortPattern pattern(Client client, Request request, int index) throws CommandException {
        SortPattern pattern = new SortPattern(request.copy(index));
        byte[] prefix = pattern.prefix();
        if (prefix != null) {
            client.access().checkRead(request.database(), prefix, "sort");
        }
        return pattern;
    }

    private void sort(Client client, Request request, Reply reply, boolean mayStore) throws CommandException {
        Options options = options(client, request, mayStore);
        byte[] from = request.key(1);
        if (options.storeAt == 0) {
            List<byte @Nullable []> sorted = sets.readAll(() -> sorted(from, request.database(), options));
            ElementReplies.check(sorted.stream().mapToLong(value -> value == null ? 0 : value.length).sum());
            reply.array(sorted.size());
            sorted.forEach(reply::value);
            return;
        }
        byte[] to = request.key(options.storeAt);
        reply.number(sets.write(() -> {
            List<byte[]> values = new ArrayList<>();
            for (byte[] value : sorted(from, request.database(), options)) {
                values.add(value == null ? NOTHING : value);
            }
            return sets.store(client, to, ListValue.of(sets.toStore(values, value -> value.length)));
        }));
    }

    private List<byte @Nullable []> sorted(byte[] key, int database, Options options) throws CommandException {
        WorkingMemory memory = sets.memory();
        List<byte[]> elements = read(key, memory);
        if ((long) elements.size() * (1 + options.get.size() + (options.by == null ? 0 : 1)) > MAX_VALUES) {
            throw new CommandException("ERR there are " + elements.size() + " elements to sort; allowed: " + MAX_VALUES + " together with the values of BY and GET");
        }
        elements = inOrder(elements, database, options, memory);
        int size = elements.size();
        int start = (int) Math.min(Math.max(options.start, 0), size);
        int end = options.count < 0 ? size : (int) Math.min(size, start + Math.min(options.count, size));
        List<byte @Nullable []> values = new ArrayList<>();
        for (byte[] element : elements.subList(start, end)) {
            if (options.get.isEmpty()) {
                values.add(element);
            }
            for (SortPattern wanted : options.get) {
                values.add(find(wanted, database, element, memory));
            }
        }
        return values;
    }

    private byte @Nullable [] find(SortPattern pattern, int database, byte[] element, WorkingMemory memory) throws CommandException {
        byte[] value = pattern.find(entries, database, element);
        memory.add(1, WorkingMemory.LISTED_BYTES, value == null ? 0 : value.length);
        return value;
    }

    private List<byte[]> inOrder(List<byte[]> elements, int database, Options options, WorkingMemory memory) throws CommandException {
        SortPattern by = options.by;
        if (by != null && by.prefix() == null) {
            // Whoever names the same key for all elements wants them as they are.
            if (options.descending) {
                Collections.reverse(elements);
            }
            return elements;
        }
        List<Item> items = new ArrayList<>(elements.size());
        for (byte[] element : elements) {
            Item item = new Item(element);
            item.text = by == null ? element : find(by, database, element, memory);
            item.number = options.alphabetic || item.text == null ? 0 : number(item.text);
            items.add(item);
        }
        Comparator<Item> order = options.alphabetic ? Item.BY_TEXT : Item.BY_NUMBER;
        items.sort(options.descending ? order.reversed() : order);
        return items.stream().map(item -> item.element).toList();
    }

    private static double number(byte[] text) throws CommandException {
        Double number = Doubles.parseScore(new String(text, StandardCharsets.ISO_8859_1));
        if (number == null) {
            throw new CommandException("ERR One or more scores can't be converted into double");
        }
        return number;
    }

    /** The elements of a list, a set or a sorted set. */
    private List<byte[]> read(byte[] key, WorkingMemory memory) throws CommandException {
        var entry = entries.shown(key);
        TypedValue value = entry == null ? ListValue.EMPTY : entry.typedValue();
        if (value instanceof ListValue || value instanceof SetValue || value instanceof SortedSetValue) {
            memory.add(value.size(), 2 * WorkingMemory.LISTED_BYTES, value.mostEncodedBytes());
        }
        return switch (value) {
            case ListValue list -> list.range(0, list.size());
            case SetValue set -> SetEntries.elements(set);
            case SortedSetValue sorted -> {
                List<byte[]> members = new ArrayList<>(sorted.size());
                sorted.visit(0, sorted.size(), (member, score) -> members.add(member));
                yield members;
            }
            case null, default -> throw new UncheckedCommandException(TypedErrors.wrongType());
        };
    }
}
