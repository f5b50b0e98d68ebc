package io.grapevine.net.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import io.grapevine.base.Address;
import io.grapevine.base.ResolvedSeed;
import io.grapevine.base.ResolvedSeed.Source;
import io.grapevine.driver.Reach;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@Slow
class SeedResolverTest {

    private record Told(List<Address> addresses, int unresolvedCount) {}

    private final Vertx vertx = Vertx.vertx();
    private final BlockingQueue<Told> told = new LinkedBlockingQueue<>();
    private final Map<String, List<String>> names = new ConcurrentHashMap<>();
    private final BlockingQueue<Seed> several = new LinkedBlockingQueue<>();
    private volatile List<Source> sources = List.of();
    private Reach reach = new Reach(InetAddresses.forString("::"));

    @AfterEach
    void close() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
    }

    private SeedResolver start(SeedResolver.Lookup lookup, Seed... seeds) {
        Context context = vertx.getOrCreateContext();
        SeedResolver resolver = new SeedResolver(
                vertx, context, "test", List.of(seeds), reach, () -> true, this::onSeeds, lookup);
        resolver.onSeveralAddresses(several::add);
        resolver.start();
        return resolver;
    }

    private void onSeeds(List<ResolvedSeed> seeds, int unresolvedCount) {
        sources = seeds.stream().map(ResolvedSeed::source).toList();
        List<Address> addresses = seeds.stream().flatMap(seed -> seed.addresses().stream()).distinct().toList();
        told.add(new Told(addresses, unresolvedCount));
    }

    private InetAddress[] byHand(String host) throws UnknownHostException {
        List<String> addresses = names.get(host);
        if (addresses == null) {
            throw new UnknownHostException(host);
        }
        InetAddress[] found = new InetAddress[addresses.size()];
        for (int i = 0; i < found.length; i++) {
            found[i] = InetAddress.getByName(addresses.get(i));
        }
        return found;
    }

    private Told next() throws InterruptedException {
        Told next = told.poll(10, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    @Test
    void numericAddressesAreNotLookedUp() throws Exception {
        start(host -> {
            throw new AssertionError("asked for " + host);
        }, new Seed("127.0.0.1", 7946), new Seed("0:0:0:0:0:0:0:1", 7947), new Seed("127.0.0.1", 7946));
        assertThat(next())
                .isEqualTo(new Told(List.of(new Address("127.0.0.1", 7946), new Address("::1", 7947)), 0));
    }

    @Test
    void reportsAllAddressesOfANameAndTheirChanges() throws Exception {
        names.put("gossip", List.of("10.0.0.3", "10.0.0.1", "fd00::2"));
        start(this::byHand, new Seed("gossip", 7946));
        Told first = next();
        assertThat(first.addresses())
                .containsExactly(
                        new Address("10.0.0.1", 7946), new Address("10.0.0.3", 7946), new Address("fd00::2", 7946));
        names.put("gossip", List.of("10.0.0.9"));
        assertThat(next()).isEqualTo(new Told(List.of(new Address("10.0.0.9", 7946)), 0));
    }

    @Test
    void keepsLookingUpNamesAndKeepsKnownAddresses() throws Exception {
        names.put("there", List.of("10.0.0.1"));
        start(this::byHand, new Seed("there", 1), new Seed("later", 2));
        Told told = next();
        while (told.addresses().isEmpty()) {
            told = next();
        }
        assertThat(told).isEqualTo(new Told(List.of(new Address("10.0.0.1", 1)), 1));
        names.remove("there");
        names.put("later", List.of("10.0.0.2"));
        while (told.unresolvedCount() > 0) {
            told = next();
        }
        assertThat(told.addresses()).containsExactly(new Address("10.0.0.1", 1), new Address("10.0.0.2", 2));
        Patience.soon().until(() -> sources.equals(List.of(Source.EARLIER_LOOKUP, Source.LOOKUP)));
    }

    @Test
    void slowNameDoesNotDelayOthers() throws Exception {
        CountDownLatch never = new CountDownLatch(1);
        names.put("quick", List.of("10.0.0.1"));
        start(host -> {
            if (host.equals("slow")) {
                try {
                    never.await();
                } catch (InterruptedException e) {
                    throw new UnknownHostException("interrupted");
                }
            }
            return byHand(host);
        }, new Seed("slow", 1), new Seed("quick", 2));
        assertThat(next()).isEqualTo(new Told(List.of(new Address("10.0.0.1", 2)), 1));
        assertThat(next()).as("the other name is looked up again meanwhile").isNotNull();
        never.countDown();
    }

    @Test
    void leavesOutAddressesThatTheNodeCannotReach() throws Exception {
        reach = new Reach(InetAddresses.forString("10.0.0.1"));
        names.put("both", List.of("10.0.0.3", "fd00::3"));
        start(this::byHand, new Seed("both", 7946), new Seed("fd00::4", 7946));
        assertThat(next()).isEqualTo(new Told(List.of(new Address("10.0.0.3", 7946)), 1));
    }

    @Test
    void reportsAnEmptyListWithoutSeeds() throws Exception {
        start(this::byHand);
        assertThat(next()).isEqualTo(new Told(List.of(), 0));
    }

    @Test
    void resolvesLocalhost() throws Exception {
        DnsCacheTtl.keepShort();
        start(InetAddress::getAllByName, new Seed("localhost", 7946));
        assertThat(next().addresses()).contains(new Address("127.0.0.1", 7946));
    }

    @Test
    void reportsNothingAfterStop() throws Exception {
        SeedResolver resolver = start(this::byHand, new Seed("127.0.0.1", 7946));
        next();
        resolver.stop();
        assertThat(told.poll(SeedResolver.ALONE_MILLIS + 500, TimeUnit.MILLISECONDS)).isNull();
    }

    @Test
    void reportsOnceThatANameStandsForSeveralMachines() throws Exception {
        names.put("dual-stack", List.of("10.0.0.1", "fd00::1"));
        start(this::byHand, new Seed("dual-stack", 1));
        next();
        assertThat(several).isEmpty();

        names.put("pods", List.of("10.0.0.2", "10.0.0.3"));
        start(this::byHand, new Seed("pods", 1), new Seed("pods", 2));
        Told latest = next();
        while (latest.addresses().size() < 4) {
            latest = next();
        }
        assertThat(several).extracting(Seed::host).containsExactly("pods");
    }
}
