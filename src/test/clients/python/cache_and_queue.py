"""Django's cache and sessions share a database with Celery's queue: python3 cache_and_queue.py MAX_BYTES PORT..."""

import os
import subprocess
import sys
import time

import django
import redis
from django.conf import settings

MAX_BYTES = int(sys.argv[1])
PORTS = [int(port) for port in sys.argv[2:]]
PAGE_BYTES = 20_000
PAGES = 3 * MAX_BYTES // PAGE_BYTES
WAITING = 100
BROKER = f"redis://127.0.0.1:{PORTS[0]}/1"
os.environ["BROKER"] = BROKER

import tasks

settings.configure(
    SECRET_KEY="test",
    SESSION_ENGINE="django.contrib.sessions.backends.cache",
    # The cache writes to the first server, and reads from the others.
    CACHES={"default": {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": [f"redis://127.0.0.1:{port}/1" for port in PORTS]}})
django.setup()

from django.contrib.sessions.backends.cache import SessionStore
from django.core.cache import cache

store = redis.Redis(port=PORTS[-1], db=1)
lock = store.lock("lock:report", timeout=600)
assert lock.acquire(blocking=False)
for job in range(WAITING):
    tasks.run.delay(PORTS[0], job)

jobs = WAITING
for page in range(PAGES):
    cache.set(f"page:{page}", os.urandom(PAGE_BYTES), 3600)
    if page % 20 == 0:
        login = SessionStore()
        login["user"] = page
        login.save()
        assert SessionStore(login.session_key)["user"] == page, "a new session was evicted"
        tasks.run.delay(PORTS[0], jobs)
        jobs += 1

assert len(cache.get_many([f"page:{page}" for page in range(PAGES)])) < PAGES // 2, "the pages were not evicted"
assert lock.owned(), "the lock was evicted"
worker = subprocess.Popen([sys.executable, "-m", "celery", "-A", "tasks", "worker", "--pool=solo", "--loglevel=WARNING"], cwd=os.path.dirname(os.path.abspath(__file__)))
try:
    end = time.time() + 120
    while store.llen("done") < jobs and time.time() < end:
        time.sleep(0.05)
finally:
    worker.terminate()
    worker.wait(20)
done = sorted(int(number) for number in store.lrange("done", 0, -1))
assert done == list(range(jobs)), f"{len(set(done))} of {jobs} jobs were done, {len(done)} times"
print(f"Celery: {jobs} jobs beside {PAGES} pages")
print("all right")
