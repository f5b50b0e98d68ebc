package io.grapevine.redis.command;

import io.grapevine.access.Permission;
import io.grapevine.access.Right;
import io.grapevine.access.Rights;

/** What a caller has to be allowed to do with the keys of a command, or with the node. */
public enum Access {
    /** Everybody may run it. */
    FREE,
    /** Any right will do. */
    SOME,
    READ(Permission.READ),
    WRITE(Permission.WRITE),
    /** Commands that change an entry and answer with what was there. */
    READ_WRITE(Permission.READ, Permission.WRITE),
    /** Reads the first key, and writes the second one. */
    COPY(Permission.READ),
    /** Writes the first key, and reads the others. */
    STORE(Permission.READ),
    LIST_ALL(Permission.LIST),
    WRITE_ALL(Permission.WRITE),
    /** Writes all keys of all databases. */
    WRITE_DATABASES(Permission.WRITE),
    /** Reads no entry, but something that belongs to all clients. It takes the right to read all keys of the client's database. */
    READ_SHARED(Permission.READ),
    /** Changes no entry, but something that all clients rely on. It takes the same right as {@link #WRITE_DATABASES}. */
    WRITE_SHARED(Permission.WRITE),
    METRICS(Permission.METRICS),
    ADMIN(Permission.ADMIN);

    private final Permission[] operations;

    Access(Permission... operations) {
        this.operations = operations;
    }

    /** Whether the command changes entries, for {@code COMMAND INFO}. */
    public boolean changes() {
        return this == WRITE || this == READ_WRITE || this == COPY || this == STORE || this == WRITE_ALL || this == WRITE_DATABASES;
    }

    /** Whether these rights cover a key. Without one, they have to cover all keys. */
    boolean isAllowed(Rights rights, int database, byte[] key, boolean first) {
        int of = this == WRITE_DATABASES || this == WRITE_SHARED ? Right.ALL_DATABASES : database;
        if (this == COPY && !first || this == STORE && first) {
            return rights.allow(Permission.WRITE, of, key);
        }
        for (Permission operation : operations) {
            if (!rights.allow(operation, of, key)) {
                return false;
            }
        }
        return true;
    }

    /** The rights that it takes, for errors. */
    String label() {
        return switch (this) {
            case FREE, SOME -> "any right";
            case READ_WRITE, COPY, STORE -> "the rights 'read' and 'write'";
            case READ_SHARED -> "the right 'read' for all keys";
            case WRITE_SHARED -> "the right 'write' for all keys";
            default -> "the right '" + operations[0].label() + "'";
        };
    }
}
