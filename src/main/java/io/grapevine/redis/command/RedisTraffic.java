package io.grapevine.redis.command;

/** What operators can see of the Redis commands of a node. Thread-safe. */
public record RedisTraffic(CommandStats commands, SlowLog slowLog, Monitors monitors) {

    RedisTraffic() {
        this(new CommandStats(), new SlowLog(), new Monitors());
    }
}
