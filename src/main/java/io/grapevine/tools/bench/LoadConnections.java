package io.grapevine.tools.bench;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The connections of one event loop. Connections are numbered across all loops. */
final class LoadConnections extends VerticleBase {

    private static final long CHECK_MILLIS = 50;
    private static final long MAX_CONNECT_NANOS = 5 * PlanDurations.SECOND_NANOS;

    private final Plan plan;
    private final byte[] noise;
    private final int first;
    private final List<LoadConnection> callers = new ArrayList<>();
    private final AtomicBoolean ticking = new AtomicBoolean();
    private @Nullable Context loop;

    /** @param first number of the first connection; the numbers of the others follow in steps of the number of loops */
    LoadConnections(Plan plan, byte[] noise, int first) {
        this.plan = plan;
        this.noise = noise;
        this.first = first;
    }

    /** Tries each connection once. Completes even if some fail. */
    @Override
    public Future<?> start() {
        loop = vertx.getOrCreateContext();
        LoadLevel pressure = plan.pressure();
        long connectNanos = Math.min(pressure.timeoutNanos(), MAX_CONNECT_NANOS);
        NetClient client = vertx.createNetClient(
                new NetClientOptions()
                        .setConnectTimeout((int) (connectNanos / 1_000_000))
                        .setHostnameVerificationAlgorithm("HTTPS")
                        .setTrustOptions(trustOptions(plan.trusted())));
        List<Future<Void>> connecting = new ArrayList<>();
        for (int number = first; number < pressure.connections(); number += pressure.threads()) {
            RequestText text = new RequestText(plan.target(number).address(), plan.mix(), plan.token(), noise);
            LoadConnection caller = new LoadConnection(vertx, client, plan.target(number), text, pressure);
            callers.add(caller);
            connecting.add(caller.connect());
        }
        vertx.setPeriodic(CHECK_MILLIS, time -> callers.forEach(LoadConnection::check));
        return Future.join(connecting).otherwiseEmpty();
    }

    /** Null for the authorities that the JVM knows. */
    private static @Nullable TrustOptions trustOptions(List<X509Certificate> trusted) {
        if (trusted.isEmpty()) {
            return null;
        }
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate each : trusted) {
                store.setCertificateEntry("ca-" + store.size(), each);
            }
            TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(store);
            return TrustOptions.wrap(managers.getTrustManagers()[0]);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The connection with this number, which must belong to this loop. */
    LoadConnection connection(int number) {
        return callers.get((number - first) / plan.pressure().threads());
    }

    /** Lets the connections send what is due, soon. May be called from any thread. */
    void tick() {
        Context on = loop;
        if (on != null && ticking.compareAndSet(false, true)) {
            on.runOnContext(tick -> {
                ticking.set(false);
                callers.forEach(LoadConnection::sendDue);
            });
        }
    }
}
