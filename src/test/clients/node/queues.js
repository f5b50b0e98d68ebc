// Job queues, semaphores and limits with workers on several nodes: node queues.js redis://HOST:PORT...
import assert from "node:assert/strict";
import BeeQueue from "bee-queue";
import Bottleneck from "bottleneck";
import Bull from "bull";
import { Queue, QueueEvents, Worker } from "bullmq";
import { Queue as GroupQueue, Worker as GroupWorker } from "groupmq";
import { Redis } from "ioredis";
import Redlock from "redlock";
import { Semaphore } from "redis-semaphore";

const urls = process.argv.slice(2);
const JOBS = 100;
const sleep = millis => new Promise(resolve => setTimeout(resolve, millis));

/** Jobs that were done, with a check that each is done once. */
class Done {
  ids = [];
  add(id) {
    this.ids.push(String(id));
  }
  async all(name) {
    for (const began = Date.now(); this.ids.length < JOBS && Date.now() - began < 60_000;) {
      await sleep(20);
    }
    await sleep(200);
    assert.equal(new Set(this.ids).size, JOBS, `${name}: ${new Set(this.ids).size} jobs of ${JOBS} were done`);
    assert.equal(this.ids.length, JOBS, `${name}: some jobs were done twice`);
    console.log(`${name}: ${JOBS} jobs`);
  }
}

const connection = (i, options) => new Redis(urls[i % urls.length], options);

async function bullmq() {
  const done = new Done();
  const options = i => ({ connection: connection(i, { maxRetriesPerRequest: null }) });
  const workers = urls.map((_, i) => new Worker("mq", async job => done.add(job.data.n), { ...options(i), concurrency: 4 }));
  const queues = urls.map((_, i) => new Queue("mq", options(i)));
  const events = new QueueEvents("mq", options(1));
  await events.waitUntilReady();
  const jobs = await Promise.all(Array.from({ length: JOBS }, (_, n) => queues[n % queues.length].add("job", { n })));
  assert.equal(new Set(jobs.map(job => job.id)).size, JOBS, "BullMQ: two jobs got the same number");
  await done.all("BullMQ");
  await (await queues[0].add("job", { n: "last" })).waitUntilFinished(events, 10_000);
  for (const one of [...workers, ...queues, events]) {
    await one.close();
  }
}

async function bull() {
  const done = new Done();
  const queues = urls.map(url => new Bull("old", url));
  queues.forEach(queue => queue.process(2, async job => done.add(job.data.n)));
  await Promise.all(Array.from({ length: JOBS }, (_, n) => queues[n % queues.length].add({ n })));
  await done.all("Bull");
  await Promise.all(queues.map(queue => queue.close()));
}

async function bee() {
  const done = new Done();
  const queues = urls.map(url => new BeeQueue("bee", { redis: url }));
  queues.forEach(queue => queue.process(2, async job => done.add(job.data.n)));
  await Promise.all(Array.from({ length: JOBS }, (_, n) => queues[n % queues.length].createJob({ n }).save()));
  await done.all("bee-queue");
  await Promise.all(queues.map(queue => queue.close(1_000)));
}

async function groupmq() {
  const done = new Done();
  const busy = new Set();
  const queues = urls.map((_, i) => new GroupQueue({ redis: connection(i, { maxRetriesPerRequest: null }), namespace: "mail" }));
  const workers = queues.map(queue => new GroupWorker({
    queue, concurrency: 4, handler: async job => {
      assert.ok(!busy.has(job.groupId), "groupmq: two jobs of one group at once");
      busy.add(job.groupId);
      await sleep(1);
      busy.delete(job.groupId);
      done.add(job.data.n);
    },
  }));
  workers.forEach(worker => worker.run());
  await Promise.all(Array.from({ length: JOBS }, (_, n) => queues[n % queues.length].add({ groupId: `user:${n % 20}`, data: { n } })));
  await done.all("groupmq");
  await Promise.all(workers.map(worker => worker.close()));
}

/** Runs things at the same time, and tells how many ran at once. */
async function together(count, run) {
  let running = 0;
  let most = 0;
  await Promise.all(Array.from({ length: count }, (_, i) => run(i, async () => {
    most = Math.max(most, ++running);
    await sleep(5);
    running--;
  })));
  return most;
}

async function limits() {
  const limiters = urls.map((_, i) => new Bottleneck({
    id: "calls", datastore: "ioredis", maxConcurrent: 1, Redis, clientOptions: { host: "127.0.0.1", port: Number(new URL(urls[i]).port) },
    // Bottleneck forgets a client that is a second late, and since Redis 7 it no longer recognizes the error that would make the client register again.
    clientTimeout: 2 * Date.now(),
  }));
  await Promise.all(limiters.map(limiter => limiter.ready()));
  assert.equal(await together(30, (i, work) => limiters[i % limiters.length].schedule(work)), 1, "bottleneck: two at once");
  await Promise.all(limiters.map(limiter => limiter.disconnect()));
  console.log("bottleneck: one at a time");

  const clients = urls.map((_, i) => connection(i));
  const slots = await together(12, async (i, work) => {
    const slot = new Semaphore(clients[i % clients.length], "slots", 2, { acquireTimeout: 20_000 });
    await slot.acquire();
    await work();
    await slot.release();
  });
  assert.ok(slots <= 2, `redis-semaphore: ${slots} at once, with a limit of 2`);
  console.log("redis-semaphore: two at a time");

  const both = await together(12, async (i, work) => {
    const lock = await new Redlock([clients[i % clients.length]], { retryCount: 500, retryDelay: 20 }).lock(["lock:a", "lock:b"], 5_000);
    await work();
    await lock.unlock();
  });
  assert.equal(both, 1, "redlock with two resources: two at once");
  console.log("redlock: one at a time");
  clients.forEach(client => client.disconnect());
}

await bullmq();
await bull();
await bee();
await groupmq();
await limits();
console.log("all right");
process.exit(0);
