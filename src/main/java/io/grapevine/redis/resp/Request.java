package io.grapevine.redis.resp;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.WriteBatch;
import io.grapevine.store.block.KeyPrefixes;
import io.grapevine.types.HashValue;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The name and the arguments of one command. They stay in the buffer that they arrived in, so no object is made for each of them. */
public final class Request {

    private static final int FEW_ARGUMENTS = 16;
    private static final byte[] NOTHING = {};

    private byte[] bytes = NOTHING;
    /** Where the command begins in {@link #bytes}. All other positions are relative to it. */
    private int base;
    private int count;
    /** The database that the keys are in. */
    private int database;
    private int[] from = new int[FEW_ARGUMENTS];
    private int[] to = new int[FEW_ARGUMENTS];

    public Request() {}

    /** A request that owns its arguments. */
    public static Request of(List<byte[]> arguments) {
        Request request = new Request();
        byte[] all = new byte[arguments.stream().mapToInt(one -> one.length).sum()];
        int at = 0;
        for (byte[] one : arguments) {
            System.arraycopy(one, 0, all, at, one.length);
            request.add(at, at + one.length);
            at += one.length;
        }
        request.in(all, 0);
        return request;
    }

    // ---- for the reader

    /** Also lets go of the buffer, which may be as long as the longest command. */
    void clear() {
        bytes = NOTHING;
        count = 0;
        if (from.length > FEW_ARGUMENTS * 64) {
            from = new int[FEW_ARGUMENTS];
            to = new int[FEW_ARGUMENTS];
        }
    }

    public void add(int start, int end) {
        if (count == from.length) {
            from = Arrays.copyOf(from, 2 * count);
            to = Arrays.copyOf(to, 2 * count);
        }
        from[count] = start;
        to[count++] = end;
    }

    public void in(byte[] buffer, int start) {
        bytes = buffer;
        base = start;
    }

    /** A copy with a buffer of its own, for a command that runs later. */
    public Request detached() {
        Request copy = new Request();
        int start = count == 0 ? 0 : from[0];
        int end = count == 0 ? 0 : to[count - 1];
        copy.bytes = Arrays.copyOfRange(bytes, base + start, base + end);
        copy.base = -start;
        copy.count = count;
        copy.database = database;
        copy.from = Arrays.copyOf(from, Math.max(1, count));
        copy.to = Arrays.copyOf(to, Math.max(1, count));
        return copy;
    }

    /** About how much memory a {@linkplain #detached detached} request takes. */
    public long heldBytes() {
        return bytes.length + (long) (from.length + to.length) * Integer.BYTES;
    }

    // ---- for commands

    /** How many arguments there are, the name included. */
    public int count() {
        return count;
    }

    public int length(int index) {
        return to[index] - from[index];
    }

    /** The bytes of all arguments together. */
    public int totalLength() {
        return count == 0 ? 0 : to[count - 1] - from[0];
    }

    public byte byteAt(int index, int offset) {
        return bytes[base + from[index] + offset];
    }

    public byte[] copy(int index) {
        return Arrays.copyOfRange(bytes, base + from[index], base + to[index]);
    }

    /** Copies of the arguments from {@code first} to before {@code end}, in a list that the caller may change. */
    public List<byte[]> copies(int first, int end) {
        List<byte[]> copies = new ArrayList<>(end - first);
        for (int i = first; i < end; i++) {
            copies.add(copy(i));
        }
        return copies;
    }

    /** A key and the argument that is to be its value: {@link ByteKeyCache#pack}. Null if they cannot be packed. */
    public byte @Nullable [] pack(int key, int value) {
        int valueLength = length(value);
        byte[] packed = database == 0 ? ByteKeyCache.pack(bytes, base + from[key], length(key), "", valueLength) : null;
        if (packed != null) {
            System.arraycopy(bytes, base + from[value], packed, packed.length - valueLength, valueLength);
        }
        return packed;
    }

    /** A key without a value: {@link WriteBatch#packKey}. Null if it cannot be packed. */
    public byte @Nullable [] packKey(int key, byte[] reused) {
        return database == 0 ? WriteBatch.packKey(reused, bytes, base + from[key], length(key)) : null;
    }

