package io.grapevine.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Entries like web sessions, with values of 150 to 350 bytes that change with each write, or like cached pages, whose
 * values have one size and nothing in common. Each key belongs to one connection of a {@link CheckedLoad}, so every read has to return exactly the value that was written last.
 */
final class WebSessions {

    private static final int LEAST_VALUE_BYTES = 150;
    private static final int MOST_VALUE_BYTES = 350;
    private static final int SAMPLED_KEYS = 100;
    /** Only ends a fill that would never end. */
    private static final int MAX_FILL_SECONDS = 3_600;

    /** Pages have at most so many keys, and fewer if they would take more than {@link #MAX_PAGES_BYTES}. */
    private static final int MAX_PAGE_COUNT = 500;

    private static final int MAX_PAGES_BYTES = 10_000_000;
    /** Each page is a part of these random letters. */
    private static final String LETTERS = new SplittableRandom(2)
            .ints(8 << 20, 'a', 'z' + 1)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
            .toString();

    private final HttpCopies copies;
    /** 0 for sessions. */
    private final int pageBytes;

    private final long[] counts;
    private final String[] keys;
    private final String[] values;
    private final SplittableRandom random = new SplittableRandom(1);
    private long writeCount;
    private int lastWritten;

    /**
     * Writes all entries, and waits until the servers have them.
     *
     * @param count at least {@link CheckedLoad#CONNECTIONS}
     */
    WebSessions(HttpCopies copies, String prefix, int count) throws IOException {
        this(copies, prefix, count, 0);
    }

    /** Writes pages of up to 1 MiB. */
    static WebSessions ofSize(HttpCopies copies, int bytes) throws IOException {
        int count = Math.max(CheckedLoad.CONNECTIONS, Math.min(MAX_PAGE_COUNT, MAX_PAGES_BYTES / bytes));
        return new WebSessions(copies, "page-" + bytes + "-", count, bytes);
    }

    WebSessions(HttpCopies copies, String prefix, int count, int pageBytes) throws IOException {
        this.copies = copies;
        this.pageBytes = pageBytes;
        this.counts = new long[count];
        this.keys =
                IntStream.range(0, count).mapToObj(number -> prefix + number).toArray(String[]::new);
        this.values = new String[count];
        int[] next = IntStream.range(0, CheckedLoad.CONNECTIONS).toArray();
        CheckedLoad.Script fill = connection -> {
            int number = next[connection];
            next[connection] += CheckedLoad.CONNECTIONS;
            return number < count ? write(number) : null;
        };
        CheckedLoad.closedLoop(copies.endpoint(0), fill, MAX_FILL_SECONDS);
        awaitReplicated();
    }

    HttpCopies copies() {
        return copies;
    }

    /** Reads and writes of random keys. */
    CheckedLoad.Script mix(int writePercent) {
        return connection -> {
            int number = chooseOwn(connection);
            return random.nextInt(100) < writePercent ? write(number) : copies.get(keys[number], values[number]);
        };
    }

    CheckedLoad.Script renewals(ServiceCalls calls) {
        return connection -> {
            int number = chooseOwn(connection);
            return calls.readAndRenew(keys[number], values[number]);
        };
    }

    /** Additions to a counter for each key. */
    CheckedLoad.Script additions(ServiceCalls calls) {
        return connection -> {
            int number = chooseOwn(connection);
            return calls.count("count-" + keys[number], ++counts[number]);
        };
    }

    /** Reads of so many random keys at once. */
    CheckedLoad.Script batches(ServiceCalls calls, int size) {
        return connection -> {
            List<String> asked = new ArrayList<>(size);
            List<String> expected = new ArrayList<>(size);
            for (int i = 0; i < size; i++) {
                int number = random.nextInt(keys.length);
                asked.add(keys[number]);
                expected.add(values[number]);
            }
            return calls.getAll(asked, expected);
        };
    }

    private int chooseOwn(int connection) {
        int ownCount = (keys.length - connection - 1) / CheckedLoad.CONNECTIONS + 1;
        return connection + CheckedLoad.CONNECTIONS * random.nextInt(ownCount);
    }

    private HttpCall write(int number) {
        values[number] = pageBytes == 0 ? nextSession(number) : nextPage();
        lastWritten = number;
        return copies.put(keys[number], values[number]);
    }

    private String nextSession(int number) {
        String unique = keys[number] + "-" + writeCount++ + "-";
        int bytes = LEAST_VALUE_BYTES + number % (MOST_VALUE_BYTES - LEAST_VALUE_BYTES + 1);
        return unique + "v".repeat(bytes - unique.length());
    }

    private String nextPage() {
        int from = random.nextInt(LETTERS.length() - pageBytes);
        return LETTERS.substring(from, from + pageBytes);
    }

    /** Waits until all servers have the last write, so that a replica that lags has done its work. */
    void awaitLastWrite() {
        copies.await(
                "all servers have the last write",
                () -> IntStream.range(0, HttpCopies.SERVERS).allMatch(this::hasLastWrite));
    }

    /** Whether a server has the value of the last write, whether that was acknowledged or not. */
    boolean hasLastWrite(int server) {
        return copies.has(server, keys[lastWritten], values[lastWritten]);
    }

    /** Waits until all servers have the last write, and the current values of a sample of the keys. */
    void awaitReplicated() {
        int[] sample = random.ints(SAMPLED_KEYS, 0, keys.length).toArray();
        copies.await(
                "all servers have the values that were written last",
                () -> IntStream.range(0, HttpCopies.SERVERS)
                        .allMatch(server -> hasLastWrite(server)
                                && IntStream.of(sample)
                                        .allMatch(number -> copies.has(server, keys[number], values[number]))));
    }
}
