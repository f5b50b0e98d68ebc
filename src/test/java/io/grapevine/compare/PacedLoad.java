package io.grapevine.compare;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Sends {@code GET} and {@code SET} on a fixed schedule, whether earlier requests are answered or not. Latency counts from the time at which a request was due, so a
 * pause of a server shows in all requests that it delays.
 *
 * @param ports the connections use them in turn
 * @param replicas each {@code SET} is followed by a {@code WAIT} for so many; 0 for no {@code WAIT}
 * @param keys how many there are, with the names that redis-benchmark makes of {@link #KEY}
 */
record PacedLoad(List<Integer> ports, int replicas, int keys, int perSecond, int writePercent) {

    static final String KEY = "key:__rand_int__";

    private static final int CONNECTIONS = 32;
    private static final int KEY_DIGITS = 12;
    private static final long SILENCE_NANOS = 30_000_000_000L;

    /** The latencies of one kind of request, in ascending order. */
    static final class Latencies {

        private final long[] nanos;

        private Latencies(long[] nanos) {
            this.nanos = nanos;
        }

        double millis(double quantile) {
            return nanos.length == 0 ? 0 : nanos[(int) (quantile * nanos.length)] / 1e6;
        }
    }

    /** @param readsByServer in the order of the ports */
    record Result(int requests, Latencies reads, Latencies writes, List<Latencies> readsByServer) {}

    /** One connection. Request number n goes to connection n modulo their count, so the order of the replies tells which request they answer. */
    private static final class Client {
        final SocketChannel channel;
        int request;
        int replyCount;
        /** The first two bytes of the line that is being read, and how many bytes it has so far. */
        byte first;
        byte second;
        int length;

        Client(SocketChannel channel, int request) {
            this.channel = channel;
            this.request = request;
        }

        /** Takes a byte, and returns whether it ends a reply. Values must be letters. */
        boolean endsReply(byte next) {
            if (next != '\n') {
                first = length == 0 ? next : first;
                second = length == 1 ? next : second;
                length++;
                return false;
            }
            if (first == '-') {
                throw new IllegalStateException("request " + request + " was answered with an error");
            }
            length = 0;
            return first != '$' || second == '-';
        }
    }

    /** The same load on all servers but one. */
    PacedLoad without(int server) {
        return new PacedLoad(ports.stream().filter(port -> !port.equals(ports.get(server))).toList(), replicas, keys, perSecond, writePercent);
    }

    Result run(double seconds) throws IOException {
        return run(seconds, () -> false);
    }

    /** Sends until the time is up or a condition holds, and waits for the replies. */
    Result run(double seconds, BooleanSupplier isOver) throws IOException {
        SplittableRandom random = new SplittableRandom();
        boolean[] isWrite = new boolean[(int) (perSecond * seconds)];
        for (int i = 0; i < isWrite.length; i++) {
            isWrite[i] = random.nextInt(100) < writePercent;
        }
        List<Client> clients = new ArrayList<>();
        try (Selector selector = Selector.open()) {
            for (int i = 0; i < CONNECTIONS; i++) {
                Client client = new Client(SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(i % ports.size()))), i);
                clients.add(client);
                client.channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false).register(selector, SelectionKey.OP_READ, client);
            }
            long startNanos = System.nanoTime() + 20_000_000;
            CompletableFuture<Integer> sentCount =
                    CompletableFuture.supplyAsync(() -> send(clients, isWrite, startNanos, random, isOver), task -> new Thread(task, "paced").start());
            long[] nanos = receive(selector, isWrite, startNanos, sentCount);
            List<Latencies> readsByServer = IntStream.range(0, ports.size())
                    .mapToObj(server -> latencies(nanos, request -> !isWrite[request] && request % CONNECTIONS % ports.size() == server)).toList();
            return new Result(nanos.length, latencies(nanos, request -> !isWrite[request]), latencies(nanos, request -> isWrite[request]), readsByServer);
        } finally {
            for (Client client : clients) {
                client.channel.close();
            }
        }
    }

    private long dueNanos(long startNanos, int request) {
        return startNanos + request * 1_000_000_000L / perSecond;
    }

    /** Returns the number of requests. */
    private int send(List<Client> clients, boolean[] isWrite, long startNanos, SplittableRandom random, BooleanSupplier isOver) {
        String wait = replicas == 0 ? "" : command("WAIT", Integer.toString(replicas), "0");
        String get = command("GET", KEY);
        ByteBuffer read = direct(get);
        ByteBuffer write = direct(command("SET", KEY, HttpLoad.VALUE) + wait);
        // Both have their key at the same place.
        int keyEnd = get.indexOf(KEY) + KEY.length();
        try {
            int request = 0;
            for (; request < isWrite.length && !isOver.getAsBoolean(); request++) {
                ByteBuffer bytes = isWrite[request] ? write : read;
                int key = random.nextInt(keys);
                for (int digit = 1; digit <= KEY_DIGITS; digit++) {
                    bytes.put(keyEnd - digit, (byte) ('0' + key % 10));
                    key /= 10;
                }
                for (long left = dueNanos(startNanos, request) - System.nanoTime(); left > 0; left = dueNanos(startNanos, request) - System.nanoTime()) {
                    LockSupport.parkNanos(left);
                }
                bytes.clear();
                while (bytes.hasRemaining()) {
                    clients.get(request % CONNECTIONS).channel.write(bytes);
                }
            }
            return request;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the latency of each request. */
    private long[] receive(Selector selector, boolean[] isWrite, long startNanos, CompletableFuture<Integer> sentCount) throws IOException {
        long[] nanos = new long[isWrite.length];
        ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 16);
        long heardNanos = System.nanoTime();
        for (int answered = 0; answered < sentCount.getNow(nanos.length);) {
            // The timeout is short, because the sender may end after its last request has been answered.
            if (selector.select(10) > 0) {
                heardNanos = System.nanoTime();
            } else if (System.nanoTime() - heardNanos > SILENCE_NANOS) {
                throw new IOException("no answer after " + answered + " of " + nanos.length + " requests");
            }
            for (SelectionKey key : selector.selectedKeys()) {
                Client client = (Client) key.attachment();
                if (client.channel.read(buffer.clear()) < 0) {
                    throw new IOException("a server has closed its connection");
                }
                long now = System.nanoTime();
                for (int i = 0; i < buffer.position(); i++) {
                    if (client.endsReply(buffer.get(i)) && ++client.replyCount == (isWrite[client.request] && replicas > 0 ? 2 : 1)) {
                        nanos[client.request] = now - dueNanos(startNanos, client.request);
                        client.request += CONNECTIONS;
                        client.replyCount = 0;
                        answered++;
                    }
                }
            }
            selector.selectedKeys().clear();
        }
        return Arrays.copyOf(nanos, sentCount.join());
    }

    private static Latencies latencies(long[] nanos, IntPredicate requests) {
        return new Latencies(IntStream.range(0, nanos.length).filter(requests).mapToLong(i -> nanos[i]).sorted().toArray());
    }

    static String command(String... words) {
        StringBuilder text = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
        return text.toString();
    }

    private static ByteBuffer direct(String text) {
        return ByteBuffer.allocateDirect(text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
    }
}
