// Cached pages share a database with BullMQ, whose locks have a TTL too: node cache-and-queue.js MAX_BYTES PORT...
import assert from "node:assert/strict";
import { Queue, Worker } from "bullmq";
import { Redis } from "ioredis";

const [maxBytes, ...ports] = process.argv.slice(2).map(Number);
const PAGE = "x".repeat(20_000);
const PAGES = Math.ceil(3 * maxBytes / PAGE.length);
const WAITING = 100;
const ACTIVE = 20;
const sleep = millis => new Promise(resolve => setTimeout(resolve, millis));
const connection = i => new Redis(ports[i % ports.length], "127.0.0.1", { maxRetriesPerRequest: null });

const queue = new Queue("mail", { connection: connection(0) });
await queue.addBulk(Array.from({ length: WAITING }, (_, n) => ({ name: "job", data: { n } })));

// The first jobs stay active while the pages are written, and their locks are not renewed in that time.
let onFilled;
const filled = new Promise(resolve => onFilled = resolve);
const started = [];
const errors = [];
let completed = 0;
const worker = new Worker("mail", async job => {
  started.push(job.data.n);
  await filled;
}, { connection: connection(1), concurrency: ACTIVE, lockDuration: 600_000 });
worker.on("error", error => errors.push(error.message)).on("completed", () => completed++);
while (started.length < ACTIVE) {
  await sleep(20);
}

const caches = ports.map((_, i) => connection(i));
let jobs = WAITING;
for (let page = 0; page < PAGES; page++) {
  await caches[page % caches.length].set(`page:${page}`, PAGE, "EX", 3_600);
  if (page % 20 === 0) {
    await queue.add("job", { n: jobs++ });
  }
}
assert.ok((await caches[0].keys("page:*")).length < PAGES / 2, "the pages were not evicted");
assert.equal((await caches[0].keys("bull:mail:*:lock")).length, ACTIVE, "locks were evicted");

onFilled();
for (const began = Date.now(); completed < jobs && Date.now() - began < 120_000;) {
  await sleep(20);
}
assert.deepEqual(errors, []);
assert.equal(completed, jobs);
assert.deepEqual(started.sort((a, b) => a - b), Array.from({ length: jobs }, (_, n) => n));
console.log(`BullMQ: ${jobs} jobs beside ${PAGES} pages`);
console.log("all right");
process.exit(0);
