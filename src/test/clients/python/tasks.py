"""Jobs for the workers of queues.py, cache_and_queue.py and failover.py. Each writes down that it ran."""

import os

import celery
import redis

app = celery.Celery("tasks", broker=os.environ.get("BROKER", ""))
app.conf.broker_connection_retry_on_startup = True


def note(port, number):
    """For RQ."""
    redis.Redis(port=port).rpush("rq:done", number)


@app.task(acks_late=True)
def run(port, number):
    """For Celery."""
    redis.Redis(port=port, db=1).rpush("done", number)


def append(file, number):
    """For RQ, while servers die."""
    with open(file, "a") as out:
        out.write(f"{number}\n")


append_later = app.task(append, acks_late=True)
