package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.jna.Library;
import com.sun.jna.Native;
import io.grapevine.compare.ClientPool.Result;
import io.grapevine.compare.HttpCopies.Host;
import io.grapevine.config.WhenSlow;
import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.Throttle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what one slow member of three costs the clients of the other two, beside etcd. */
@Command(name = "slow-member", description = "The clients of two healthy nodes while the third is slow, beside etcd.")
final class SlowMemberCommand extends Comparison {

    /** No node goes on standby for 30 s after the start. */
    private static final int GRAPEVINE_WARM_UP_SECONDS = 30;

    private static final int ETCD_WARM_UP_SECONDS = 3;
    private static final int SETTLE_SECONDS = 20;
    private static final int ONE_WAY_MILLIS = 50;
    private static final int SIGCONT = 18;
    private static final int SIGSTOP = 19;

    enum Fault {
        LINK("a round trip of 100 ms"),
        QUOTA("runs for 20 of each 100 ms"),
        PAUSES("pauses for 1.2 of each 4 s"),
        FLAPS("cut off for 2 of each 4 s");

        final String label;

        Fault(String label) {
            this.label = label;
        }
    }

    /** Starting a program for each signal would take longer than the quota's period. */
    interface LibC extends Library {
        int kill(int pid, int signal);
    }

    @Option(names = "--faults", split = ",", defaultValue = "LINK,QUOTA,PAUSES,FLAPS", description = "What is slow.")
    private Set<Fault> faults = EnumSet.noneOf(Fault.class);

    @Option(names = "--when-slow", defaultValue = "STANDBY", description = "gossip.whenSlow: STAY or STANDBY.")
    private WhenSlow whenSlow = WhenSlow.STANDBY;

    @Option(names = "--rounds", defaultValue = "1", description = "How often each row is measured.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "12", description = "How long, before the fault and during it.")
    private double seconds;

    private final ResultTable table = new ResultTable();

    @Override
    void measure(ObjectNode document, Results results) throws IOException, InterruptedException, ExecutionException {
        checkOptions();
        document.put("jvmOptions", HttpCopies.JVM_OPTIONS);
        int count = HttpCopies.SERVERS;
        String etcdVersion = "";
        try (Scratch scratch = Scratch.below(Path.of("target"));
                Scratch memory = Scratch.below(EtcdServers.memoryDirectory());
                Namespaces namespaces = Namespaces.make(count, new Random());
                LongLinks links = new LongLinks(namespaces, 1, new int[count][count], TimeUnit.MILLISECONDS, 0, 1)) {
            List<Host> hosts = Host.behindRelay(namespaces);
            for (int round = 0; round < rounds; round++) {
                for (Fault fault : faults) {
                    // Each row has new servers, because no node steps back right after a standby.
                    try (GrapevineCopies nodes = new GrapevineCopies(
                            GrapevineCopies.NAME, GrapevineCopies.THIS_BUILD, hosts, scratch.path())) {
                        nodes.setWhenSlow(whenSlow);
                        measureRow(nodes, fault, links);
                    }
                    try (EtcdCopies members = new EtcdCopies(hosts, memory.path())) {
                        measureRow(members, fault, links);
                        etcdVersion = members.versions();
                    }
                }
            }
        }
        table.finish(
                document,
                String.format(
                        Locale.ROOT,
                        "%d clients for %s s, from %d s after the fault began. `gossip.whenSlow` is `%s`. %s has its"
                                + " files in memory, and its slow member is a follower.",
                        ClientPool.CLIENT_COUNT,
                        ResultTable.number(seconds),
                        SETTLE_SECONDS,
                        whenSlow.label(),
                        etcdVersion));
    }

    private void checkOptions() {
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        Namespaces.missing().ifPresent(why -> {
            throw refusal(why);
        });
        if (!Files.exists(Path.of(LongLinks.DEVICE))) {
            throw refusal("there is no " + LongLinks.DEVICE + ", which delays the packets");
        } else if (!EtcdServers.areInstalled()) {
            throw refusal("there is no etcd; install the package etcd-server");
        }
    }

    private void measureRow(HttpCopies product, Fault fault, LongLinks links)
            throws IOException, InterruptedException, ExecutionException {
        product.start();
        int slow = (product.bestServer() + 1) % HttpCopies.SERVERS;
        List<Integer> healthy = IntStream.range(0, HttpCopies.SERVERS)
                .filter(server -> server != slow)
                .boxed()
                .toList();
        ClientPool.run(product, healthy, product.isJava() ? GRAPEVINE_WARM_UP_SECONDS : ETCD_WARM_UP_SECONDS);
        Result before = ClientPool.run(product, healthy, seconds);
        Runnable heal = cause(fault, product, slow, links);
        try {
            Result settling = ClientPool.run(product, healthy, SETTLE_SECONDS);
            Result during = ClientPool.run(product, healthy, seconds);
            String row = fault.label + ": " + product.name();
            table.add(row, "throughput ÷ healthy", during.perSecond() / before.perSecond());
            table.add(row, "the same in the first 20 s", settling.perSecond() / before.perSecond());
            table.add(row, "write p50, ms", during.writes().millis(0.5));
            table.add(row, "write p99, ms", during.writes().millis(0.99));
            table.add(row, "marked or failed", settling.badCount() + during.badCount());
            if (product instanceof GrapevineCopies) {
                table.add(row, "on standby", product.client(slow).metric("grapevine_standby"));
            }
        } finally {
            heal.run();
        }
        product.requireAlive();
    }

    /** Returns what ends the fault. */
    private static Runnable cause(Fault fault, HttpCopies product, int server, LongLinks links) {
        LibC c = Native.load("c", LibC.class);
        int pid = (int) product.pid(server);
        Runnable stop = () -> c.kill(pid, SIGSTOP);
        Runnable resume = () -> c.kill(pid, SIGCONT);
        return switch (fault) {
            case LINK -> {
                links.setDelay(server, ONE_WAY_MILLIS);
                yield () -> links.setDelay(0);
            }
            case QUOTA -> repeat(stop, resume, 80, 100);
            case PAUSES -> repeat(stop, resume, 1_200, 4_000);
            case FLAPS -> repeat(() -> links.cutOff(server), links::heal, 2_000, 4_000);
        };
    }

    private static Runnable repeat(Runnable stop, Runnable resume, int stoppedMillis, int periodMillis) {
        Throttle throttle =
                new Throttle(stop, resume, Duration.ofMillis(stoppedMillis), Duration.ofMillis(periodMillis));
        return throttle::close;
    }
}
