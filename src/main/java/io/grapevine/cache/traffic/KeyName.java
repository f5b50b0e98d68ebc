package io.grapevine.cache.traffic;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A key or a prefix as clients name it, with its database. Immutable: nobody may change the array. */
public final class KeyName implements Comparable<KeyName> {

    /** As the database of a prefix: it matches keys of every database. */
    public static final int ALL_DATABASES = -1;
    /** The prefix that all keys have. */
    public static final KeyName EVERYTHING = new KeyName(ALL_DATABASES, new byte[0]);

    private final int database;
    private final byte[] bytes;

    public KeyName(int database, byte[] bytes) {
        this.database = database;
        this.bytes = bytes;
    }

    public int database() {
        return database;
    }

    public byte[] bytes() {
        return bytes;
    }

    public boolean startsWith(KeyName prefix) {
        int length = prefix.bytes.length;
        return (prefix.database == ALL_DATABASES || prefix.database == database) && bytes.length >= length && Arrays.equals(bytes, 0, length, prefix.bytes, 0, length);
    }

    @Override
    public int compareTo(KeyName other) {
        return database != other.database ? Integer.compare(database, other.database) : Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyName name && database == name.database && Arrays.equals(bytes, name.bytes);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(bytes) + database;
    }
}
