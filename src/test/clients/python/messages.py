"""Messages of Django Channels between servers on several nodes: python3 messages.py PORT..."""

import asyncio
import sys

from channels_redis.core import RedisChannelLayer

MESSAGES = 60


async def check(layers):
    """Sends messages to a group of all servers, and to single ones."""
    channels = [await layer.new_channel() for layer in layers]
    for layer, channel in zip(layers, channels):
        await layer.group_add("all", channel)
    for number in range(MESSAGES):
        layer = layers[number % len(layers)]
        await layer.group_send("all", {"type": "news", "number": number})
        await layer.send(channels[(number + 1) % len(channels)], {"type": "letter", "number": number})
    for i, (layer, channel) in enumerate(zip(layers, channels)):
        letters = [number for number in range(MESSAGES) if (number + 1) % len(channels) == i]
        got = [await asyncio.wait_for(layer.receive(channel), 30) for _ in range(MESSAGES + len(letters))]
        assert sorted(one["number"] for one in got if one["type"] == "news") == list(range(MESSAGES)), f"server {i} has missed messages to its group"
        assert sorted(one["number"] for one in got if one["type"] == "letter") == letters, f"server {i} has missed messages to it"
    print(f"channels_redis: {MESSAGES} messages at each server\nall right")


# The library drops messages after 60 s by default, and a busy machine may take longer.
asyncio.run(check([RedisChannelLayer(hosts=[f"redis://127.0.0.1:{port}"], expiry=600) for port in sys.argv[1:]]))
