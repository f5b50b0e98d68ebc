// Adds jobs and does them while servers die, until a file appears: node failover.js FILE PORT...
// Prints "working" whenever all libraries have done some more, and at the end what became of the jobs that each had accepted.
// Of a job that is done again, it prints the port of the worker that was given it first, and when that worker had it.
import { existsSync } from "node:fs";
import BeeQueue from "bee-queue";
import { Queue, Worker } from "bullmq";
import { Queue as GroupQueue, Worker as GroupWorker } from "groupmq";
import { Redis } from "ioredis";

const [enough, ...ports] = process.argv.slice(2);
const MAX_WAITING = 50;
const STEP = 10;
/** After so long, a job is given to another worker. It is longer than a failover. */
const STALLED_MILLIS = 12_000;
const CHECK_MILLIS = 2_000;
const GROUP_TIMEOUT_MILLIS = 5 * STALLED_MILLIS;
/** Jobs are lost if none is done for so long. */
const LOST_MILLIS = 40_000;
const sleep = millis => new Promise(resolve => setTimeout(resolve, millis));
const ignoringErrors = emitter => emitter.on("error", () => {});
const connection = port => ignoringErrors(new Redis({ host: "127.0.0.1", port: Number(port), maxRetriesPerRequest: null }));

/** Each starts a worker at a port, and returns what adds a job there. */
const libraries = {
  BullMQ(port, work) {
    const stalled = { lockDuration: STALLED_MILLIS, stalledInterval: CHECK_MILLIS, maxStalledCount: 100, runRetryDelay: 200 };
    ignoringErrors(new Worker("mq", work, { connection: connection(port), ...stalled }));
    const queue = ignoringErrors(new Queue("mq", { connection: connection(port) }));
    // ioredis sends a command again whose answer it has missed. The id makes that harmless.
    return n => queue.add("job", { n }, { jobId: `job-${n}` });
  },
  "bee-queue"(port, work) {
    const queue = ignoringErrors(new BeeQueue("bee", { redis: `redis://127.0.0.1:${port}`, stallInterval: STALLED_MILLIS, getEvents: false }));
    queue.process(work);
    setInterval(() => queue.checkStalledJobs().catch(() => {}), CHECK_MILLIS);
    return n => queue.createJob({ n }).setId(`job-${n}`).save();
  },
  groupmq(port, work) {
    const queue = new GroupQueue({ redis: connection(port), namespace: "mail", jobTimeoutMs: GROUP_TIMEOUT_MILLIS, keepCompleted: 1_000 });
    // Its check for stalled jobs has to come before the timeout. The script that finds a job after that leaves it marked as active, and its group is blocked for ever.
    const stalled = { stalledGracePeriod: -4 * STALLED_MILLIS, stalledInterval: CHECK_MILLIS, maxStalledCount: 100 };
    ignoringErrors(new GroupWorker({ queue, handler: work, ...stalled })).run();
    return n => queue.add({ groupId: `user:${n % 20}`, jobId: `job-${n}`, data: { n } });
  },
};

class Jobs {
  next = 0;
  accepted = 0;
  waiting = new Set();
  done = new Map();
  twice = 0;
  doneAt = Date.now();

  constructor(name) {
    this.name = name;
  }

  async work(job, port) {
    const before = this.done.get(job.data.n);
    if (before) {
      this.twice++;
      // groupmq counts a job's deadline from the time in the worker's request. If ioredis resends that request after an outage, the job is stalled at once, and
      // another worker can do it before the reply arrives. Redis behaves the same.
      const first = job.deadlineAt < before.deadlineAt ? { port, millis: job.deadlineAt - GROUP_TIMEOUT_MILLIS } : before;
      console.log(`${this.name} again: done at port ${first.port}, time ${first.millis}`);
    }
    this.done.set(job.data.n, { port, millis: Date.now(), deadlineAt: job.deadlineAt });
    this.waiting.delete(job.data.n);
    this.doneAt = Date.now();
  }

  async produce(add) {
    while (!existsSync(enough)) {
      const n = this.next++;
      if (this.waiting.size < MAX_WAITING && await add(n).then(() => true, () => false)) {
        this.accepted++;
        if (!this.done.has(n)) {
          this.waiting.add(n);
        }
      }
      await sleep(20);
    }
  }

  async run() {
    await Promise.all(ports.map(port => this.produce(libraries[this.name](port, job => this.work(job, port)))));
    while (this.waiting.size > 0 && Date.now() - this.doneAt < LOST_MILLIS) {
      await sleep(50);
    }
    console.log(`${this.name}: ${this.accepted} accepted, ${this.waiting.size} lost, ${this.twice} twice`);
  }
}

const all = Object.keys(libraries).map(name => new Jobs(name));
let before = all.map(() => 0);
setInterval(() => {
  if (all.every((jobs, i) => jobs.done.size >= before[i] + STEP)) {
    before = all.map(jobs => jobs.done.size);
    console.log("working");
  }
}, 100);
await Promise.all(all.map(jobs => jobs.run()));
process.exit(0);
