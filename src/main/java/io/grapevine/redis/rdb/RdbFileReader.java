package io.grapevine.redis.rdb;

import io.grapevine.base.Reason;
import io.grapevine.redis.resp.CommandException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Reads the keys of a {@code dump.rdb} one after the other, also if the file was packed by gzip. It takes any version, and refuses the types that it does not know. */
public final class RdbFileReader implements AutoCloseable {

    static final int HEADER_BYTES = 9;
    static final int LIBRARY = 245;
    static final int DEADLINE_MILLIS = 252;
    static final int DATABASE = 254;
    static final int END = 255;
    private static final int MODULE_VALUE = 7;
    private static final int SLOT_SIZES = 244;
    private static final int MODULE_STATE = 247;
    private static final int IDLE_TIME = 248;
    private static final int FREQUENCY = 249;
    private static final int FIELD = 250;
    private static final int TABLE_SIZES = 251;
    private static final int DEADLINE_SECONDS = 253;
    private static final int FIRST_VERSION_WITH_CHECKSUM = 5;
    private static final Pattern HEADER = Pattern.compile("REDIS(\\d{4})|VALKEY(\\d{3})");
    /** The nine letters of a module's type have six bits each, above ten bits for its version. */
    private static final String MODULE_LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    private static final int MODULE_VERSION_BITS = 10;

    /** What the bytes of an item are. */
    public enum Form {
        /** What {@code RESTORE} takes. */
        DUMP,
        /** The text of a document. */
        JSON,
        /** There are none: only the module can read its value. */
        OF_MODULE,
        /** There are none: no node can hold the value. */
        TOO_LARGE
    }

    /** One key of the file. */
    public static final class Item {
        private final int database;
        private final byte[] key;
        private final long deadlineMillis;
        private Form form = Form.OF_MODULE;
        private byte[] bytes = {};
        private String module = "";

        Item(int database, byte[] key, long deadlineMillis) {
            this.database = database;
            this.key = key;
            this.deadlineMillis = deadlineMillis;
        }

        public int database() {
            return database;
        }

        public byte[] key() {
            return key;
        }

        /** By the wall clock; 0 if the key does not expire. */
        public long deadlineMillis() {
            return deadlineMillis;
        }

        public Form form() {
            return form;
        }

        public byte[] bytes() {
            return bytes;
        }

        /** The type that a module gives the value; empty for the types of Redis. */
        public String module() {
            return module;
        }
    }

    private final InputStream stream;
    private final RdbInput in;
    private int version;
    private boolean isOfValkey;
    private int database;
    private final List<byte[]> libraries = new ArrayList<>();

    private RdbFileReader(InputStream stream) {
        this.stream = stream;
        this.in = new RdbInput(stream);
    }

    public static RdbFileReader open(Path file) throws RdbFileException {
        if (Files.isDirectory(file)) {
            throw appendOnly("a directory");
        }
        try {
            InputStream stream = new BufferedInputStream(Files.newInputStream(file));
            try {
                stream.mark(2);
                boolean isPacked = (stream.read() | stream.read() << Byte.SIZE) == GZIPInputStream.GZIP_MAGIC;
                stream.reset();
                return new RdbFileReader(isPacked ? new GZIPInputStream(stream) : stream);
            } catch (IOException e) {
                stream.close();
                throw e;
            }
        } catch (IOException e) {
            throw new RdbFileException("cannot read it: " + Reason.of(e));
        }
    }

    /** The source code of the libraries of functions that it has passed so far. */
    public List<byte[]> libraries() {
        return libraries;
    }

    /** Returns null at the end of the file, if its checksum is right. */
    public @Nullable Item next() throws RdbFileException {
        try {
            if (in.position() == 0) {
                readHeader();
            }
            return readItem();
        } catch (EOFException e) {
            throw version == 0 ? notOfRedis("too few bytes") : new RdbFileException("it ends in the middle, near byte " + in.position() + "; was it copied whole?");
        } catch (IOException e) {
            throw new RdbFileException("cannot read it: " + Reason.of(e));
        }
    }

    private void readHeader() throws IOException, RdbFileException {
        in.skip(HEADER_BYTES);
        String text = new String(in.takeMarked(0, 0), StandardCharsets.ISO_8859_1);
        Matcher header = HEADER.matcher(text);
        if (text.startsWith("*") || text.startsWith("#TS:")) {
            throw appendOnly("the commands of an append-only file");
        } else if (text.startsWith("file ")) {
            throw appendOnly("the manifest of an append-only file");
        } else if (!header.matches()) {
            throw notOfRedis(text.startsWith("PK") ? "a zip archive" : "other bytes at its beginning");
        }
        isOfValkey = header.group(1) == null;
        version = Math.max(1, Integer.parseInt(header.group(isOfValkey ? 2 : 1)));
    }

    private static RdbFileException notOfRedis(String found) {
        return new RdbFileException("found " + found + "; allowed: a dump.rdb of Redis or Valkey, as it is or packed by gzip");
    }

