// Adds jobs to a BullMQ queue, works them off, and prints the counts and times as JSON: node bullmq-bench.js PORT PREFIX QUEUE JOBS LIMIT_SECONDS
import { Queue, Worker } from "bullmq";
import { Redis } from "ioredis";

const [port, prefix, name, jobs, limitSeconds] = process.argv.slice(2);
const BULK = 500;
const CONCURRENCY = 50;

const options = () => ({ prefix, connection: new Redis(Number(port), "127.0.0.1", { maxRetriesPerRequest: null }) });
const result = { added: 0, addSeconds: 0, completed: 0, workSeconds: 0, errors: 0 };

/** Runs one phase, which stops early when its time is up. */
async function timed(phase) {
  const began = performance.now();
  await phase(() => performance.now() - began < 1000 * limitSeconds);
  return (performance.now() - began) / 1000;
}

const queue = new Queue(name, options());
await queue.waitUntilReady();
result.addSeconds = await timed(async hasTime => {
  while (result.added < jobs && hasTime()) {
    const length = Math.min(BULK, jobs - result.added);
    await queue.addBulk(Array.from({ length }, (_, i) => ({ name: "job", data: { n: result.added + i }, opts: { removeOnComplete: true } })));
    result.added += length;
  }
});

const worker = new Worker(name, async () => {}, { ...options(), concurrency: CONCURRENCY, autorun: false });
worker.on("completed", () => result.completed++).on("error", () => result.errors++).on("failed", () => result.errors++);
await worker.waitUntilReady();
result.workSeconds = await timed(async hasTime => {
  worker.run();
  while (result.completed < result.added && hasTime()) {
    await new Promise(resolve => setTimeout(resolve, 10));
  }
});

process.stdout.write(`${JSON.stringify(result)}\n`, () => process.exit());
