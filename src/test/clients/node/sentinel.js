// Counts with ioredis and node-redis, and prints the outcome and the time of each command.
//   sentinel.js sentinel SENTINEL_PORT...   through the sentinels
//   sentinel.js replicas SENTINEL_PORT...   the same, and also reads from replicas
//   sentinel.js glide ROLE_PORT...          writes and reads with GLIDE, which finds the master among its addresses
//   sentinel.js cluster REDIS_PORT...       in cluster mode
//   sentinel.js plain REDIS_PORT            with one address
// A port that is not on loopback is given as HOST:PORT.
import { setTimeout as sleep } from "node:timers/promises";
import Redis from "ioredis";
import { createClient, createCluster, createSentinel } from "redis";

const [mode, ...ports] = process.argv.slice(2);
const nodes = ports.map((port) => port.split(":").reverse()).map(([port, host = "127.0.0.1"]) => ({ host, port: Number(port) }));
const ignore = () => {};

const count = (name, client) => repeat(name, () => client.incr(`count:${name}`));
const read = (name, client) => repeat(name, () => client.get("count:ioredis"));

async function repeat(name, command) {
  for (;;) {
    const outcome = await command().then(() => `ok ${Date.now()}`, (e) => `failed ${Date.now()} ${e.message}`);
    console.log(`${name} ${outcome}`);
    await sleep(50);
  }
}

async function connected(client) {
  client.on("error", ignore);
  await client.connect();
  return client;
}

// node-redis ends a connection that is idle for socketTimeout, so it sends pings more often than that.
const watchful = { pingInterval: 500, socket: { connectTimeout: 1000, socketTimeout: 1500 } };
if (mode === "sentinel" || mode === "replicas") {
  const ofIoredis = { sentinels: nodes, name: "mymaster", failoverDetector: true, sentinelCommandTimeout: 1000, connectTimeout: 1000 };
  const ofNodeRedis = { name: "mymaster", sentinelRootNodes: nodes, sentinelClientOptions: watchful };
  count("ioredis", new Redis({ ...ofIoredis, socketTimeout: 10000 }).on("error", ignore));
  count("node-redis", await connected(createSentinel(ofNodeRedis)));
  if (mode === "replicas") {
    read("ioredis-replica", new Redis({ ...ofIoredis, role: "slave", socketTimeout: 1500 }).on("error", ignore));
    read("node-redis-replica", await connected(createSentinel({ ...ofNodeRedis, replicaPoolSize: 1, nodeClientOptions: watchful })));
  }
} else if (mode === "glide") {
  const { GlideClient } = await import("@valkey/valkey-glide");
  const glide = await GlideClient.createClient({ addresses: nodes, readFrom: "preferReplica", requestTimeout: 1000, advancedConfiguration: { connectionTimeout: 10000 } });
  repeat("GLIDE", () => glide.set("glide", "written").then(() => glide.get("glide")));
} else if (mode === "cluster") {
  count("ioredis-cluster", new Redis.Cluster(nodes, { slotsRefreshInterval: 1000 }).on("error", ignore));
  count("node-redis-cluster", await connected(createCluster({ rootNodes: nodes.map((socket) => ({ socket })), topologyRefreshOnReconnectionAttemptStrategy: 500 })));
} else {
  count("node-redis-plain", await connected(createClient({ url: `redis://127.0.0.1:${ports[0]}` })));
}