    private static RdbFileException appendOnly(String found) {
        return new RdbFileException("found " + found + "; allowed: a dump.rdb. To import an append-only file or an appendonlydir, start redis-server on a copy of it"
                + " with --appendonly yes, and import from that server");
    }

    private void readField() throws IOException, RdbFileException {
        String name = new String(readText(), StandardCharsets.ISO_8859_1);
        byte[] value = readText();
        if (name.equals("aof-base") && Arrays.equals(value, new byte[] {'1'})) {
            throw appendOnly("the base of an append-only file, which lacks all later writes");
        }
    }

    /** Redis ignores bytes after the checksum, such as the end marker of a diskless transfer. Commands there are writes that an import would lose. */
    private void checkNoCommandsFollow() throws IOException, RdbFileException {
        if (!in.isAtEnd() && "*#".indexOf(in.u8()) >= 0) {
            throw appendOnly("an append-only file, with commands after its RDB preamble");
        }
    }

    private @Nullable Item readItem() throws IOException, RdbFileException {
        long deadlineMillis = 0;
        while (true) {
            in.mark();
            int type = in.u8();
            switch (type) {
                case END -> {
                    checkSum();
                    checkNoCommandsFollow();
                    return null;
                }
                case DATABASE -> database = (int) in.count();
                case DEADLINE_MILLIS -> deadlineMillis = Math.max(1, in.littleEndian(Long.BYTES));
                case DEADLINE_SECONDS -> deadlineMillis = Math.max(1, 1_000 * in.littleEndian(Integer.BYTES));
                case TABLE_SIZES -> in.skipCounts(2);
                case SLOT_SIZES -> in.skipCounts(3);
                case IDLE_TIME -> in.count();
                case FREQUENCY -> in.u8();
                case FIELD -> readField();
                case LIBRARY -> libraries.add(readText());
                case MODULE_STATE -> {
                    in.count();
                    readModuleParts();
                }
                default -> {
                    return readValue(type, deadlineMillis);
                }
            }
        }
    }

    private Item readValue(int type, long deadlineMillis) throws IOException, RdbFileException {
        // From 128 on, the byte is no type, and no key follows it.
        Item item = new Item(database, type < 128 ? readText() : new byte[0], deadlineMillis);
        in.mark();
        if (type == MODULE_VALUE) {
            long id = in.count();
            item.module = moduleName(id);
            byte[] text = readModuleParts();
            boolean isJson = item.module.equals("ReJSON-RL") && (id & (1 << MODULE_VERSION_BITS) - 1) >= 2 && text != null;
            item.form = isJson ? Form.JSON : Form.OF_MODULE;
            item.bytes = isJson && text != null ? text : item.bytes;
        } else if (RdbValueSkipper.skip(in, type, isOfValkey)) {
            item.form = in.hasOverflowed() ? Form.TOO_LARGE : Form.DUMP;
            if (item.form == Form.DUMP) {
                // Without a checksum of its own: that of the file covers it.
                item.bytes = in.takeMarked(1, RdbWriter.END_BYTES);
                ByteBuffer.wrap(item.bytes).order(ByteOrder.LITTLE_ENDIAN).put((byte) type).putShort(item.bytes.length - RdbWriter.END_BYTES, (short) version);
            }
        } else {
            throw new RdbFileException("near byte " + in.position() + " it has an item of the type " + type + ", which is unknown here. If the file is not damaged,"
                    + " start a server with it, and import from that");
        }
        return item;
    }

    private byte[] readText() throws IOException, RdbFileException {
        in.mark();
        in.skipText();
        try {
            return RdbDecoder.textOf(in.takeMarked(0, 0));
        } catch (CommandException e) {
            throw in.damaged();
        }
    }

    private static String moduleName(long id) {
        StringBuilder name = new StringBuilder();
        for (int shift = Long.SIZE - 6; shift >= MODULE_VERSION_BITS; shift -= 6) {
            name.append(MODULE_LETTERS.charAt((int) (id >>> shift & 63)));
        }
        return name.toString();
    }

    /** Passes what a module has saved: parts that tell their kinds, and a 0. Returns the first text among them. */
    private byte @Nullable [] readModuleParts() throws IOException, RdbFileException {
        byte[] first = null;
        for (long kind = in.count(); kind != 0; kind = in.count()) {
            if (kind == 1 || kind == 2) {
                in.count();
            } else if (kind == 3 || kind == 4) {
                in.skip(kind == 3 ? Float.BYTES : Double.BYTES);
            } else if (kind == 5) {
                byte[] text = readText();
                first = first == null ? text : first;
            } else {
                throw in.damaged();
            }
        }
        return first;
    }

    private void checkSum() throws IOException, RdbFileException {
        long computed = in.checksum();
        long stored = version < FIRST_VERSION_WITH_CHECKSUM ? 0 : in.littleEndian(Long.BYTES);
        // Redis writes 0 where checksums are switched off.
        if (stored != 0 && stored != computed) {
            throw new RdbFileException("it is damaged: its checksum is wrong");
        }
    }

    @Override
    public void close() {
        try {
            stream.close();
        } catch (IOException e) {
            // It was only read.
        }
    }
}
