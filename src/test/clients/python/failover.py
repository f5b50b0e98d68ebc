"""Adds jobs and does them while servers die, until a file appears: python3 failover.py FILE PORT...

Prints "working" whenever both libraries have done some more, and at the end what became of the jobs that each had accepted.
"""

import ast
import itertools
import json
import os
import subprocess
import sys
import threading
import time

import kombu.exceptions
import redis
import rq

import tasks

ENOUGH = sys.argv[1]
PORTS = [int(port) for port in sys.argv[2:]]
MAX_WAITING = 50
STEP = 10
# Jobs count as lost if the queues are empty, and none is done for so long.
LOST_SECONDS = 5


class Rq:
    name = "RQ"
    database, queue = 0, "rq:queue:jobs"

    @staticmethod
    def worker(port):
        return ["-m", "rq.cli", "worker", "--quiet", "--worker-class", "rq.SimpleWorker", "--url", f"redis://127.0.0.1:{port}", "jobs"]

    @staticmethod
    def add(port, file, number):
        rq.Queue("jobs", connection=redis.Redis(port=port)).enqueue(tasks.append, file, number)

    @staticmethod
    def kept(port):
        return set()


class Celery:
    name = "Celery"
    database, queue = 1, "celery"

    @staticmethod
    def worker(port):
        return ["-m", "celery", "-A", "tasks", "-b", f"redis://127.0.0.1:{port}/1", "worker", "--pool=solo", "--prefetch-multiplier=1", "--without-mingle", "--without-gossip"]

    @staticmethod
    def add(port, file, number):
        with tasks.app.connection_for_write(f"redis://127.0.0.1:{port}/1") as connection:
            tasks.append_later.apply_async((file, number), connection=connection, retry=False)

    @staticmethod
    def kept(port):
        """The jobs that a worker has taken and not acknowledged. Celery gives them to another one after its visibility timeout, an hour."""
        return {ast.literal_eval(json.loads(job)[0]["headers"]["argsrepr"])[1] for job in redis.Redis(port=port, db=1).hvals("unacked")}


class Jobs:
    def __init__(self, library):
        self.library = library
        self.file = f"{ENOUGH}.{library.name}"
        self.numbers = itertools.count()
        self.accepted = set()
        self.workers = {}
        self.ended = 0
        open(self.file, "w").close()

    def done(self):
        with open(self.file) as file:
            return [int(number) for number in file.read().split()]

    def waiting(self):
        return self.accepted.copy() - set(self.done())

    def may_go_on(self, done_at):
        queued = redis.Redis(port=PORTS[0], db=self.library.database).llen(self.library.queue)
        return self.waiting() and (queued > 0 or time.monotonic() - done_at < LOST_SECONDS)

    def supervise(self):
        """A worker of RQ ends when it loses its server at some moments."""
        for i, port in enumerate(PORTS):
            if i not in self.workers or self.workers[i].poll() is not None:
                self.ended += i in self.workers
                self.workers[i] = subprocess.Popen([sys.executable] + self.library.worker(port), cwd=os.path.dirname(os.path.abspath(__file__)),
                                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def produce(self, port):
        while not os.path.exists(ENOUGH):
            number = next(self.numbers)
            try:
                if len(self.waiting()) < MAX_WAITING:
                    self.library.add(port, self.file, number)
                    self.accepted.add(number)
            except (redis.RedisError, kombu.exceptions.KombuError):
                pass
            time.sleep(0.05)

    def report(self):
        done = self.done()
        lost = self.waiting() - self.library.kept(PORTS[0])
        print(f"{self.library.name}: {len(self.accepted)} accepted, {len(lost)} lost, {len(done) - len(set(done))} twice, {self.ended} workers ended", flush=True)


both = [Jobs(Rq), Jobs(Celery)]
producers = [threading.Thread(target=jobs.produce, args=(port,)) for jobs in both for port in PORTS]
try:
    for producer in producers:
        producer.start()
    told = last = [0 for _ in both]
    done_at = time.monotonic()
    while any(producer.is_alive() for producer in producers) or any(jobs.may_go_on(done_at) for jobs in both):
        for jobs in both:
            jobs.supervise()
        counts = [len(jobs.done()) for jobs in both]
        if counts != last:
            last, done_at = counts, time.monotonic()
        if all(count >= before + STEP for count, before in zip(counts, told)):
            told = counts
            print("working", flush=True)
        time.sleep(0.1)
    for jobs in both:
        jobs.report()
finally:
    for jobs in both:
        for worker in jobs.workers.values():
            worker.kill()
