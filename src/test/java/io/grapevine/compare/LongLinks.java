package io.grapevine.compare;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLong;
import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.Shell;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Long links between network namespaces. Each namespace gets a TUN device, through which this process receives what is sent to the
 * others. It delivers each packet after the delay between the two, or loses it. Packets of one link stay in order.
 */
final class LongLinks implements AutoCloseable {

    static final String DEVICE = "/dev/net/tun";

    /** A network for measurements of networks (RFC 2544). The third part of an address is the namespace. */
    private static final String NETWORK = "198.18.";
    /** Where the header of IPv4 has the first and the third part of the destination. */
    private static final int TO_ADDRESS = 16;
    private static final int TO_NAMESPACE = 18;
    private static final int MOST_PACKET_BYTES = 65_535;

    private static final int READ_AND_WRITE = 2;
    private static final NativeLong TUNSETIFF = new NativeLong(0x400454CAL);
    private static final int INTERFACE_REQUEST_BYTES = 40;
    private static final int FLAGS_AT = 16;
    /** {@code IFF_TUN | IFF_NO_PI}: IP packets without anything before them. */
    private static final short PLAIN_PACKETS = 0x1001;

    private static final int PR_SET_TIMERSLACK = 29;
    private static final int NO_NAMESPACE = -1;

    private static final LibC C = Native.load("c", LibC.class);

    /** The system calls for devices. */
    interface LibC extends Library {
        int open(String path, int flags) throws LastErrorException;

        int ioctl(int file, NativeLong request, Object... arguments) throws LastErrorException;

        NativeLong read(int file, byte[] bytes, NativeLong most);

        NativeLong write(int file, byte[] bytes, NativeLong count);

        int close(int file);

        int prctl(int option, Object... arguments);
    }

    private final Namespaces namespaces;
    private final int[][] delays;
    private final TimeUnit unit;
    private final double loss;
    private final int[] files;
    private final AtomicLong packets = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private volatile int cutNamespace = NO_NAMESPACE;
    private int timedNamespace = NO_NAMESPACE;
    private Lags heldTimes = new Lags();

    /**
     * @param addresses how many addresses each namespace gets
     * @param delays from each namespace to each
     * @param loss the share of lost packets
     */
    LongLinks(Namespaces namespaces, int addresses, int[][] delays, TimeUnit unit, double loss, long seed) {
        this.namespaces = namespaces;
        this.delays = delays;
        this.unit = unit;
        this.loss = loss;
        this.files = new int[delays.length];
        timer.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        // By default, Linux lets the timers of a thread fire 50 µs late.
        timer.execute(() -> C.prctl(PR_SET_TIMERSLACK, 1L, 0L, 0L, 0L));
        for (int i = 0; i < files.length; i++) {
            files[i] = open(i, addresses);
        }
        for (int i = 0; i < files.length; i++) {
            int from = i;
            Thread reader = new Thread(() -> forward(from, new Random(seed + from)), "link-" + from);
            reader.setDaemon(true);
            reader.start();
        }
    }

    /** Returns an address of a namespace. They count from 0. */
    static String address(int namespace, int number) {
        return NETWORK + namespace + "." + (number + 1);
    }

    /** Sets the delay of all links. */
    void setDelay(int delay) {
        for (int[] from : delays) {
            Arrays.fill(from, delay);
        }
    }

    /** Sets the delay of the links from and to one namespace. */
    void setDelay(int namespace, int delay) {
        for (int other = 0; other < delays.length; other++) {
            delays[namespace][other] = delay;
            delays[other][namespace] = delay;
        }
    }

    /** Loses all packets from and to one namespace, until {@link #heal}. */
    void cutOff(int namespace) {
        cutNamespace = namespace;
    }

    void heal() {
        cutNamespace = NO_NAMESPACE;
    }

    /** Starts to measure the actual delay of the packets from and to one namespace. */
    synchronized void startTiming(int namespace) {
        timedNamespace = namespace;
        heldTimes = new Lags();
    }

    /** Returns the delays since {@link #startTiming}. */
    synchronized Lags stopTiming() {
        timedNamespace = NO_NAMESPACE;
        return heldTimes;
    }

    /** Lets TCP send packets as large as on loopback, so that this process has few to forward. */
    void useLargestPackets() {
        for (int i = 0; i < files.length; i++) {
            inside(i, "ip", "link", "set", device(i), "mtu", Integer.toString(MOST_PACKET_BYTES));
        }
    }

    private static String device(int namespace) {
        return "gvf" + ProcessHandle.current().pid() + "t" + namespace;
    }

    /** How many packets were sent so far, with the lost ones. */
    long packets() {
        return packets.get();
    }

    /** The bytes of these packets, with the headers of IP. */
    long bytes() {
        return bytes.get();
    }

    /** The device vanishes with its namespace, or when this process ends. */
    private int open(int namespace, int addresses) {
        String name = device(namespace);
        ByteBuffer request = ByteBuffer.allocate(INTERFACE_REQUEST_BYTES).order(ByteOrder.nativeOrder());
        request.put(name.getBytes(StandardCharsets.US_ASCII)).putShort(FLAGS_AT, PLAIN_PACKETS);
        int file = C.open(DEVICE, READ_AND_WRITE);
        C.ioctl(file, TUNSETIFF, request.array());
        Shell.run("ip", "link", "set", name, "netns", namespaces.file(namespace));
        for (int i = 0; i < addresses; i++) {
            inside(namespace, "ip", "addr", "add", address(namespace, i) + "/16", "dev", name);
        }
        inside(namespace, "ip", "link", "set", name, "up");
        return file;
    }

    private void inside(int namespace, String... command) {
        List<String> all = new ArrayList<>(namespaces.enter(namespace));
        all.addAll(List.of(command));
        Shell.run(all.toArray(new String[0]));
    }

    /** Forwards packets until the device is gone. */
    private void forward(int from, Random random) {
        byte[] packet = new byte[MOST_PACKET_BYTES];
        NativeLong most = new NativeLong(packet.length);
        for (int size = C.read(files[from], packet, most).intValue(); size > 0; size = C.read(files[from], packet, most).intValue()) {
            int to = packet[TO_NAMESPACE];
            if (packet[0] >> 4 != 4 || packet[TO_ADDRESS] != (byte) 198 || to < 0 || to >= files.length) {
                // The kernel looks for routers and groups.
                continue;
            }
            packets.incrementAndGet();
            bytes.addAndGet(size);
            if (from != cutNamespace && to != cutNamespace && random.nextDouble() >= loss) {
                byte[] copy = Arrays.copyOf(packet, size);
                long readNanos = System.nanoTime();
                timer.schedule(() -> deliver(from, to, copy, readNanos), delays[from][to], unit);
            }
        }
        C.close(files[from]);
    }

    private synchronized void deliver(int from, int to, byte[] packet, long readNanos) {
        if (from == timedNamespace || to == timedNamespace) {
            heldTimes.add(System.nanoTime() - readNanos);
        }
        C.write(files[to], packet, new NativeLong(packet.length));
    }

    /** Ends all traffic. */
    @Override
    public void close() {
        timer.shutdownNow();
    }
}
