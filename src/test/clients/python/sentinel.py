"""Counts through the sentinels with redis-py: sentinel.py SENTINEL_PORT... Prints the outcome and the time of each command."""
import sys
import time

from redis.sentinel import Sentinel

sentinels = Sentinel([("127.0.0.1", int(port)) for port in sys.argv[1:]], socket_timeout=1, socket_connect_timeout=1)
master = sentinels.master_for("mymaster", socket_timeout=1, socket_connect_timeout=1)
while True:
    try:
        master.incr("count:redis-py")
        print("redis-py ok", int(time.time() * 1000), flush=True)
    except Exception as e:
        print("redis-py failed", int(time.time() * 1000), e, flush=True)
    time.sleep(0.05)