    /** Copies an argument to another array. */
    public void copy(int index, byte[] to, int at) {
        System.arraycopy(bytes, base + from[index], to, at, length(index));
    }

    /** The prefix that a key has in the request's database. */
    public int prefix(int index, KeyPrefixes prefixes) {
        return prefix(index, prefixes, database);
    }

    /** As {@link #prefix(int, KeyPrefixes)}, for the same key in another database. */
    public int prefix(int index, KeyPrefixes prefixes, int inDatabase) {
        return prefixes.find(inDatabase, bytes, base + from[index], length(index));
    }

    /** Writes the command as clients send it. */
    public void writeTo(ByteBuf to) {
        writeNumber('*', count, to);
        for (int i = 0; i < count; i++) {
            writeNumber('$', length(i), to);
            to.writeBytes(bytes, base + from[i], length(i));
            to.writeShort('\r' << Byte.SIZE | '\n');
        }
    }

    private static void writeNumber(char kind, int number, ByteBuf to) {
        to.writeByte(kind);
        writeDigits(number, to);
        to.writeShort('\r' << Byte.SIZE | '\n');
    }

    private static void writeDigits(int number, ByteBuf to) {
        if (number >= 10) {
            writeDigits(number / 10, to);
        }
        to.writeByte('0' + number % 10);
    }

    /** Whether clients cannot use the argument as the name of a field: {@link HashValue#isReserved(byte[], int, int)}. */
    public boolean isReservedField(int index) {
        return HashValue.isReserved(bytes, base + from[index], base + to[index]);
    }

    /** The argument as text in UTF-8. */
    public String text(int index) {
        return new String(bytes, base + from[index], length(index), StandardCharsets.UTF_8);
    }

    /** The beginning of the argument, for errors. */
    public String text(int index, int mostBytes) {
        return new String(bytes, base + from[index], Math.min(mostBytes, length(index)), StandardCharsets.UTF_8);
    }

    /** An argument as text in lower case; only its start if it is far too long for a keyword. */
    public String keyword(int index) {
        return keyword(index, CommandReader.MAX_LINE_BYTES);
    }

    public String keyword(int index, int mostBytes) {
        return text(index, mostBytes).toLowerCase(Locale.ROOT);
    }

    /** Whether the argument is this word, in upper or lower case. */
    public boolean is(int index, String lowerCaseWord) {
        int length = length(index);
        if (length != lowerCaseWord.length()) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (lowerCase(byteAt(index, i)) != lowerCaseWord.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    public static int lowerCase(int letter) {
        return letter >= 'A' && letter <= 'Z' ? letter + 32 : letter;
    }

    public int database() {
        return database;
    }

    public Request in(int wanted) {
        database = wanted;
        return this;
    }

    /** A copy of the bytes of a key. Rights, patterns and replies have these. */
    public byte[] keyBytes(int index) throws CommandException {
        checkKey(index);
        return copy(index);
    }

    /** Throws the error for a key that has too many bytes, or none. */
    public void checkKey(int index) throws CommandException {
        int length = length(index);
        if (length < 1 || length > ByteKeyCache.MAX_KEY_BYTES) {
            throw new CommandException("ERR the key has " + length + " bytes; allowed: 1 to " + ByteKeyCache.MAX_KEY_BYTES);
        }
    }

    /** The {@linkplain ByteKeyCache#address address} of a key, by which the cache finds it in the client's database. */
    public byte[] key(int index) throws CommandException {
        return key(index, database);
    }

    /** The address of a key in a database. */
    public byte[] key(int index, int of) throws CommandException {
        return ByteKeyCache.address(of, keyBytes(index));
    }

    /** Reads a number as Redis does: decimal, without a plus sign, spaces or leading zeros. */
    public long integer(int index) throws CommandException {
        return integer(index, CommandException.NOT_AN_INTEGER);
    }

    public boolean isInteger(int index) {
        try {
            integer(index);
            return true;
        } catch (CommandException e) {
            return false;
        }
    }

    /** @param error the answer if this is not a number */
    public long integer(int index, String error) throws CommandException {
        return RedisNumber.integer(bytes, base + from[index], base + to[index], error);
    }
}
