package io.grapevine.redis.server;

import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.failover.RedisDirectory;
import io.grapevine.redis.failover.RedisNode;
import io.grapevine.redis.failover.Topology;
import io.grapevine.redis.resp.Reply;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What ROLE, INFO and HELLO tell one client. On the Redis port, every node is a master without replicas. On the role port, only the primary is a master.
 *
 * @param master the one that a replica follows; null if it knows none
 * @param reached the address at which the client has reached this machine
 */
record Role(boolean isMaster, @Nullable RedisNode master, List<RedisNode> replicas, @Nullable SocketAddress reached) {

    static Role of(LoopContext loop, Client client) {
        SocketAddress reached = client.connection().localAddress();
        RedisDirectory directory = loop.service().directory();
        if (directory == null || directory.rolePort() == 0 || directory.rolePort() != client.connection().localPort()) {
            return new Role(true, null, List.of(), reached);
        }
        Topology topology = directory.topology();
        return topology != null && topology.isPrimary() ? new Role(true, null, topology.replicas(), reached)
                : new Role(false, topology == null ? null : topology.master(), List.of(), reached);
    }

    /** Writes the reply to ROLE. */
    void write(Reply reply) {
        reply.array(isMaster ? 3 : 5);
        reply.text(isMaster ? "master" : "slave");
        if (isMaster) {
            reply.number(0);
            reply.array(replicas.size());
            replicas.forEach(replica -> reply.texts(List.of(replica.hostFor(reached), Integer.toString(replica.port()), "0")));
        } else {
            reply.text(masterHost());
            reply.number(masterPort());
            reply.text(master == null ? "connect" : "connected");
            reply.number(0);
        }
    }

    /** Adds the first fields of INFO REPLICATION. */
    void addTo(Map<String, Object> fields) {
        fields.put("role", isMaster ? "master" : "slave");
        if (!isMaster) {
            fields.put("master_host", masterHost());
            fields.put("master_port", masterPort());
            fields.put("master_link_status", master == null ? "down" : "up");
            fields.put("master_last_io_seconds_ago", master == null ? -1 : 0);
            fields.put("master_sync_in_progress", 0);
            fields.put("slave_repl_offset", 0);
            fields.put("slave_priority", 100);
            fields.put("slave_read_only", 0);
        }
        fields.put("connected_slaves", replicas.size());
        for (int i = 0; i < replicas.size(); i++) {
            fields.put("slave" + i, "ip=" + replicas.get(i).hostFor(reached) + ",port=" + replicas.get(i).port() + ",state=online,offset=0,lag=0");
        }
    }

    private String masterHost() {
        return master == null ? "?" : master.hostFor(reached);
    }

    private int masterPort() {
        return master == null ? 0 : master.port();
    }
}
