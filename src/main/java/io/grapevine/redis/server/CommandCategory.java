package io.grapevine.redis.server;

import io.grapevine.redis.command.Access;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.command.KeyPositions;
import io.grapevine.redis.command.Keys;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The categories of commands that ACL CAT knows. Tools ask for the dangerous ones, to warn their users. */
enum CommandCategory {
    KEYSPACE("generic"),
    READ(""),
    WRITE(""),
    SET("set"),
    SORTEDSET("sorted-set"),
    LIST("list"),
    HASH("hash"),
    STRING("string"),
    BITMAP("bitmap"),
    HYPERLOGLOG("hyperloglog"),
    BLOOM("bloom"),
    GEO("geo"),
    STREAM("stream"),
    JSON("json"),
    PUBSUB("pubsub"),
    ADMIN(""),
    BLOCKING(""),
    DANGEROUS(""),
    CONNECTION("connection"),
    TRANSACTION("transactions"),
    SCRIPTING("scripting");

    private final String group;

    CommandCategory(String group) {
        this.group = group;
    }

    static List<String> names() {
        return Arrays.stream(values()).map(CommandCategory::label).toList();
    }

    /** The categories that a command is in. */
    static List<String> namesOf(Command command) {
        return Arrays.stream(values()).filter(category -> category.contains(command)).map(CommandCategory::label).toList();
    }

    private String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    static @Nullable CommandCategory of(String label) {
        return Arrays.stream(values()).filter(category -> category.label().equals(label)).findFirst().orElse(null);
    }

    boolean contains(Command command) {
        Access access = command.access();
        boolean all = access == Access.WRITE_ALL || access == Access.WRITE_DATABASES;
        return switch (this) {
            case READ -> KeyPositions.keys(command) != Keys.NONE && !access.changes();
            case WRITE -> all || command.keys() != Keys.NONE && access.changes();
            case ADMIN -> access == Access.ADMIN;
            case BLOCKING -> command.has(CommandFlag.BLOCKS) || command.has(CommandFlag.BLOCK_OPTION) || command.has(CommandFlag.AWAITS_REPLICAS);
            case DANGEROUS -> all || access == Access.ADMIN || access == Access.METRICS || command.has(CommandFlag.DANGEROUS);
            default -> command.group().equals(group);
        };
    }
}
