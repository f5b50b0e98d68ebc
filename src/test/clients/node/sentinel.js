// Counts with ioredis and node-redis, and prints the outcome and the time of each command.
//   sentinel.js sentinel SENTINEL_PORT...   through the sentinels
//   sentinel.js cluster REDIS_PORT...       in cluster mode
//   sentinel.js plain REDIS_PORT            with one address
import { setTimeout as sleep } from "node:timers/promises";
import Redis from "ioredis";
import { createClient, createCluster, createSentinel } from "redis6";

const [mode, ...ports] = process.argv.slice(2);
const nodes = ports.map((port) => ({ host: "127.0.0.1", port: Number(port) }));
const ignore = () => {};

async function count(name, client) {
  for (;;) {
    const outcome = await client.incr(`count:${name}`).then(() => `ok ${Date.now()}`, (e) => `failed ${Date.now()} ${e.message}`);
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
if (mode === "sentinel") {
  count("ioredis", new Redis({ sentinels: nodes, name: "mymaster", failoverDetector: true, sentinelCommandTimeout: 1000, connectTimeout: 1000 }).on("error", ignore));
  count("node-redis", await connected(createSentinel({ name: "mymaster", sentinelRootNodes: nodes, sentinelClientOptions: watchful })));
} else if (mode === "cluster") {
  count("ioredis-cluster", new Redis.Cluster(nodes, { slotsRefreshInterval: 1000 }).on("error", ignore));
  count("node-redis-cluster", await connected(createCluster({ rootNodes: nodes.map((socket) => ({ socket })), topologyRefreshOnReconnectionAttemptStrategy: 500 })));
} else {
  count("node-redis-plain", await connected(createClient({ url: `redis://127.0.0.1:${ports[0]}` })));
}
