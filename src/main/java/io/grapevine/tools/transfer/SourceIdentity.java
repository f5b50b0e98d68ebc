package io.grapevine.tools.transfer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The servers of a source at one moment. It tells a failover, which keeps the data, from a restart, which may have lost any of it. */
final class SourceIdentity {

    /** The fields are empty where the server does not report them. */
    private record Server(InetSocketAddress address, String runId, long uptimeSeconds, boolean isReplica, String replicationId, String previousReplicationId) {}

    private final List<Server> servers = new ArrayList<>();
    private final long takenNanos = System.nanoTime();

    SourceIdentity(Side source) throws IOException {
        List<Map<String, String>> general = source.info("server");
        List<Map<String, String>> replication = source.info("replication");
        for (int i = 0; i < general.size(); i++) {
            servers.add(new Server(source.addresses().get(i), general.get(i).getOrDefault("run_id", ""),
                    Long.parseLong(general.get(i).getOrDefault("uptime_in_seconds", "0")), "slave".equals(replication.get(i).get("role")),
                    replication.get(i).getOrDefault("master_replid", ""), replication.get(i).getOrDefault("master_replid2", "")));
        }
    }

    /** Returns the source's present identity. Fails unless each earlier server, or a replica of it, is still there. */
    SourceIdentity verify(Side source) throws IOException {
        SourceIdentity now = new SourceIdentity(source);
        for (Server before : servers) {
            if (before.runId.isEmpty() || now.servers.stream().noneMatch(after -> continues(before, after, source.isGrapevine()))) {
                throw new TransferException(source + (before.runId.isEmpty() ? " reports no run_id, so it may have restarted and lost keys"
                        : " has restarted or was replaced (its run_id or replication ID is new), and may have lost keys")
                        + ". The keys that were copied are left as they are. If the source has the right data, run the command again");
            }
        }
        return now;
    }

    /** As {@link #verify}, on connections that were never lost. A replica is flushed when its master restarts. */
    SourceIdentity verifyAfterFlush(Side source) throws IOException {
        return servers.stream().anyMatch(Server::isReplica) ? verify(source) : this;
    }

    private boolean continues(Server before, Server after, boolean isGrapevine) {
        boolean hasSameHistory = !before.replicationId.isEmpty() && List.of(after.replicationId, after.previousReplicationId).contains(before.replicationId);
        if (before.runId.equals(after.runId)) {
            return !after.isReplica || hasSameHistory;
        }
        // A server that restarts from an old RDB file keeps its replication ID. Uptimes are rounded to seconds.
        boolean wasRunning = after.uptimeSeconds > TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - takenNanos) + 1;
        return isGrapevine ? wasRunning : hasSameHistory && (wasRunning || !before.address.equals(after.address));
    }
}
