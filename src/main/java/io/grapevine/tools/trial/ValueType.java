package io.grapevine.tools.trial;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The types of values, with the commands that treat each of them as a set of numbered elements with a TTL. */
enum ValueType {
    STRING,
    /** Each element is one bit of the number. */
    COUNTER,
    HASH,
    /** The fields get the TTL, and the hash ends with the last of them. */
    HASH_FIELDS,
    /** The fields get the TTL, and another field keeps the hash alive. */
    HASH_FIELDS_BESIDE_ANOTHER,
    SET,
    SORTED_SET,
    LIST,
    STREAM,
    HYPERLOGLOG,
    BLOOM_FILTER,
    DOCUMENT;

    /** Elements are numbered from 1 up to this. */
    static final int MAX_ELEMENT = 24;
    /** Stands for content that cannot be told from a reply. */
    static final int UNNAMED_ELEMENT = 0;

    private static final Pattern ELEMENT = Pattern.compile("e(\\d{1,2})");

    static ValueType draw(SplittableRandom random) {
        return values()[random.nextInt(values().length)];
    }

    /** Whether an element that is added later has no TTL, whatever the others have. */
    boolean hasTtlPerElement() {
        return this == HASH_FIELDS || this == HASH_FIELDS_BESIDE_ANOTHER;
    }

    /** Adds an element, and creates the value if there is none. */
    List<String> add(String key, int element) {
        String name = name(element);
        return switch (this) {
            case STRING -> List.of("APPEND", key, name);
            case COUNTER -> List.of("INCRBY", key, Long.toString(1L << element));
            case HASH, HASH_FIELDS -> List.of("HSET", key, name, "1");
            case HASH_FIELDS_BESIDE_ANOTHER -> List.of("HSET", key, name, "1", "stays", "1");
            case SET -> List.of("SADD", key, name);
            case SORTED_SET -> List.of("ZADD", key, "1", name);
            case LIST -> List.of("RPUSH", key, name);
            case STREAM -> List.of("XADD", key, "*", name, "1");
            case HYPERLOGLOG -> List.of("PFADD", key, name);
            case BLOOM_FILTER -> List.of("BF.ADD", key, name);
            case DOCUMENT -> List.of("JSON.MERGE", key, "$", "{\"" + name + "\":1}");
        };
    }

    /** Gives the elements a TTL. The reply has a 0 or a -2 if some of them are gone. */
    List<String> expire(String key, Set<Integer> elements, long millis) {
        if (!hasTtlPerElement()) {
            return List.of("PEXPIRE", key, Long.toString(millis));
        }
        return withNames(List.of("HPEXPIRE", key, Long.toString(millis), "FIELDS", Integer.toString(elements.size())),
                elements);
    }

    /** Over HTTP, a {@code GET} may be stale even for a strong key, so strings are read with {@code MGET}. */
    List<String> read(String key) {
        return switch (this) {
            case STRING, COUNTER -> List.of("MGET", key);
            case HASH, HASH_FIELDS, HASH_FIELDS_BESIDE_ANOTHER -> List.of("HKEYS", key);
            case SET -> List.of("SMEMBERS", key);
            case SORTED_SET -> List.of("ZRANGE", key, "0", "-1");
            case LIST -> List.of("LRANGE", key, "0", "-1");
            case STREAM -> List.of("XRANGE", key, "-", "+");
            case HYPERLOGLOG -> List.of("PFCOUNT", key);
            case BLOOM_FILTER -> withNames(List.of("BF.MEXISTS", key), where(element -> true));
            case DOCUMENT -> List.of("JSON.GET", key);
        };
    }

    /**
     * The elements in the reply to {@link #read}.
     *
     * @param expected for a HyperLogLog, which tells only how many it has
     */
    Set<Integer> elements(Reply reply, Set<Integer> expected) {
        String text = flatten(reply);
        return switch (this) {
            case COUNTER -> text.matches("\\d{0,18}") ? bits(Long.parseLong("0" + text)) : Set.of(UNNAMED_ELEMENT);
            case HYPERLOGLOG -> text.matches("\\d{1,9}") ? counted(Integer.parseInt(text), expected)
                    : Set.of(UNNAMED_ELEMENT);
            case BLOOM_FILTER -> where(element -> element <= reply.items().size()
                    && reply.items().get(element - 1).text().equals("1"));
            case STRING, HASH, HASH_FIELDS, HASH_FIELDS_BESIDE_ANOTHER, SET, SORTED_SET, LIST, STREAM, DOCUMENT ->
                    ELEMENT.matcher(text).results().map(match -> Integer.valueOf(match.group(1)))
                            .collect(Collectors.toCollection(TreeSet::new));
        };
    }

    private static Set<Integer> bits(long number) {
        Set<Integer> elements = where(element -> (number >> element & 1) == 1);
        if (number != elements.stream().mapToLong(element -> 1L << element).sum()) {
            elements.add(UNNAMED_ELEMENT);
        }
        return elements;
    }

    private static Set<Integer> counted(int count, Set<Integer> expected) {
        Set<Integer> elements = expected.stream().sorted().limit(count).collect(Collectors.toCollection(TreeSet::new));
        if (count > expected.size()) {
            elements.add(UNNAMED_ELEMENT);
        }
        return elements;
    }

    private static Set<Integer> where(IntPredicate test) {
        return IntStream.rangeClosed(1, MAX_ELEMENT).filter(test).boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String flatten(Reply reply) {
        return reply.text() + reply.items().stream().map(ValueType::flatten).collect(Collectors.joining(" "));
    }

    private static List<String> withNames(List<String> first, Set<Integer> elements) {
        List<String> words = new ArrayList<>(first);
        elements.forEach(element -> words.add(name(element)));
        return words;
    }

    private static String name(int element) {
        return "e" + element;
    }
}
